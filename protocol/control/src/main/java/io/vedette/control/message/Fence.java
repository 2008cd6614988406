package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import java.util.Optional;

/**
 * Tells a shard copy to fence off all epochs older than the sentinel leader's. The copy records the
 * epoch unless it has promised a later one, and immediately replies with a {@link FenceAck} that
 * contains its current replication progress. The request is idempotent; a repeated one is answered
 * too.
 *
 * <p>A fenced copy rejects replication streams from masters of older epochs. A fenced master
 * accepts no writes until a topology appoints it in this epoch or a later one. Only a topology
 * whose shard epoch is at least this epoch lifts the fence.
 *
 * @param epoch the leader's epoch
 * @param handover true for a planned switch from a live master: replicas stay connected until the
 *     topology changes, and the master keeps streaming the writes that it has accepted. If false, a
 *     replica disconnects from its master before it replies, and a master gives up its lease.
 * @param mayMoveSlots whether slots may change their owner behind this fence. The master then
 *     answers only when no transaction has locked their keys
 * @param source if present, that copy serves its data, and any other receiver catches up from it
 * @param mayMasterServe whether the master is neither known to be dead nor fenced itself. A replica
 *     then answers only when its lease grants have expired
 */
public record Fence(
    Endpoint from,
    String shard,
    long epoch,
    boolean handover,
    boolean mayMoveSlots,
    Optional<Source> source,
    boolean mayMasterServe)
    implements ToMember {
  /** The process whose fenced copy has the newest data, but may not be promoted. */
  public record Source(String node, long incarnation) {}

  public Fence(Endpoint from, String shard, long epoch, boolean handover, boolean mayMoveSlots) {
    this(from, shard, epoch, handover, mayMoveSlots, Optional.empty(), false);
  }

  /** Creates a fence for a change of master. */
  public Fence(Endpoint from, String shard, long epoch, boolean handover) {
    this(from, shard, epoch, handover, false);
  }
}
