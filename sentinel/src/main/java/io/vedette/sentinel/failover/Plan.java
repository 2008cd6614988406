package io.vedette.sentinel.failover;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.sentinel.placement.CopyPlacement;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What needs a leader at this moment.
 *
 * @param failovers shards whose master is objectively down
 * @param handovers shards whose master shall hand over, as somebody asked of this sentinel
 * @param reappointments shards whose copies are sealed though their master lives: a leader died
 *     midway
 * @param placement there is no topology yet, and enough nodes for one
 * @param adoption a topology was accepted here but never became known as committed
 * @param reshaping shards or moves of slots are to be added or can go, see {@link
 *     io.vedette.sentinel.placement.Resharding}
 * @param ready slots that can change hands
 * @param placed copies that have new addresses, or that their shards shall have, by shard
 * @param dropped a copy that its shard shall be rid of
 */
public record Plan(
    List<Shard> failovers,
    List<Shard> handovers,
    List<Shard> reappointments,
    boolean placement,
    boolean adoption,
    boolean reshaping,
    List<SlotMove> ready,
    Map<String, List<CopyLocation>> placed,
    Optional<CopyPlacement.Drop> dropped) {
  public static final Plan EMPTY =
      new Plan(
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
  public List<String> replaced() {
    return failovers.stream().map(Shard::name).toList();
  }
}
