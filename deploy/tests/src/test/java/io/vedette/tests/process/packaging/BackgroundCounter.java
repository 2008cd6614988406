package io.vedette.tests.process.packaging;

import static io.vedette.tests.process.ContainerHost.poll;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.process.ContainerHost;
import java.util.List;
import java.util.stream.IntStream;

/** Increments a key 50 times per second on one connection from a {@link ContainerHost}. */
final class BackgroundCounter {
  private static final int MIN_WRITES = 10;

  private final ContainerHost host;
  private final String pid;

  /**
   * Starts the client, and waits for its first writes.
   *
   * @param redisCli a {@code redis-cli} command line
   */
  BackgroundCounter(ContainerHost host, String redisCli) {
    this.host = host;
    pid = host.run(": >counted; %s -r -1 -i 0.02 incr counter >>counted 2>&1 & echo $!", redisCli);
    awaitWrites();
  }

  /** Stops the client, and checks that each write has succeeded and has been applied once. */
  void stopAndVerify() {
    awaitWrites();
    host.attempt("kill %s", pid);
    List<String> replies = replies();
    assertThat(replies)
        .isEqualTo(IntStream.rangeClosed(1, replies.size()).mapToObj(Integer::toString).toList());
  }

  /** Also returns after an error, because {@code redis-cli} exits if it is disconnected. */
  private void awaitWrites() {
    int expected = replies().size() + MIN_WRITES;
    poll()
        .until(
            this::replies,
            replies ->
                replies.size() >= expected || !replies.stream().allMatch(it -> it.matches("\\d+")));
  }

  private List<String> replies() {
    return host.run("cat counted").lines().toList();
  }
}
