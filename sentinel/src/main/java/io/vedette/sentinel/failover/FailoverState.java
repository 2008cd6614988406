package io.vedette.sentinel.failover;

import io.vedette.control.message.FenceAck;
import io.vedette.protocol.topology.Shard;
import io.vedette.runtime.state.ProtocolState;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The state of one shard's failover or handover; see {@link FailoverStateMachine}. */
public sealed interface FailoverState extends ProtocolState<FailoverState> {
  @Override
  default boolean canTransitionTo(FailoverState next) {
    return switch (next) {
      case Fencing _ -> this instanceof Fencing;
      case Selected _, Aborted _ -> this instanceof Fencing || this instanceof Selected;
      case Promoted _ -> this instanceof Selected;
    };
  }

  /**
   * The leader is fencing the shard copies, so that they reject older epochs.
   *
   * @param sinceMs when the first fence request was sent
   * @param sentMs when the latest round of fence requests was sent
   * @param firstAnswerMs when the first copy replied; -1 until then
   * @param answers the latest reply of each node
   */
  record Fencing(long sinceMs, long sentMs, long firstAnswerMs, Map<String, FenceAck> answers)
      implements FailoverState {
    public Fencing {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The next master is selected, and the sentinels have yet to commit the change.
   *
   * @param released whether the old master has fenced itself, so its lease does not block the
   *     change
   * @param recovery present if too few trusted voters have answered
   */
  record Selected(String node, long incarnation, boolean released, Optional<Recovery> recovery)
      implements FailoverState {
    Selected asReleased() {
      return new Selected(node, incarnation, true, recovery);
    }

    /** Returns the shard with this master. */
    Shard appoint(Shard shard, long epoch) {
      Shard next = shard.withMaster(node, incarnation, epoch);
      return recovery.map(it -> it.applyTo(next)).orElse(next);
    }
  }

  /**
   * The consequences of an election in which fewer than half of the voters were trusted to have all
   * confirmed writes.
   *
   * @param forgotten the nodes whose copies an operator has given up
   * @param dataLoss see {@link Shard#dataLoss}
   */
  record Recovery(Set<String> forgotten, String dataLoss) {
    /**
     * Applies these consequences to the shard. The new master may be the only holder of a write, so
     * all other copies must catch up before an election counts them.
     */
    Shard applyTo(Shard shard) {
      Shard next = dataLoss.isEmpty() ? shard : shard.withDataLoss(dataLoss);
      for (String node : forgotten) {
        next = next.withoutCopy(node);
      }
      return next.withUntrustedReplicas();
    }
  }

  /** The new topology is committed. */
  record Promoted() implements FailoverState {}

  /** The attempt was abandoned for this epoch. */
  record Aborted(String reason) implements FailoverState {}
}
