package io.vedette.tests.simulation.workload;

import io.vedette.client.Reply;
import java.util.Optional;
import java.util.Set;

/** What a reply promises about the effects of an operation. */
public enum SimOutcome {
  /** The operation was executed. */
  EXECUTED,
  /** The operation was not executed and never will be. */
  REJECTED,
  /** The operation may or may not take effect, but only as a whole. */
  UNKNOWN;

  /** The error for a request that never reached a server. */
  static final String NOT_SENT = "NOTSENT";

  private static final Set<String> REJECTIONS =
      Set.of("TRYAGAIN", "MASTERDOWN", "NOREPLICAS", "EXECABORT", "LOADING", NOT_SENT);
  private static final Set<String> UNCERTAIN = Set.of("UNKNOWN", "UNBLOCKED");

  /** Whether a healthy cluster gives this reply. The workloads also rename missing keys. */
  static boolean isServed(Reply reply) {
    return !(reply instanceof Reply.Failure(String message)) || message.equals("ERR no such key");
  }

  /** Classifies a reply. Returns empty for an error that no client should ever get. */
  static Optional<SimOutcome> of(Reply reply) {
    if (reply instanceof Reply.Failure error) {
      if (REJECTIONS.contains(error.code()) || isServed(error)) {
        return Optional.of(REJECTED);
      }
      return UNCERTAIN.contains(error.code()) ? Optional.of(UNKNOWN) : Optional.empty();
    }
    if (reply.items().stream().anyMatch(item -> item instanceof Reply.Failure)) {
      return Optional.empty();
    }
    return Optional.of(reply instanceof Reply.Nil ? REJECTED : EXECUTED);
  }
}
