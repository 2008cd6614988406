package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.confirm.ConfirmPolicy;

/**
 * The values of {@code confirm-fallback}: the policy to use when the requested one cannot be met.
 * There is no value {@code no}, because it could mean either {@code never} or {@code memory}.
 */
enum FallbackPolicy {
  /** No fallback: writes are refused. */
  NEVER(null),
  /** The master acknowledges writes alone. */
  MEMORY(ConfirmPolicy.NO),
  REPLICA(ConfirmPolicy.REPLICA),
  MAJORITY(ConfirmPolicy.MAJORITY),
  DISK(ConfirmPolicy.DISK);

  /** Null for {@link #NEVER}. */
  final ConfirmPolicy policy;

  FallbackPolicy(ConfirmPolicy policy) {
    this.policy = policy;
  }
}
