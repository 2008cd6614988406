package io.vedette.sentinel.failover;

import io.vedette.control.message.FenceAck;
import java.util.Map;

/** The state of one shard's failover or handover; see {@link FailoverStateMachine}. */
public sealed interface FailoverState {
  /**
   * Copies are asked to obey only this epoch.
   *
   * @param sinceMs when the first seal was sent
   * @param sentMs when the last round of seals was sent
   * @param firstAnswerMs when the first copy answered; -1 before
   * @param answers latest answer by node
   */
  record Fencing(long sinceMs, long sentMs, long firstAnswerMs, Map<String, FenceAck> answers)
      implements FailoverState {
    public Fencing {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The next master is known and waits for the sentinels' agreement.
   *
   * @param released the former master has sealed itself, so that its lease is no hindrance
   */
  record Selected(String node, long incarnation, boolean released) implements FailoverState {}

  /** The change is committed. */
  record Promoted() implements FailoverState {}

  /** Given up in this epoch. */
  record Aborted(String reason) implements FailoverState {}
}
