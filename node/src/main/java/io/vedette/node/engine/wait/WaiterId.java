package io.vedette.node.engine.wait;

/**
 * Identifies a wait, and the component that receives its result.
 *
 * @param sessionId the connection whose end cancels the wait, or {@link #NO_SESSION}
 * @param number distinguishes the owner's waits
 */
public record WaiterId(Owner owner, long sessionId, long number) {
  public static final long NO_SESSION = -1;

  /** The components that wait. */
  public enum Owner {
    CLIENT,
    PROXY,
    CONFIRMATION,
    TRANSACTION,
    SLOT_FENCE;

    /** Whether the owner's waits and results are {@link WaitMessage}s. */
    public boolean usesMailbox() {
      return this == CLIENT || this == PROXY;
    }
  }

  public static WaiterId withoutSession(Owner owner, long number) {
    return new WaiterId(owner, NO_SESSION, number);
  }
}
