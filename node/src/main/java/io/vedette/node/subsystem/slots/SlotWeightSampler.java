package io.vedette.node.subsystem.slots;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.SlotBand;
import io.vedette.control.message.SlotBands;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.subsystem.diagnostics.CommandRecorder;
import io.vedette.node.subsystem.memory.MaxMemoryEnforcer;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.slot.SlotMemoryEstimator;
import java.util.List;
import java.util.Optional;

/**
 * Estimates the memory use and command rate of each slot for rebalancing, with a small amount of
 * work per tick. A background job groups the estimates into bands. It also runs on a replica, so
 * that a new master can report them without any work. Confined to the shard's thread.
 */
final class SlotWeightSampler {
  private static final long PAUSE_MS = 10_000;
  private static final long REGROUP_INTERVAL_MS = 3_000;

  /** After a change of the placement rules, the time in which commands are sampled. */
  private static final long MIN_RESAMPLE_MS = 1_000;

  /** A reshard waits for the scan after such a change, so a large shard settles for a sample. */
  private static final long MAX_RESAMPLE_MS = 5_000;

  /** After this many scans of unchanged data, earlier results have decayed to less than 1%. */
  private static final int SCANS_AFTER_CHANGE = 4;

  private final ShardCopyContext copy;
  private final CommandRecorder recorder;
  private final MaxMemoryEnforcer memory;

  private final BackgroundScheduler.Job groupingJob;
  private final BackgroundScheduler.Job resamplingJob;
  private KeyPlacement placement = KeyPlacement.DEFAULT;
  private SlotMemoryEstimator bytes;
  private SlotLoad load;
  private long walksAtMs;
  private boolean isScanning;
  private int scansLeft;

  // The data size and the change counter when the last scan began.
  private long scannedBytes;
  private long scannedChanges;

  private SlotSet slots = SlotSet.NONE;

  /** The last result; empty until there is one for the current slots. */
  private Optional<List<SlotBand>> bands = Optional.of(List.of());

  /** The computation in progress, or null. */
  private SlotBands grouping;

  private long regroupAtMs;

  SlotWeightSampler(ShardCopyContext copy, CommandRecorder recorder, MaxMemoryEnforcer memory) {
    this.copy = copy;
    this.recorder = recorder;
    this.memory = memory;
    this.bytes = new SlotMemoryEstimator(copy.keyspace());
    this.load = new SlotLoad(placement, copy.clock().monotonicMs());
    this.groupingJob =
        copy.background().newJob(BackgroundScheduler.Kind.SLOT_SCAN, this::continueGrouping);
    this.resamplingJob =
        copy.background().newJob(BackgroundScheduler.Kind.SLOT_SCAN, this::continueResampling);
  }

  /** Sets the slots of the copy's shard. */
  void setSlots(SlotSet current) {
    if (!current.equals(slots)) {
      slots = current;
      bands = Optional.empty();
      startGrouping();
    }
  }

  /** Discards the estimates if the rules differ, because keys then have other slots. */
  void setPlacement(KeyPlacement current) {
    if (!current.equals(placement)) {
      long nowMs = copy.clock().monotonicMs();
      placement = current;
      bytes = new SlotMemoryEstimator(copy.keyspace());
      load = new SlotLoad(current, nowMs);
      isScanning = true;
      scansLeft = SCANS_AFTER_CHANGE;
      bands = Optional.empty();
      grouping = null;
      regroupAtMs = nowMs + MAX_RESAMPLE_MS;
      resamplingJob.request();
    }
  }

  private boolean isResampling() {
    return bands.isEmpty() && grouping == null;
  }

  private void continueResampling() {
    if (!isResampling()) {
      return;
    }
    long nowMs = copy.clock().monotonicMs();
    scan(nowMs);
    if (isScanning) {
      resamplingJob.request();
    } else {
      regroupAtMs = Math.min(regroupAtMs, nowMs + MIN_RESAMPLE_MS);
    }
  }

  void tick() {
    long nowMs = copy.clock().monotonicMs();
    load.tick(nowMs);
    recorder.sample(SlotLoad.interval(copy.stats().commandsPerSecond()), load);
    // A scan would change the sizes between the two passes of the grouping.
    if (grouping == null) {
      scan(nowMs);
      if (nowMs >= regroupAtMs) {
        startGrouping();
      }
    }
  }

  private void scan(long nowMs) {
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
    return !isResampling() && (!isScanning || scansLeft < SCANS_AFTER_CHANGE);
  }

  private void startGrouping() {
    // The total may include keys of slots that are arriving or have left.
    double seen = bytes.total();
    double each = seen == 0 ? 0 : copy.keyspace().memoryBytes() / seen;
    grouping = new SlotBands(slots, slot -> bytes.of(slot) * each, load::perMinute);
    groupingJob.request();
  }

  private void continueGrouping() {
    if (grouping == null) {
      return;
    }
    long deadlineNs = copy.clock().monotonicNs() + BackgroundScheduler.SLICE_NS;
    do {
      grouping.step();
    } while (!grouping.isComplete() && copy.clock().monotonicNs() - deadlineNs < 0);
    if (grouping.isComplete()) {
      bands = Optional.of(grouping.result());
      grouping = null;
      regroupAtMs = copy.clock().monotonicMs() + REGROUP_INTERVAL_MS;
    } else {
      groupingJob.request();
    }
  }

  /**
   * Returns the current memory use and, for a master, the last bands; empty until they exist for
   * its slots.
   */
  Optional<CopyWeight> weight(boolean isMaster) {
    long maxBytes = memory.evicts() ? CopyWeight.EVICTS : memory.limitBytes();
    return bands.map(
        last -> new CopyWeight(memory.usedBytes(), maxBytes, isMaster ? last : List.of()));
  }
}
