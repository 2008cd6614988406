package io.vedette.sentinel.failover;

import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import java.util.List;
import java.util.Optional;

/**
 * The work that currently needs a leader.
 *
 * @param failovers shards whose master is objectively down
 * @param handovers shards whose running master is to hand over
 * @param isolated shards whose master runs, but is cut off from its replicas
 * @param reappointments shards whose copies are fenced although their master is alive, because a
 *     leader failed midway
 * @param placement whether there is no topology yet, and one can be created or recovered
 * @param adoption whether a topology was accepted here but is not known to be committed, or a
 *     running master waits for a commit to settle a vote
 * @param reshaping whether shards or slot migrations must be added or removed; see {@link
 *     io.vedette.sentinel.placement.Resharding}
 * @param ready slot migrations that are ready for the ownership transfer
 * @param updates changes of shards that keep their masters
 * @param sentinels the next sentinel group, if it is to change
 * @param siteChange whether {@link SiteChanges} has a request
 */
public record LeaderPlan(
    List<Shard> failovers,
    List<Shard> handovers,
    List<Shard> isolated,
    List<Shard> reappointments,
    boolean placement,
    boolean adoption,
    boolean reshaping,
    List<SlotMove> ready,
    List<Update> updates,
    Optional<SentinelGroup> sentinels,
    boolean siteChange) {
  /** A change that is valid only while the shard is as it was when the change was planned. */
  public record Update(Shard before, Shard after) {}

  public static final LeaderPlan EMPTY = withoutShards(false, false);

  static LeaderPlan withoutShards(boolean placement, boolean adoption) {
    return new LeaderPlan(
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        placement,
        adoption,
        false,
        List.of(),
        List.of(),
        Optional.empty(),
        false);
  }

  public boolean isEmpty() {
    return failovers.isEmpty()
        && handovers.isEmpty()
        && isolated.isEmpty()
        && reappointments.isEmpty()
        && !placement
        && !adoption
        && !reshaping
        && ready.isEmpty()
        && updates.isEmpty()
        && sentinels.isEmpty()
        && !siteChange;
  }

  /** Names of the shards whose master is to be replaced without its consent. */
  public List<String> shardsToFailOver() {
    return failovers.stream().map(Shard::name).toList();
  }
}
