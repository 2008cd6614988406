package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.confirm.ConfirmPolicy;

/**
 * Tracks which confirmation policies cannot be met at present and are replaced by the weaker {@code
 * confirm-fallback} policy, so that writes are not rejected. Confined to the shard's thread.
 */
final class ActiveFallbacks {
  /** The effective policy, indexed by the ordinal of the requested one. */
  private final ConfirmPolicy[] effectivePolicy = ConfirmPolicy.values();

  private FallbackPolicy fallback = FallbackPolicy.NEVER;
  private long activations;

  void setFallbackPolicy(FallbackPolicy newFallback) {
    if (newFallback != fallback) {
      fallback = newFallback;
      deactivateAll();
    }
  }

  ConfirmPolicy effectivePolicy(ConfirmPolicy wanted) {
    return effectivePolicy[wanted.ordinal()];
  }

  /** Whether a fallback is available for this policy and not yet active. */
  boolean canActivate(ConfirmPolicy wanted) {
    return fallback.policy != null
        && wanted != fallback.policy
        && wanted.covers(fallback.policy)
        && !isActive(wanted);
  }

  /** Returns the policy that applies when this one cannot be met. */
  ConfirmPolicy weakest(ConfirmPolicy wanted) {
    return canActivate(wanted) ? fallback.policy : effectivePolicy(wanted);
  }

  void activate(ConfirmPolicy wanted) {
    effectivePolicy[wanted.ordinal()] = fallback.policy;
    activations++;
  }

  boolean isActive(ConfirmPolicy wanted) {
    return effectivePolicy(wanted) != wanted;
  }

  boolean isAnyActive() {
    for (ConfirmPolicy wanted : ConfirmPolicy.values()) {
      if (isActive(wanted)) {
        return true;
      }
    }
    return false;
  }

  void deactivate(ConfirmPolicy wanted) {
    effectivePolicy[wanted.ordinal()] = wanted;
  }

  void deactivateAll() {
    for (ConfirmPolicy wanted : ConfirmPolicy.values()) {
      deactivate(wanted);
    }
  }

  /** Returns how often a fallback has been activated. */
  long activations() {
    return activations;
  }
}
