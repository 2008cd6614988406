package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.confirm.ConfirmPolicy;

/**
 * The values of {@code confirm-fallback}: the policy to use when the requested one cannot be met.
 * There is no value {@code no}, because it could mean either {@code never} or {@code memory}.
 */
enum FallbackPolicy {
  /** By nothing less: they are refused. */
  NEVER(null),
  /** By the master alone. */
  MEMORY(ConfirmPolicy.NO),
  REPLICA(ConfirmPolicy.REPLICA),
  MAJORITY(ConfirmPolicy.MAJORITY),
  DISK(ConfirmPolicy.DISK);

  /** Null: none. */
  final ConfirmPolicy policy;

  FallbackPolicy(ConfirmPolicy policy) {
    this.policy = policy;
  }
}
