package io.vedette.node.subsystem.diagnostics;

import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.stats.HotKeys;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.resp.HelpReply;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import java.util.random.RandomGenerator;

/** Implements HOTKEYS, which finds the keys that take the most CPU time or traffic. */
final class HotKeyCommands {
  private final ShardClock clock;
  private final RandomGenerator random;
  private final CommandRecorder recorder;

  /** The current or last session; null if there is none. */
  private HotKeySession session;

  HotKeyCommands(ShardClock clock, RandomGenerator random, CommandRecorder recorder) {
    this.clock = clock;
    this.random = random;
    this.recorder = recorder;
  }

  void register(Commands commands) {
    commands
        .register("hotkeys|start", this::start)
        .register("hotkeys|stop", this::stop)
        .register("hotkeys|get", this::get)
        .register("hotkeys|reset", this::reset)
        .register("hotkeys|help", HotKeyCommands::help);
  }

  private boolean isActive() {
    return session != null && session.isActive();
  }

  private void start(Execution x) {
    if (isActive()) {
      throw new CommandError("ERR hotkey tracking session already in progress");
    }
    session = new HotKeySession(HotKeyOptions.parse(x), x.keyspace()::placement, clock, random);
    recorder.trackKeys(session);
    x.reply().ok();
  }

  private void stop(Execution x) {
    if (isActive()) {
      stop();
      x.reply().ok();
    } else {
      x.reply().nullBulk();
    }
  }

  private void stop() {
    session.stop();
    recorder.trackKeys(null);
  }

  private void get(Execution x) {
    if (session == null) {
      x.reply().nullBulk();
    } else {
      session.reply(x.reply(), x.session().proxy() != null);
    }
  }

  private void reset(Execution x) {
    if (isActive()) {
      throw new CommandError("ERR hotkey tracking session in progress, stop tracking first");
    }
    session = null;
    x.reply().ok();
  }

  private static void help(Execution x) {
    HelpReply.write(
        x.reply(),
        "hotkeys",
        "START METRICS <count> [CPU] [NET] [COUNT <k>] [DURATION <seconds>] [SAMPLE <ratio>]",
        "      [SLOTS <count> <slot> ...]",
        "    Start to measure the CPU time or network bytes of each key.",
        "STOP",
        "    Stop measuring and keep the results.",
        "GET",
        "    Return the <k> hottest keys (default: 10) and the totals.",
        "RESET",
        "    Discard the results.");
  }

  void tick() {
    if (isActive() && session.isOverdue()) {
      stop();
    }
  }

  void report(StatsSink out) {
    out.flag("hotkeys_tracking_active", isActive());
    if (session != null) {
      out.hotKeys(() -> new HotKeys(session.byCpuMicros(), session.byNetBytes()));
    }
  }
}
