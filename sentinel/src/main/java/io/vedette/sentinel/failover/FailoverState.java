package io.vedette.sentinel.failover;

import io.vedette.control.message.FenceAck;
import java.util.Map;

/** The state of one shard's failover or handover; see {@link FailoverStateMachine}. */
public sealed interface FailoverState {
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
   */
  record Selected(String node, long incarnation, boolean released) implements FailoverState {}

  /** The new topology is committed. */
  record Promoted() implements FailoverState {}

  /** The attempt was abandoned for this epoch. */
  record Aborted(String reason) implements FailoverState {}
}
