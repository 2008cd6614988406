package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.util.Locale;

/** The errors for writes that cannot be confirmed. */
final class ConfirmErrors {
  static final Refusal DEMOTED =
      new Refusal.Unconfirmed(
          "The command was executed, but not confirmed before this copy stopped being the master."
              + " Its writes may be lost.");

  private ConfirmErrors() {}

  static Refusal noAof(ConfirmPolicy policy) {
    return misconfigured(policy, "there is no append-only file: set appendonly to yes.");
  }

  static Refusal noCluster(ConfirmPolicy policy) {
    return misconfigured(
        policy,
        "the number of shard copies is unknown. This policy requires a cluster;"
            + " on a standalone server use 'replica' or 'disk'.");
  }

  private static Refusal misconfigured(ConfirmPolicy policy, String reason) {
    return Refusal.of(
        ErrorCode.MISCONF, "confirm-writes is '" + policy.word() + "', but " + reason);
  }

  /** Returns the end of the error for a reply that has waited too long. */
  static String late(ConfirmPolicy policy, long timeoutMs) {
    return String.format(
        Locale.ROOT,
        Refusal.Unconfirmed.TIMED_OUT + "(%s) was not met within %d ms. Its writes may be lost.",
        policy.word(),
        timeoutMs);
  }

  /** Returns the error for a reply that waits for a disk that does not work. */
  static Refusal notStorable(Refusal diskFailure) {
    return new Refusal.Unconfirmed(
        Refusal.Unconfirmed.EXECUTED_FINAL
            + "its reply depends on a write that cannot be stored. "
            + diskFailure.reason());
  }
}
