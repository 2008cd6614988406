package io.vedette.tests.process.persistence;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.tests.process.TestServer;
import io.vedette.tests.process.persistence.CountingWriter.Acknowledged;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Repeatedly crashes a server under load at random times. After each restart, the data must be an
 * exact prefix of the writes and include all that the policy promises.
 */
final class Survival {
  private static final String DISK = "disk";
  private static final int WRITERS = 4;
  private static final int MAX_TRANSACTIONS = 1500;
  private static final Duration MAX_PER_RUN = Duration.ofSeconds(90);
  private static final Duration EVERYSEC_LOSS = Duration.ofSeconds(2);

  /** The age of the oldest write at the crash, so that many writes must be durable. */
  private static final Duration EVERYSEC_AGE = Duration.ofMillis(2500);

  /** The fault that crashes a server. */
  @FunctionalInterface
  interface Blow {
    void injectFault(TestServer server) throws Exception;
  }

  private final Path directory;
  private final String policy;
  private final boolean losesPower;
  private final Random random;
  private TestServer server;

  /**
   * @param directory the server's data directory
   * @param policy a value of {@code appendfsync}, or {@code disk} to confirm writes on disk
   * @param losesPower whether the fault also discards what the kernel has not synced
   * @param seed selects the crash times
   */
  Survival(Path directory, String policy, boolean losesPower, long seed) {
    this.directory = directory;
    this.policy = policy;
    this.losesPower = losesPower;
    this.random = new Random(seed);
  }

  /** Crashes and checks the server {@code runs} times. */
  void prove(int runs, Blow injector) {
    assertTimeoutPreemptively(MAX_PER_RUN.multipliedBy(runs), () -> injectFault(runs, injector));
  }

  private void injectFault(int runs, Blow injector) throws Exception {
    boolean confirms = policy.equals(DISK);
    String[] directives = {
      "--appendonly",
      "yes",
      "--appendfsync",
      confirms ? "everysec" : policy,
      "--confirm-writes",
      confirms ? DISK : "no",
      "--save",
      ""
    };
    server = TestServer.startIn(directory, directives);
    try {
      long survived = 0;
      for (int run = 0; run < runs; run++) {
        List<CountingWriter> writers = load();
        long struckAt = System.nanoTime();
        injector.injectFault(server);
        for (CountingWriter writer : writers) {
          writer.awaitEnd();
        }
        server = TestServer.startIn(directory, directives);
        // Replies that arrive during a kill count too.
        long promised =
            !losesPower
                ? System.nanoTime()
                : losesNothing() ? struckAt : struckAt - EVERYSEC_LOSS.toNanos();
        try (RespClient client = server.connect()) {
          long before = survived;
          survived = check(client, writers, promised);
          assertThat(survived).as("what survived once stays").isGreaterThanOrEqualTo(before);
        }
      }
    } finally {
      server.close();
    }
  }

  private boolean losesNothing() {
    return !losesPower || policy.equals("always") || policy.equals(DISK);
  }

  /** Starts the load. In half of the runs, an AOF rewrite may be in progress. */
  private List<CountingWriter> load() throws Exception {
    AtomicInteger count = new AtomicInteger();
    List<CountingWriter> writers = new ArrayList<>();
    for (int i = 0; i < WRITERS; i++) {
      writers.add(CountingWriter.start("w" + i, server.address(), count));
    }
    int rewriteAt = random.nextInt(MAX_TRANSACTIONS);
    int strikeAfter = 1 + random.nextInt(MAX_TRANSACTIONS / 4);
    long ageNanos = losesNothing() ? 0 : EVERYSEC_AGE.toNanos();
    assertThat(
            Await.until(
                WAIT_TIMEOUT,
                () -> count.get() >= rewriteAt && oldestAgeNanos(writers.getFirst()) >= ageNanos))
        .isTrue();
    int strikeAt = count.get() + strikeAfter;
    if (random.nextBoolean()) {
      try (RespClient client = server.connect()) {
        client.call("BGREWRITEAOF");
      }
    }
    assertThat(Await.until(WAIT_TIMEOUT, () -> count.get() >= strikeAt)).isTrue();
    return writers;
  }

  /** Age of a writer's first acknowledgement; -1 as long as it has none. */
  private static long oldestAgeNanos(CountingWriter writer) {
    List<Acknowledged> acknowledged = writer.acknowledged();
    return acknowledged.isEmpty() ? -1 : System.nanoTime() - acknowledged.getFirst().atNanos();
  }

  /** Checks the recovered data, and returns the number of surviving transactions over all runs. */
  private static long check(RespClient client, List<CountingWriter> writers, long promisedUntil)
      throws Exception {
    long survived = number(client, "all");
    long sum = 0;
    long promised = 0;
    for (CountingWriter writer : writers) {
      long own = number(client, "own:" + writer.name());
      sum += own;
      for (Acknowledged one : writer.acknowledged()) {
        assertThat(one.number() <= own)
            .as("place %d of %d: number %d of %d", one.place(), survived, one.number(), own)
            .isEqualTo(one.place() <= survived);
        if (one.atNanos() < promisedUntil) {
          assertThat(one.place()).as("was promised").isLessThanOrEqualTo(survived);
          promised++;
        }
        String key = CountingWriter.key(writer.name(), one.number());
        assertThat(client.call("EXISTS", key))
            .isEqualTo(new Reply.Number(one.number() <= own ? 1 : 0));
      }
      if (own > 0) {
        String last = client.call("GET", CountingWriter.key(writer.name(), own)).text();
        assertThat(last).startsWith(own + "p").hasSize(Long.toString(own).length() + 300);
      }
      String next = CountingWriter.key(writer.name(), own + 1);
      assertThat(client.call("EXISTS", next)).isEqualTo(new Reply.Number(0));
    }
    assertThat(sum).as("transactions are whole").isEqualTo(survived);
    assertThat(promised).as("promised transactions").isPositive();
    return survived;
  }

  private static long number(RespClient client, String key) throws Exception {
    return Long.parseLong("0" + client.call("GET", key).text());
  }
}
