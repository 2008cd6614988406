package io.vedette.sentinel.effect;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.consensus.VoteRejection;
import java.util.Optional;

/** Logs the reason for a rejection once, even if the request is repeated. */
public final class RejectionLog {
  private String last = "";

  /**
   * @param what describes the request, such as {@code vote in epoch 7}
   * @param rejection the reason; empty if the request was granted
   */
  public void explain(String what, Endpoint from, Optional<VoteRejection> rejection, Outbox out) {
    if (rejection.isEmpty()) {
      last = "";
      return;
    }
    String text = "Rejected a request from " + from + " (" + what + "): " + rejection.get();
    if (!text.equals(last)) {
      last = text;
      out.explain(text);
    }
  }
}
