package io.vedette.cli.importer.destination;

import io.vedette.client.Reply;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Chooses the write confirmation policy for the connections to a Vedette cluster. The import asks
 * for a majority, so that a failover of the target loses no imported writes. If the target cannot
 * meet that policy, all connections fall back to the target's own. Thread-safe.
 */
public final class ImportConfirmation {
  /** Longer than the replicas of a new master need to reconnect. */
  static final int MAX_UNCONFIRMED_MS = 10_000;

  private final Consumer<String> log;
  private final AtomicBoolean hasFallenBack = new AtomicBoolean();

  public ImportConfirmation(Consumer<String> log) {
    this.log = log;
  }

  /** Returns the argument for CLIENT CONFIRM; empty to keep the target's {@code confirm-writes}. */
  Optional<String> policy(String targetPolicy) {
    return hasFallenBack() || targetPolicy.startsWith("majority") || targetPolicy.equals("in-sync")
        ? Optional.empty()
        : Optional.of(targetPolicy.equals("disk") ? "majority-disk" : "majority");
  }

  boolean hasFallenBack() {
    return hasFallenBack.get();
  }

  private void fallBack(Reply error) {
    if (!hasFallenBack.getAndSet(true)) {
      log.accept(
          "warning: the target cannot confirm writes on a majority of its shard copies ("
              + error.text()
              + "); continuing with its confirm-writes policy. If the target fails over from now"
              + " on, run the command again");
    }
  }

  /** Watches the replies on one connection that has the import's policy. Not thread-safe. */
  final class Monitor {
    private boolean isFailing;
    private long failingSinceMs;

    /** Inspects the replies to a batch, and falls back if writes stay unconfirmed. */
    void onReplies(List<Reply> replies, long nowMs) {
      Reply unconfirmed = null;
      for (Reply reply : replies) {
        if (reply instanceof Reply.Failure error
            && (error.is(ErrorCode.NOREPLICAS)
                || error.refusal() instanceof Refusal.Unconfirmed unknown
                    && unknown.hasTimedOut())) {
          unconfirmed = error;
        }
      }
      if (!isFailing) {
        failingSinceMs = nowMs;
      }
      isFailing = unconfirmed != null;
      if (isFailing && nowMs - failingSinceMs >= MAX_UNCONFIRMED_MS) {
        fallBack(unconfirmed);
      }
    }
  }
}
