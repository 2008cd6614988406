package io.vedette.node.part.observe;

import io.vedette.node.engine.Copy;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.Part;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.figures.Figures;
import io.vedette.node.figures.InfoSection;
import io.vedette.protocol.command.CommandCategory;
import java.util.List;
import java.util.SplittableRandom;

/** What the copy does, for who watches: counts, SLOWLOG, LATENCY, MONITOR, events of keys. */
public final class ObservePart implements Part {
  public static final Subsystem SUBSYSTEM =
      new Subsystem(ObserveDirectives.all(), StatsInfo.METRICS);

  private final Copy copy;
  private final ObserveSettings own = new ObserveSettings();
  private final Observation observation;

  public ObservePart(Copy copy) {
    this.copy = copy;
    // The copy's own generator takes a lock of the whole process, and this one is asked by
    // commands.
    SplittableRandom samples = new SplittableRandom(copy.random().nextLong());
    this.observation = new Observation(own, copy.server(), copy.commands().table(), samples);
    copy.commands().later(CommandCategory.ADMIN, observation::register);
    copy.clients().onLeave(observation.monitors()::remove);
    follow(copy.settings());
  }

  public Observation observation() {
    return observation;
  }

  private void follow(CopySettings settings) {
    settings.follow(
        List.of(
            ObserveDirectives.SLOWLOG_LOG_SLOWER_THAN,
            ObserveDirectives.LATENCY_MONITOR_THRESHOLD,
            ObserveDirectives.INFO_PERCENTILES),
        () -> {
          own.slowerThanMicros = settings.get(ObserveDirectives.SLOWLOG_LOG_SLOWER_THAN);
          own.latencyThresholdMs = settings.get(ObserveDirectives.LATENCY_MONITOR_THRESHOLD);
          own.percentiles = settings.get(ObserveDirectives.INFO_PERCENTILES);
        });
    settings.follow(
        ObserveDirectives.SLOWLOG_MAX_LEN,
        value -> {
          own.slowLogEntries = value;
          observation.settingsChanged();
        });
    settings.follow(
        ObserveDirectives.LATENCY_TRACKING,
        on -> {
          own.tracksLatency = on;
          observation.settingsChanged();
          copy.stats().histograms(observation.histograms());
        });
    settings.follow(
        ObserveDirectives.NOTIFY_KEYSPACE_EVENTS,
        selection -> {
          copy.events().select(selection);
          copy.keyspace().keyListener(selection.watchesKeys() ? copy.events() : null);
        });
  }

  @Override
  public void tell(InfoSection section, Figures out) {
    switch (section) {
      case STATS -> StatsInfo.connections(out, copy.stats());
      case COMMANDSTATS -> StatsInfo.commands(out, copy.stats(), copy.commands().table());
      case ERRORSTATS -> copy.stats().errors().forEach(out::error);
      case LATENCYSTATS -> observation.tell(out);
      default -> {}
    }
  }
}
