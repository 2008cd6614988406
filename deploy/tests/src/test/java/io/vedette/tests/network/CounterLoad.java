package io.vedette.tests.network;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that each increment a counter, so that every reply reveals a lost or repeated write. All
 * but one keep their connection, as a pool does. The last one connects again and again.
 */
final class CounterLoad {
  /** One more than the proxies, so that every proxy has a lasting connection. */
  private static final int LASTING = 4;

  private static final int WRITES_PER_SHORT_CONNECTION = 10;
  private static final Duration PAUSE = Duration.ofMillis(20);

  /**
   * What the clients have seen apart from correct replies.
   *
   * @param errors error replies and failed connections
   * @param maxErrorsOfOneClient the highest number of errors that one client has seen
   * @param writesInDoubt writes that were executed, but not acknowledged
   */
  record Outcome(List<String> errors, int maxErrorsOfOneClient, long writesInDoubt) {}

  private final Callable<RespClient> connector;
  private final List<Writer> writers = new ArrayList<>();
  private final List<String> violations = new CopyOnWriteArrayList<>();
  private volatile boolean isStopped;

  CounterLoad(String name, Callable<RespClient> connector) {
    this.connector = connector;
    for (int i = 0; i <= LASTING; i++) {
      writers.add(
          new Writer(name + ":" + i, i < LASTING ? Long.MAX_VALUE : WRITES_PER_SHORT_CONNECTION));
    }
    writers.forEach(writer -> writer.thread.start());
    awaitWrites(1);
  }

  /** Waits until each client has written for at least this long. */
  void awaitWrites(Duration duration) {
    awaitWrites(duration.dividedBy(PAUSE));
  }

  private void awaitWrites(long count) {
    List<Long> goals = writers.stream().map(it -> it.acknowledged.get() + count).toList();
    for (int i = 0; i < writers.size(); i++) {
      Writer writer = writers.get(i);
      long goal = goals.get(i);
      await()
          .pollDelay(Duration.ZERO)
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() ->
              assertThat(writer.acknowledged.get())
                  .as(
                      "writes of a client with the errors %s",
                      writer.errors.stream().distinct().toList())
                  .isGreaterThanOrEqualTo(goal));
    }
  }

  /** Lets the clients write once more, and checks that no write was lost or applied twice. */
  Outcome finish() throws InterruptedException {
    try {
      awaitWrites(WRITES_PER_SHORT_CONNECTION);
    } finally {
      isStopped = true;
    }
    for (Writer writer : writers) {
      assertThat(writer.thread.join(WAIT_TIMEOUT)).isTrue();
    }
    assertThat(violations).isEmpty();
    return new Outcome(
        writers.stream().flatMap(it -> it.errors.stream()).toList(),
        writers.stream().mapToInt(it -> it.errors.size()).max().orElseThrow(),
        writers.stream().mapToLong(it -> it.value - it.acknowledged.get()).sum());
  }

  boolean isStopped() {
    return isStopped;
  }

  private final class Writer {
    private final String key;
    private final long writesPerConnection;
    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);
    private final AtomicLong acknowledged = new AtomicLong();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private long value;

    /** An unanswered write may be executed at any later time, as when a frozen proxy resumes. */
    private long sent;

    Writer(String key, long writesPerConnection) {
      this.key = key;
      this.writesPerConnection = writesPerConnection;
    }

    private void run() {
      while (!isStopped) {
        try (RespClient client = connector.call()) {
          for (long i = 0; i < writesPerConnection && !isStopped; i++) {
            increment(client);
            LockSupport.parkNanos(PAUSE.toNanos());
          }
        } catch (Exception e) {
          errors.add(key + ": " + e);
          LockSupport.parkNanos(PAUSE.toNanos());
        }
      }
    }

    private void increment(RespClient client) throws IOException {
      sent++;
      Reply reply = client.require("INCR", key);
      long next = Long.parseLong(reply.text());
      if (next <= value || next > sent) {
        violations.add(key + " went from " + value + " to " + next + " after " + sent + " writes");
      }
      value = next;
      acknowledged.incrementAndGet();
    }
  }
}
