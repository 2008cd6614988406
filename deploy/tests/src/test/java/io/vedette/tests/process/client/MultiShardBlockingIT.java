package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.slot.Slots;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests blocking commands that wait on queues in three shards at once through the proxy. */
@BorrowsCluster(ClusterKind.EMBEDDED_THREE_ZONES)
class MultiShardBlockingIT {
  private static final int SHARDS = 3;
  private static final int WORKERS = 8;
  private static final int JOBS_A_PHASE = 200;
  private static final List<String> QUEUES = List.of("high", "normal", "low", "mail", "night");
  private static final String END = "end";

  private static TestDeployment cluster;

  @BeforeAll
  static void start(TestDeployment borrowed) throws IOException {
    cluster = borrowed;
    cluster.configure("confirm-writes", "majority");
  }

  private static String[] pop(String timeout) {
    List<String> words = new ArrayList<>(List.of("BRPOP"));
    words.addAll(QUEUES);
    words.add(timeout);
    return words.toArray(String[]::new);
  }

  private static long jobsLeft(RespClient client) throws IOException {
    long left = 0;
    for (String queue : QUEUES) {
      left += ((Reply.Number) client.require("LLEN", queue)).value();
    }
    return left;
  }

  /** Takes jobs one at a time until it receives {@link #END}. */
  private static final class Worker {
    private final List<String> done = Collections.synchronizedList(new ArrayList<>());
    private final List<String> errors = Collections.synchronizedList(new ArrayList<>());
    private final Thread thread = new Thread(this::run, "worker");

    private void run() {
      try (RespClient client = cluster.connect()) {
        client.setReadTimeoutMs((int) WAIT_TIMEOUT.toMillis());
        while (true) {
          Reply reply = client.call(pop("0"));
          if (reply.items().size() != 2) {
            errors.add(reply.text());
          } else if (reply.items().getLast().is(END)) {
            return;
          } else {
            done.add(reply.items().getLast().text());
          }
        }
      } catch (IOException e) {
        errors.add(e.toString());
      }
    }
  }

  /** Produces jobs and records those that the database has confirmed. */
  private static final class Boss {
    private final List<String> confirmed = new ArrayList<>();
    private int given;

    void give(RespClient client) throws IOException {
      for (int i = 0; i < JOBS_A_PHASE; i++) {
        String job = "job-" + given++;
        if (client.call("LPUSH", QUEUES.get(given % QUEUES.size()), job) instanceof Reply.Number) {
          confirmed.add(job);
        }
      }
    }
  }

  @Test
  void noJobIsPoppedTwiceOrSilentlyLostWhenMastersChange() throws Exception {
    assertThat(QUEUES.stream().map(MultiShardBlockingIT::shardOf).distinct()).hasSize(SHARDS);
    List<Worker> workers = new ArrayList<>();
    for (int i = 0; i < WORKERS; i++) {
      workers.add(new Worker());
    }
    workers.forEach(worker -> worker.thread.start());
    Boss boss = new Boss();
    int errors;
    try (RespClient client = cluster.connect()) {
      boss.give(client);
      Running restarted = cluster.nodeOfMaster(0);
      Thread restart =
          new Thread(() -> cluster.restart(List.of(restarted.member().name())), "restart");
      restart.start();
      while (restart.isAlive()) {
        boss.give(client);
      }
      cluster.awaitReady();

      Running node = cluster.nodeOfMaster(1);
      cluster.kill(node);
      boss.give(client);
      cluster.restart(node);
      boss.give(client);
      cluster.awaitReady();
      await().atMost(WAIT_TIMEOUT).until(() -> jobsLeft(client) == 0);
      for (int i = 0; i < WORKERS; i++) {
        client.require("LPUSH", QUEUES.get(i % QUEUES.size()), END);
      }
      for (Worker worker : workers) {
        worker.thread.join(WAIT_TIMEOUT.toMillis());
        assertThat(worker.thread.isAlive()).isFalse();
      }
      errors = workers.stream().mapToInt(worker -> worker.errors.size()).sum();
    }
    List<String> done = workers.stream().flatMap(worker -> worker.done.stream()).toList();
    assertThat(done).doesNotHaveDuplicates();
    Set<String> missing = new HashSet<>(boss.confirmed);
    done.forEach(missing::remove);
    System.out.printf(
        Locale.ROOT,
        "%d jobs given, %d confirmed, %d done, %d pops of unknown fate%n",
        boss.given,
        boss.confirmed.size(),
        done.size(),
        errors);
    // Blocked clients stay blocked. Only a pop in flight may be lost, and it returns UNKNOWN.
    assertThat(workers)
        .flatExtracting(worker -> worker.errors)
        .allMatch(error -> error.startsWith("UNKNOWN"));
    assertThat(missing).hasSizeLessThanOrEqualTo(errors);
  }

  /** The clients half-close their connections, before and while they are blocked. */
  @Test
  void aHalfClosedClientGetsAvailableDataAndIsRemoved() throws IOException {
    String wait = String.join(" ", pop("0")) + "\r\n";
    try (RespClient client = cluster.connect()) {
      client.require("LPUSH", "night", "job");
      try (Socket leaving = new Socket(cluster.proxy().host(), cluster.proxy().port())) {
        leaving.setSoTimeout(TIMEOUT_MS);
        leaving.getOutputStream().write(wait.getBytes(StandardCharsets.US_ASCII));
        leaving.shutdownOutput();
        assertThat(leaving.getInputStream().readAllBytes())
            .asString()
            .isEqualTo("*2\r\n$5\r\nnight\r\n$3\r\njob\r\n");
      }
      try (Socket leaving = new Socket(cluster.proxy().host(), cluster.proxy().port())) {
        leaving.setSoTimeout(TIMEOUT_MS);
        leaving.getOutputStream().write(wait.getBytes(StandardCharsets.US_ASCII));
        await()
            .atMost(WAIT_TIMEOUT)
            .until(() -> client.require("CLIENT", "LIST").text().contains(" flags=b "));
        leaving.shutdownOutput();
        assertThat(leaving.getInputStream().readAllBytes()).isEmpty();
      }
      for (String queue : QUEUES) {
        client.require("LPUSH", queue, "job");
      }
      assertThat(jobsLeft(client)).isEqualTo(QUEUES.size());
      for (String queue : QUEUES) {
        client.require("DEL", queue);
      }
    }
  }

  private static int shardOf(String queue) {
    byte[] name = queue.getBytes(StandardCharsets.US_ASCII);
    return KeyPlacement.DEFAULT.slotOf(name, 0, name.length) * SHARDS / Slots.COUNT;
  }
}
