package io.vedette.sentinel.failover;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.sentinel.placement.CopyPlacement;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The work that currently needs a leader.
 *
 * @param failovers shards whose master is objectively down
 * @param handovers shards for which a handover is requested on this sentinel
 * @param reappointments shards whose copies are fenced although their master is alive, because a
 *     leader failed midway
 * @param placement whether there is no topology yet and there are enough nodes to create one
 * @param adoption whether a topology was accepted here but is not known to be committed
 * @param reshaping whether shards or slot migrations must be added or removed; see {@link
 *     io.vedette.sentinel.placement.Resharding}
 * @param ready slot migrations that are ready for the ownership transfer
 * @param placed copies to add or whose address has changed, by shard
 * @param dropped a copy to remove from its shard
 */
public record LeaderPlan(
    List<Shard> failovers,
    List<Shard> handovers,
    List<Shard> reappointments,
    boolean placement,
    boolean adoption,
    boolean reshaping,
    List<SlotMove> ready,
    Map<String, List<CopyLocation>> placed,
    Optional<CopyPlacement.Drop> dropped) {
  public static final LeaderPlan EMPTY =
      new LeaderPlan(
          List.of(),
          List.of(),
          List.of(),
          false,
          false,
          false,
          List.of(),
          Map.of(),
          Optional.empty());

  public boolean isEmpty() {
    return equals(EMPTY);
  }

  /** Names of the shards whose master is to be replaced without its consent. */
  public List<String> shardsToFailOver() {
    return failovers.stream().map(Shard::name).toList();
  }
}
