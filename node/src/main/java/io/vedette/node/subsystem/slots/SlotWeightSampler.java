package io.vedette.node.subsystem.slots;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.SlotBands;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.subsystem.diagnostics.CommandRecorder;
import io.vedette.node.subsystem.memory.MaxMemoryEnforcer;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.slot.SlotMemoryEstimator;

/**
 * Estimates the memory use and command rate of each slot for rebalancing, with a small amount of
 * work per tick. Confined to the shard's thread.
 */
final class SlotWeightSampler {
  private static final long PAUSE_MS = 10_000;

  /** After this many scans of unchanged data, earlier results have decayed to less than 1%. */
  private static final int SCANS_AFTER_CHANGE = 4;

  private final ShardCopyContext copy;
  private final CommandRecorder recorder;
  private final MaxMemoryEnforcer memory;
  private final SlotMemoryEstimator bytes;
  private final SlotLoad load;
  private long walksAtMs;
  private boolean isScanning;
  private int scansLeft;

  // The data size and the change counter when the last scan began.
  private long scannedBytes;
  private long scannedChanges;

  SlotWeightSampler(ShardCopyContext copy, CommandRecorder recorder, MaxMemoryEnforcer memory) {
    this.copy = copy;
    this.recorder = recorder;
    this.memory = memory;
    this.bytes = new SlotMemoryEstimator(copy.keyspace());
    this.load = new SlotLoad(copy.clock().monotonicMs());
  }

  void tick() {
    long nowMs = copy.clock().monotonicMs();
    load.tick(nowMs);
    recorder.sample(SlotLoad.interval(copy.stats().commandsPerSecond()), load);
    if (!isScanning && nowMs >= walksAtMs) {
      long nowBytes = copy.keyspace().memoryBytes();
      long nowChanges = copy.stats().changes();
      if (nowBytes != scannedBytes || nowChanges != scannedChanges) {
        scansLeft = SCANS_AFTER_CHANGE;
        scannedBytes = nowBytes;
        scannedChanges = nowChanges;
      }
      isScanning = scansLeft > 0;
    }
    if (isScanning && bytes.run(copy.clock()::monotonicNs, BackgroundScheduler.SLICE_NS)) {
      isScanning = false;
      scansLeft--;
      walksAtMs = nowMs + PAUSE_MS;
    }
  }

  /** Only the first scan after a change is urgent; the later ones refine its result. */
  boolean isIdle() {
    return !isScanning || scansLeft < SCANS_AFTER_CHANGE;
  }

  /**
   * Returns the copy's current weight.
   *
   * @param slots the slots whose weights to include
   */
  CopyWeight weight(SlotSet slots) {
    // The total may include keys of slots that are arriving or have left.
    double seen = bytes.total();
    double each = seen == 0 ? 0 : copy.keyspace().memoryBytes() / seen;
    return new CopyWeight(
        memory.usedBytes(),
        memory.evicts() ? CopyWeight.EVICTS : memory.limitBytes(),
        SlotBands.of(slots, slot -> bytes.of(slot) * each, load::perMinute));
  }
}
