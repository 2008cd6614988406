package io.vedette.node.subsystem.diagnostics;

import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.runtime.process.CpuTimes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The measurements of one {@code HOTKEYS START}. Confined to the shard's thread. */
final class HotKeySession {
  /** The time and traffic of a set of commands. */
  private static final class Total {
    private long nanos;
    private long bytes;

    void add(long tookNs, long netBytes) {
      nanos += tookNs;
      bytes += netBytes;
    }
  }

  private final HotKeyOptions options;
  private final Supplier<KeyPlacement> placement;
  private final ShardClock clock;
  private final RandomGenerator random;
  private final long startedWallMs;
  private final long startedMs;
  private final CpuTimes cpuAtStart = CpuTimes.ofThread();
  private final Total all = new Total();
  private final Total selected = new Total();
  private final Total sampled = new Total();
  private final TopKeys byNanos = new TopKeys();
  private final TopKeys byBytes = new TopKeys();
  private long durationMs;

  /** Null while the session is active. */
  private CpuTimes cpuAtStop;

  HotKeySession(
      HotKeyOptions options,
      Supplier<KeyPlacement> placement,
      ShardClock clock,
      RandomGenerator random) {
    this.options = options;
    this.placement = placement;
    this.clock = clock;
    this.random = random;
    this.startedWallMs = clock.wallMs();
    this.startedMs = clock.monotonicMs();
  }

  boolean isActive() {
    return cpuAtStop == null;
  }

  boolean isOverdue() {
    return options.durationMs() > 0 && durationMs() >= options.durationMs();
  }

  void stop() {
    durationMs = durationMs();
    cpuAtStop = CpuTimes.ofThread();
  }

  private long durationMs() {
    return isActive() ? clock.monotonicMs() - startedMs : durationMs;
  }

  /** Divides a command's time and traffic equally among its keys. */
  void record(CommandSpec spec, CommandBatch batch, int command, long tookNs, long replyBytes) {
    long bytes = replyBytes + requestBytes(batch, command);
    all.add(tookNs, bytes);
    int[] keys = spec.keysIn(batch, command, 0);
    if (keys.length == 0 || spec.keySpecs().isEmpty() || !isSelected(batch, command, keys[0])) {
      return;
    }
    selected.add(tookNs, bytes);
    if (random.nextInt(options.sampleRatio()) != 0) {
      return;
    }
    sampled.add(tookNs, bytes);
    for (int key : keys) {
      String name = RespArrayBuilder.text(batch.copy(command, key, TopKeys.MAX_NAME_BYTES));
      if (options.tracksCpu()) {
        byNanos.add(name, tookNs / keys.length);
      }
      if (options.tracksNet()) {
        byBytes.add(name, bytes / keys.length);
      }
    }
  }

  private static long requestBytes(CommandBatch batch, int command) {
    long bytes = "*\r\n".length() + Decimal.length(batch.argumentCount(command));
    for (int i = 0; i < batch.argumentCount(command); i++) {
      int length = batch.length(command, i);
      bytes += "$\r\n\r\n".length() + Decimal.length(length) + length;
    }
    return bytes;
  }

  private boolean isSelected(CommandBatch batch, int command, int key) {
    return options.slots().isEmpty()
        || options
            .slots()
            .get(
                placement
                    .get()
                    .slotOf(batch.bytes(), batch.offset(command, key), batch.length(command, key)));
  }

  /** Returns the keys that took the most time, with their microseconds. */
  Map<String, Long> byCpuMicros() {
    Map<String, Long> top = byNanos.top(options.count());
    top.replaceAll((_, nanos) -> nanos / 1000);
    return top;
  }

  Map<String, Long> byNetBytes() {
    return byBytes.top(options.count());
  }

  /** Writes the reply to {@code HOTKEYS GET}. */
  void reply(ReplyBuffer out, boolean isForProxy) {
    Map<String, Long> totals = totals();
    if (isForProxy) {
      totals.put(ProxyCommands.HOT_KEY_COUNT, (long) options.count());
    }
    out.array(1);
    out.map(3 + totals.size() + (options.tracksCpu() ? 1 : 0) + (options.tracksNet() ? 1 : 0));
    field(out, "tracking-active", isActive() ? 1 : 0);
    field(out, "sample-ratio", options.sampleRatio());
    out.bulk("selected-slots");
    options.replySlots(out);
    totals.forEach((name, value) -> field(out, name, value));
    if (options.tracksCpu()) {
      keys(out, "by-cpu-time-us", byCpuMicros());
    }
    if (options.tracksNet()) {
      keys(out, "by-net-bytes", byNetBytes());
    }
  }

  private Map<String, Long> totals() {
    boolean hasSlots = !options.slots().isEmpty();
    boolean hasSample = hasSlots && options.sampleRatio() > 1;
    Map<String, Long> totals = new LinkedHashMap<>();
    totals.put("sampled-commands-selected-slots-us", hasSample ? sampled.nanos / 1000 : -1);
    totals.put("all-commands-selected-slots-us", hasSlots ? selected.nanos / 1000 : -1);
    totals.put("all-commands-all-slots-us", all.nanos / 1000);
    totals.put("net-bytes-sampled-commands-selected-slots", hasSample ? sampled.bytes : -1);
    totals.put("net-bytes-all-commands-selected-slots", hasSlots ? selected.bytes : -1);
    totals.put("net-bytes-all-commands-all-slots", all.bytes);
    totals.values().removeIf(value -> value < 0);
    totals.put("collection-start-time-unix-ms", startedWallMs);
    totals.put("collection-duration-ms", durationMs());
    if (options.tracksCpu()) {
      CpuTimes current = isActive() ? CpuTimes.ofThread() : cpuAtStop;
      totals.put(
          "total-cpu-time-user-ms",
          Math.round(1000 * (current.userSeconds() - cpuAtStart.userSeconds())));
      totals.put(
          "total-cpu-time-sys-ms",
          Math.round(1000 * (current.systemSeconds() - cpuAtStart.systemSeconds())));
    }
    if (options.tracksNet()) {
      totals.put("total-net-bytes", sampled.bytes);
    }
    return totals;
  }

  private static void field(ReplyBuffer out, String name, long value) {
    out.bulk(RespArrayBuilder.bytes(name));
    out.integer(value);
  }

  private static void keys(ReplyBuffer out, String name, Map<String, Long> top) {
    out.bulk(name);
    out.array(2 * top.size());
    top.forEach((key, value) -> field(out, key, value));
  }
}
