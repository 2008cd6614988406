package io.vedette.node.subsystem.diagnostics;

import io.vedette.control.lease.LivenessClientName;
import io.vedette.node.engine.execution.CommandObserver;
import io.vedette.node.engine.execution.CommandSampler;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.stats.LatencyHistograms;
import io.vedette.store.client.SlowLogRules;
import io.vedette.store.client.SlowReport;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import java.util.Locale;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Observes a shard copy's commands for SLOWLOG, MONITOR and LATENCY. Confined to the shard's
 * thread.
 *
 * <p>Reading the clock is expensive compared with a fast command. Only potentially slow commands
 * are therefore timed, unless the slow log threshold is very low or the latency monitor is on. As a
 * result, a fast command that the machine delayed appears in the slow log only if a proxy reports
 * it.
 */
public final class CommandRecorder implements CommandObserver {
  /** Below this threshold of the slow log every command is timed. */
  private static final long TIMES_ALL_BELOW_MICROS = 1000;

  /** Commands that are fast in practice, although the command table does not flag them so. */
  private static final Set<String> QUICK =
      Set.of("set", "setex", "psetex", "setnx", "getset", "append", "setrange", "getrange", "ping");

  private final DiagnosticsSettings settings;
  private final SlowLog slowLog = new SlowLog();
  private final SlowLog largeRequests = new SlowLog();
  private final SlowLog largeReplies = new SlowLog();
  private final LatencyMonitor latency;
  private final LatencyHistograms histograms;
  private final MonitorClients monitors;
  private final CommandTable table;
  private final boolean[] maybeSlow;
  private final RandomGenerator random;
  private final IncidentRecorder incidents;

  /** Null while sampling is off. */
  private CommandSampler sampler;

  private int sampledEvery;

  /** Null unless HOTKEYS is active. */
  private HotKeySession hotKeys;

  /** Counts down the commands until the next sample. */
  private int untilSample = Integer.MAX_VALUE;

  /** Creates a recorder. The settings are read on every use, so changes apply at once. */
  CommandRecorder(
      DiagnosticsSettings settings,
      ServerContext server,
      CommandTable table,
      RandomGenerator random,
      IncidentRecorder incidents) {
    this.incidents = incidents;
    this.random = random;
    this.settings = settings;
    this.table = table;
    this.latency = new LatencyMonitor(settings);
    this.histograms = new LatencyHistograms(table);
    this.monitors = new MonitorClients(server);
    this.maybeSlow = new boolean[table.size()];
    for (int id = 0; id < maybeSlow.length; id++) {
      CommandSpec spec = table.byId(id);
      maybeSlow[id] = !spec.has(CommandFlag.FAST) && !QUICK.contains(spec.name());
    }
  }

  public DiagnosticsSettings settings() {
    return settings;
  }

  SlowLog slowLog() {
    return slowLog;
  }

  LatencyMonitor latency() {
    return latency;
  }

  public void register(Commands commands) {
    SlowLogCommands.register(commands, slowLog, largeRequests, largeReplies);
    LatencyCommands.register(commands, latency, histograms);
    commands.register("monitor", this::monitor);
  }

  private void monitor(Execution x) {
    if (!x.mayBlock()) {
      throw new CommandError("ERR MONITOR isn't allowed for DENY BLOCKING client");
    }
    monitors.add(x.session());
    x.reply().ok();
  }

  public MonitorClients monitors() {
    return monitors;
  }

  /** Passes a random sample of client commands, one in {@code every}, to the sampler. */
  public void sample(int every, CommandSampler by) {
    if (sampler == null) {
      untilSample = 1;
    }
    sampler = by;
    sampledEvery = every;
  }

  @Override
  public boolean isMonitored() {
    return !monitors.isEmpty();
  }

  @Override
  public boolean countDownToSample() {
    return --untilSample <= 0;
  }

  @Override
  public void recordSample(CommandSpec spec, CommandBatch batch, int command) {
    if (sampler == null) {
      untilSample = Integer.MAX_VALUE;
    } else {
      untilSample = random.nextInt(1, 2 * sampledEvery);
      sampler.onSample(spec, batch, command, sampledEvery);
    }
  }

  @Override
  public boolean shouldTime(CommandSpec spec) {
    return maybeSlow[spec.id()] && settings.slowerThanMicros >= 0
        || hotKeys != null
        || latency.isOn()
        || settings.slowerThanMicros >= 0 && settings.slowerThanMicros < TIMES_ALL_BELOW_MICROS;
  }

  @Override
  public void recordDuration(
      CommandSpec spec, Session by, CommandBatch batch, int command, long atMs, long tookNs) {
    long micros = tookNs / 1000;
    if (settings.isSlow(micros)
        && isClientCommand(spec, by)
        && !SlowLogRules.isInternal(spec, batch, command)
        && !isConnectionUpkeep(spec, by)) {
      slowLog.add(spec, by, batch, command, atMs, micros, settings, settings.slowLogEntries);
    }
    if (micros >= SlowReport.STALL_MICROS && !spec.isInternal()) {
      incidents.onStall(spec, by, micros);
    }
    latency.add(spec.has(CommandFlag.FAST) ? "fast-command" : "command", atMs, tookNs);
  }

  @Override
  public void recordSizes(
      CommandSpec spec, Session by, CommandBatch batch, int command, long atMs, long replyBytes) {
    int largeArgument = batch.hasPages() ? batch.largeArgument(command) : 0;
    long requestBytes =
        batch.commandBytes(command)
            + (largeArgument > 0 ? (long) batch.length(command, largeArgument) : 0);
    if (requestBytes > settings.largeRequestBytes && isLoggedBySize(spec, by)) {
      largeRequests.add(
          spec, by, batch, command, atMs, requestBytes, settings, settings.largeRequestEntries);
    }
    if (replyBytes > settings.largeReplyBytes && isLoggedBySize(spec, by)) {
      largeReplies.add(
          spec, by, batch, command, atMs, replyBytes, settings, settings.largeReplyEntries);
    }
  }

  /** Whether this is a handshake or heartbeat between Vedette's processes. */
  private static boolean isConnectionUpkeep(CommandSpec spec, Session by) {
    return spec.has(CommandCategory.CONNECTION)
        && (by.kind() == ClientKind.MASTER
            || by.proxy() != null
            || by.name().startsWith("proxy:")
            || LivenessClientName.matches(by.name()));
  }

  /** A replica does not log what its master has logged. */
  private static boolean isLoggedBySize(CommandSpec spec, Session by) {
    return by.kind() != ClientKind.MASTER && isClientCommand(spec, by);
  }

  /**
   * Whether a command counts as client traffic. A replicated RESTORE does not, because slot
   * migration imports keys that way.
   */
  private static boolean isClientCommand(CommandSpec spec, Session by) {
    return !spec.has(CommandFlag.SKIP_SLOWLOG)
        && !spec.isInternal()
        && !spec.name().equals("psync")
        && !(by.kind() == ClientKind.MASTER && spec.name().equals("restore"));
  }

  /** Sets the session that sees every command; null for none. */
  void trackKeys(HotKeySession session) {
    hotKeys = session;
  }

  /**
   * Records a command's keys for HOTKEYS. A script is attributed to its declared keys, and a
   * transaction is recorded command by command.
   */
  @Override
  public void recordKeys(Execution x, long tookNs, long replyBytes) {
    if (hotKeys != null
        && !x.isScripted()
        && !x.spec().isInternal()
        && !x.spec().name().equals("exec")) {
      hotKeys.record(x.spec(), x.batch(), x.commandIndex(), tookNs, replyBytes);
    }
  }

  @Override
  public void recordExpiryCycle(long atMs, long tookNs) {
    latency.add("expire-cycle", atMs, tookNs);
  }

  @Override
  public void feedMonitors(
      CommandSpec spec, Session by, CommandBatch batch, int command, long nowMicros) {
    monitors.feed(spec, by, batch, command, nowMicros);
  }

  @Override
  public void feedMonitorsWithCaller(Execution x, long nowMicros) {
    monitors.feedUnfiltered(x.spec(), x.session(), x.batch(), x.commandIndex(), nowMicros);
  }

  /** Returns the latency histograms; null if {@code latency-tracking} is off. */
  public LatencyHistograms histograms() {
    return settings.tracksLatency ? histograms : null;
  }

  public void settingsChanged() {
    slowLog.shrink(settings.slowLogEntries);
    largeRequests.shrink(settings.largeRequestEntries);
    largeReplies.shrink(settings.largeReplyEntries);
    if (!settings.tracksLatency) {
      histograms.reset();
    }
  }

  /** Reports INFO latencystats and the slow log. */
  public void report(StatsSink out) {
    out.slow(slowLog::entries);
    out.metricOnly("slowlog_length", slowLog.size())
        .metricOnly("slowlog_last_id", slowLog.lastId())
        .metricOnly("slowlog_last_usec", slowLog.lastMicros());
    for (int id = 0; id < table.size(); id++) {
      CommandSpec spec = table.byId(id);
      if (histograms.has(spec)) {
        out.latency(spec, histograms, () -> percentiles(spec));
      }
    }
  }

  private String percentiles(CommandSpec spec) {
    StringBuilder text = new StringBuilder();
    for (double percent : settings.percentiles) {
      double micros = histograms.percentileNs(spec, percent) / 1000.0;
      text.append(text.isEmpty() ? "p" : ",p").append(number(percent)).append('=');
      text.append(String.format(Locale.ROOT, "%.3f", micros));
    }
    return text.toString();
  }

  private static String number(double percent) {
    return percent == Math.rint(percent) ? Long.toString((long) percent) : Double.toString(percent);
  }
}
