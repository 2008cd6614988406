package io.vedette.sentinel.effect;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.consensus.VoteRejection;
import java.util.Optional;

/** Logs the reason for a rejection once, even if the request is repeated. */
public final class RejectionLog {
  private String last = "";

  /**
   * @param what was asked for, such as {@code vote in epoch 7}
   * @param refusal the reason against it; empty when it was granted
   */
  public void explain(String what, Endpoint from, Optional<VoteRejection> refusal, Outbox out) {
    if (refusal.isEmpty()) {
      last = "";
      return;
    }
    String text = "Rejected a request from " + from + " (" + what + "): " + refusal.get();
    if (!text.equals(last)) {
      last = text;
      out.explain(text);
    }
  }
}
