package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.confirm.ConfirmPolicy;

/**
 * {@code confirm-fallback}: by what writes are confirmed where what was asked for cannot be had.
 * There is no word {@code no}, which might be taken for either of the first two.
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
