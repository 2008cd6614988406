package io.vedette.node.subsystem.diagnostics;

import io.vedette.control.message.Incident;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandCategory;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Sets up SLOWLOG, LATENCY, HOTKEYS, MONITOR and keyspace notifications, and reports command
 * statistics to INFO.
 */
public final class DiagnosticsSubsystem implements Subsystem {
  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(DiagnosticsDirectives.all(), StatsInfo.METRICS);

  private final ShardCopyContext copy;
  private final DiagnosticsSettings own = new DiagnosticsSettings();
  private final CommandRecorder recorder;
  private final HotKeyCommands hotKeys;
  private final ProxySlowReports proxyReports;
  private final IncidentRecorder incidents;

  /**
   * @param shard empty for a standalone server
   * @param listener receives the stalls and flushes
   */
  public DiagnosticsSubsystem(ShardCopyContext copy, String shard, Consumer<Incident> listener) {
    this.incidents = new IncidentRecorder(copy, shard, listener);
    copy.commands()
        .afterExecution("flushall", incidents::onFlushed)
        .afterExecution("flushdb", incidents::onFlushed);
    this.copy = copy;
    // Use a separate random generator: the copy's takes a process-wide lock, which the command path
    // must avoid.
    SplittableRandom samples = new SplittableRandom(copy.random().nextLong());
    this.recorder =
        new CommandRecorder(own, copy.server(), copy.commands().table(), samples, incidents);
    this.hotKeys = new HotKeyCommands(copy.clock(), samples, recorder);
    this.proxyReports = new ProxySlowReports(copy, recorder, incidents);
    proxyReports.register();
    copy.commands().registerLazily(CommandCategory.ADMIN, recorder::register);
    copy.commands().registerLazily(CommandCategory.ADMIN, hotKeys::register);
    copy.clients().onLeave(recorder.monitors()::remove);
    follow(copy.settings());
  }

  public CommandRecorder recorder() {
    return recorder;
  }

  private void follow(CopySettings settings) {
    settings.subscribe(
        List.of(
            DiagnosticsDirectives.SLOWLOG_LOG_SLOWER_THAN,
            DiagnosticsDirectives.SLOWLOG_ENTRY_MAX_ARGC,
            DiagnosticsDirectives.SLOWLOG_ENTRY_MAX_STRING_LEN,
            DiagnosticsDirectives.LATENCY_MONITOR_THRESHOLD,
            DiagnosticsDirectives.INFO_PERCENTILES),
        () -> {
          own.slowerThanMicros = settings.get(DiagnosticsDirectives.SLOWLOG_LOG_SLOWER_THAN);
          own.slowLogArguments = settings.get(DiagnosticsDirectives.SLOWLOG_ENTRY_MAX_ARGC);
          own.slowLogArgumentBytes =
              settings.get(DiagnosticsDirectives.SLOWLOG_ENTRY_MAX_STRING_LEN);
          own.latencyThresholdMs = settings.get(DiagnosticsDirectives.LATENCY_MONITOR_THRESHOLD);
          own.percentiles = settings.get(DiagnosticsDirectives.INFO_PERCENTILES);
          proxyReports.pushRules();
        });
    settings.subscribe(
        DiagnosticsDirectives.SLOWLOG_MAX_LEN,
        value -> {
          own.slowLogEntries = value;
          recorder.settingsChanged();
        });
    settings.subscribe(
        List.of(
            DiagnosticsDirectives.REQUEST_LARGER_THAN,
            DiagnosticsDirectives.REPLY_LARGER_THAN,
            DiagnosticsDirectives.LARGE_REQUEST_MAX_LEN,
            DiagnosticsDirectives.LARGE_REPLY_MAX_LEN),
        () -> {
          // The value -1 becomes the highest limit.
          own.largeRequestBytes =
              settings.get(DiagnosticsDirectives.REQUEST_LARGER_THAN) & Long.MAX_VALUE;
          own.largeReplyBytes =
              settings.get(DiagnosticsDirectives.REPLY_LARGER_THAN) & Long.MAX_VALUE;
          own.largeRequestEntries = settings.get(DiagnosticsDirectives.LARGE_REQUEST_MAX_LEN);
          own.largeReplyEntries = settings.get(DiagnosticsDirectives.LARGE_REPLY_MAX_LEN);
          recorder.settingsChanged();
        });
    settings.subscribe(
        DiagnosticsDirectives.LATENCY_TRACKING,
        on -> {
          own.tracksLatency = on;
          recorder.settingsChanged();
          copy.stats().histograms(recorder.histograms());
        });
    settings.subscribe(
        DiagnosticsDirectives.NOTIFY_KEYSPACE_EVENTS,
        selection -> {
          copy.events().select(selection);
          copy.keyspace().listeners().keyListener(selection.watchesKeys() ? copy.events() : null);
        });
  }

  @Override
  public void tick() {
    hotKeys.tick();
    incidents.tick();
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    switch (section) {
      case STATS -> {
        StatsInfo.connections(out, copy.stats());
        for (BackgroundScheduler.Kind kind : BackgroundScheduler.Kind.values()) {
          out.count(kind.infoField(), copy.background().backlogMs(kind));
        }
        hotKeys.report(out);
      }
      case COMMANDSTATS -> StatsInfo.commands(out, copy.stats(), copy.commands().table());
      case ERRORSTATS -> copy.stats().errors().forEach(out::error);
      case LATENCYSTATS -> recorder.report(out);
      default -> {}
    }
  }
}
