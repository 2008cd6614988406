package io.vedette.control.wire;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Sends a query to the sentinel that answered last, and tries the others in turn if it fails.
 * Thread-safe.
 */
public final class SentinelClient {
  private final PeerQueries queries;
  private final SentinelDirectory directory;
  private volatile int preferred;

  public SentinelClient(PeerQueries queries, SentinelDirectory directory) {
    this.queries = queries;
    this.directory = directory;
  }

  /** Sends a query like {@link PeerQueries#ask}; fails if no sentinel answers. */
  public CompletableFuture<String> ask(String subject, String text) {
    List<Endpoint> sentinels = directory.voters();
    int first = preferred;
    Function<Integer, CompletableFuture<String>> asking =
        i -> {
          int which = (first + i) % sentinels.size();
          return queries
              .ask(sentinels.get(which), subject, text)
              .whenComplete((_, failure) -> {
                if (failure == null) {
                  preferred = which;
                }
              });
        };
    CompletableFuture<String> answer = asking.apply(0);
    for (int i = 1; i < sentinels.size(); i++) {
      int next = i;
      answer = answer.exceptionallyCompose(_ -> asking.apply(next));
    }
    return answer;
  }
}
