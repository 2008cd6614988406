package io.vedette.drill.check;

import io.vedette.client.Reply;
import java.util.Set;

/** What a client can conclude about an operation from its reply. */
public enum Outcome {
  /** Executed, and confirmed by the connection's policy. */
  CONFIRMED,
  /** Not executed. */
  REFUSED,
  /** Perhaps executed. It may also take effect later. */
  UNKNOWN;

  private static final Set<String> REFUSALS =
      Set.of("TRYAGAIN", "MASTERDOWN", "NOREPLICAS", "EXECABORT", "LOADING", "READONLY", "MISCONF");

  /**
   * Classifies a reply. The outcome is unknown for an error that is not a known refusal, or an
   * error inside an array.
   */
  public static Outcome of(Reply reply) {
    if (reply instanceof Reply.Failure failure) {
      return REFUSALS.contains(failure.code()) ? REFUSED : UNKNOWN;
    }
    return reply.items().stream().anyMatch(Reply.Failure.class::isInstance) ? UNKNOWN : CONFIRMED;
  }
}
