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
  private long activations;

  /** Takes over what the operator prefers. */
  void setFallbackPolicy(FallbackPolicy now) {
    if (now != fallback) {
      fallback = now;
      deactivateAll();
    }
  }

  ConfirmPolicy inForce(ConfirmPolicy wanted) {
    return inForce[wanted.ordinal()];
  }

  /** Whether something weaker may take its place, and does not yet. */
  boolean canActivate(ConfirmPolicy wanted) {
    return fallback.policy != null
        && wanted != fallback.policy
        && wanted.covers(fallback.policy)
        && !isActive(wanted);
  }

  void activate(ConfirmPolicy wanted) {
    inForce[wanted.ordinal()] = fallback.policy;
    activations++;
  }

  boolean isActive(ConfirmPolicy wanted) {
    return inForce(wanted) != wanted;
  }

  /** Whether there is any at present. */
  boolean isAnyActive() {
    for (ConfirmPolicy wanted : ConfirmPolicy.values()) {
      if (isActive(wanted)) {
        return true;
      }
    }
    return false;
  }

  void deactivate(ConfirmPolicy wanted) {
    inForce[wanted.ordinal()] = wanted;
  }

  void deactivateAll() {
    for (ConfirmPolicy wanted : ConfirmPolicy.values()) {
      deactivate(wanted);
    }
  }

  /** How many there have been. */
  long activations() {
    return activations;
  }
}
