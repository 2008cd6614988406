package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.confirm.ConfirmPolicy;

/**
 * Tracks which confirmation policies cannot be met at present and are replaced by the weaker {@code
 * confirm-fallback} policy, so that writes are not rejected. Confined to the shard's thread.
 */
final class ActiveFallbacks {
  /** What holds, by the ordinals of what is wanted. */
  private final ConfirmPolicy[] inForce = ConfirmPolicy.values();

  private FallbackPolicy fallback = FallbackPolicy.NEVER;
  private long made;

  /** Takes over what the operator prefers. */
  void follow(FallbackPolicy now) {
    if (now != fallback) {
      fallback = now;
      endAll();
    }
  }

  ConfirmPolicy inForce(ConfirmPolicy wanted) {
    return inForce[wanted.ordinal()];
  }

  /** Whether something weaker may take its place, and does not yet. */
  boolean mayMake(ConfirmPolicy wanted) {
    return fallback.policy != null
        && wanted != fallback.policy
        && wanted.covers(fallback.policy)
        && !isMade(wanted);
  }

  void make(ConfirmPolicy wanted) {
    inForce[wanted.ordinal()] = fallback.policy;
    made++;
  }

  boolean isMade(ConfirmPolicy wanted) {
    return inForce(wanted) != wanted;
  }

  /** Whether there is any at present. */
  boolean isAnyMade() {
    for (ConfirmPolicy wanted : ConfirmPolicy.values()) {
      if (isMade(wanted)) {
        return true;
      }
    }
    return false;
  }

  void end(ConfirmPolicy wanted) {
    inForce[wanted.ordinal()] = wanted;
  }

  void endAll() {
    for (ConfirmPolicy wanted : ConfirmPolicy.values()) {
      end(wanted);
    }
  }

  /** How many there have been. */
  long made() {
    return made;
  }
}
