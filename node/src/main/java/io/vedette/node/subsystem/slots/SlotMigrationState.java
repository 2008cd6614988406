package io.vedette.node.subsystem.slots;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotMove.Phase;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;

/**
 * Derives a shard copy's view of slot migrations from the topology: which slots are arriving,
 * leaving, or hidden because another shard owns them. Does no I/O. Confined to the shard's thread.
 */
public final class SlotMigrationState {
  private final String shard;
  private Topology topology = Topology.none();
  private SlotSet hidden = SlotSet.NONE;
  private SlotSet leaving = SlotSet.NONE;

  /** The first migration of the reshard for which this copy has found no misplaced key. */
  private TopologyVersion checkedMove;

  private boolean isCheckDue;
  private boolean hasFailedCheck;

  SlotMigrationState(String shard) {
    this.shard = shard;
  }

  void onTopology(Topology topology) {
    this.topology = topology;
    boolean needsCheck = topology.shardsToCheck().stream().anyMatch(it -> it.name().equals(shard));
    isCheckDue = needsCheck && topology.awaitsKeyCheck();
    hasFailedCheck &= needsCheck;
    hidden = SlotSet.NONE;
    leaving = SlotSet.NONE;
    for (SlotMove move : topology.moves()) {
      if (move.isHiddenAt(shard)) {
        hidden = hidden.with(move.slots());
      }
      if (move.phase() == Phase.COPYING && move.from().equals(shard)) {
        leaving = leaving.with(move.slots());
      }
    }
  }

  public Topology topology() {
    return topology;
  }

  /** Slots whose keys may be here though they are another shard's: no client may see them. */
  public SlotSet hidden() {
    return hidden;
  }

  /** Returns the slots that another shard is importing from this copy's stream. */
  public SlotSet leaving() {
    return leaving;
  }

  /**
   * Returns the slots that a shard with these rules may import. If the rules differ, one of the two
   * shards still knows an earlier migration.
   */
  SlotSet exportedSlots(KeyPlacement importer) {
    return importer.equals(topology.placement()) ? leaving : SlotSet.NONE;
  }

  /** Whether commands on other shards' keys are refused. */
  boolean isGuarded() {
    return topology.shards().size() > 1 && !topology.acceptsForeignKeys()
        || !hidden.isEmpty()
        || hasPassedCheck()
        || shard().filter(it -> it.slots().isEmpty()).isPresent();
  }

  /** Whether the sentinels wait for this shard's count of misplaced keys. */
  boolean isCheckDue() {
    return isCheckDue;
  }

  /** Whether this master has found misplaced keys for a reshard, and still holds some. */
  boolean hasFailedCheck() {
    return hasFailedCheck;
  }

  void setCheckFailed(boolean hasFailed) {
    hasFailedCheck = hasFailed;
  }

  boolean countsMisplacedKeys() {
    return isCheckDue || hasFailedCheck;
  }

  /** Whether this copy has found no misplaced key for the current reshard. */
  boolean hasPassedCheck() {
    return topology.moves().stream().anyMatch(move -> move.since().equals(checkedMove));
  }

  void markCheckPassed() {
    checkedMove = topology.moves().getFirst().since();
  }

  /** Returns the migration that is copying slots to this shard, if any. */
  public Optional<SlotMove> arriving() {
    return topology.moves().stream()
        .filter(move -> move.phase() == Phase.COPYING && move.to().equals(shard))
        .findFirst();
  }

  /** The move that has given slots to this shard and is not over yet. */
  Optional<TopologyVersion> received() {
    return topology.moves().stream()
        .filter(move -> move.phase() == Phase.CLEANING && move.to().equals(shard))
        .map(SlotMove::since)
        .findFirst();
  }

  /** Returns the migrations whose leftover keys this shard must delete. */
  List<SlotMove> toClean() {
    return topology.moves().stream()
        .filter(move -> move.isHiddenAt(shard) && move.phase() != Phase.COPYING)
        .toList();
  }

  /** The shard itself; empty if the topology has none of this name. */
  public Optional<Shard> shard() {
    return topology.shard(shard);
  }
}
