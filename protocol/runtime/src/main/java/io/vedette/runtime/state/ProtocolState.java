package io.vedette.runtime.state;

/**
 * A state of a protocol, which knows its legal successors. The owner of the state assigns it in one
 * method only, with the result of {@link #transitionTo}.
 *
 * @param <S> the type of all states of the protocol
 */
public interface ProtocolState<S extends ProtocolState<S>> {
  boolean canTransitionTo(S next);

  /**
   * Returns the next state.
   *
   * @throws IllegalStateException if the protocol does not allow the transition
   */
  default S transitionTo(S next) {
    if (!canTransitionTo(next)) {
      throw new IllegalStateException(
          "illegal transition of " + getClass().getName() + ": " + this + " -> " + next);
    }
    return next;
  }
}
