package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.client.TransactionHistory.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Transfers money across shards with transactions and scripts while a master and the proxy are
 * killed. The total must never change. Other clients write registers, some through undeclared
 * script keys, and their {@linkplain TransactionHistory history} must be strictly serializable.
 */
@BorrowsCluster(ClusterKind.EMBEDDED_THREE_ZONES)
class TransfersIT {
  private static final int ACCOUNTS = 12;
  private static final int EACH = 1_000;
  private static final int CLIENTS = 6;
  private static final String SCRIPT =
      "redis.call('decrby',KEYS[1],ARGV[1]) return redis.call('incrby',KEYS[2],ARGV[1])";

  private static final Duration THINK_TIME = Duration.ofMillis(100);
  private static final int REGISTERS = 8;
  private static final int WRITERS = 4;

  /** Reads registers, and writes those for which a value is given. */
  private static final String EXCHANGE =
      "local seen = {} for i = 1, #ARGV, 2 do local key = 'register:' .. ARGV[i]"
          + " seen[#seen + 1] = (ARGV[i + 1] == '' and redis.call('get', key)"
          + " or ARGV[i + 1] ~= '' and redis.call('set', key, ARGV[i + 1], 'get')) or '' end"
          + " return seen";

  /** Errors that guarantee that nothing was executed. */
  private static final Pattern PASSING =
      Pattern.compile("(MASTERDOWN|TRYAGAIN|LOADING|READONLY|NOREPLICAS|EXECABORT) .*");

  private static TestDeployment cluster;
  private static final String[] READ = new String[ACCOUNTS + 1];

  private volatile boolean isOver;
  private volatile boolean isNodeStarting;
  private final AtomicInteger transfers = new AtomicInteger();
  private final AtomicInteger sums = new AtomicInteger();
  private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
  private final TransactionHistory history = new TransactionHistory();

  @BeforeAll
  static void start(TestDeployment borrowed) throws IOException {
    cluster = borrowed;
    READ[0] = "MGET";
    try (RespClient client = cluster.connect()) {
      for (int i = 0; i < ACCOUNTS; i++) {
        READ[i + 1] = "account:" + i;
        client.call("SET", READ[i + 1], Integer.toString(EACH));
      }
    }
  }

  private void client(int seed) {
    Random random = new Random(seed);
    while (!isOver) {
      try (RespClient client = RespClient.connect(cluster.proxy(), TIMEOUT_MS)) {
        while (!isOver) {
          yieldToStartingNode();
          if (random.nextInt(3) == 0) {
            look(client);
          } else {
            transfer(client, random);
          }
        }
      } catch (IOException e) {
        // A new connection shows whether anything was lost.
        awaitProxy();
      }
    }
  }

  /** Faults happen under full load, but that load would only prolong the start of a JVM. */
  private void yieldToStartingNode() {
    if (isNodeStarting) {
      LockSupport.parkNanos(THINK_TIME.toNanos());
    }
  }

  /** Reconnecting in a tight loop would take the CPU from the proxy that is restarting. */
  private void awaitProxy() {
    Await.until(WAIT_TIMEOUT, () -> isOver || Await.answersPing(cluster.proxy()));
  }

  private void transfer(RespClient client, Random random) throws IOException {
    String from = READ[1 + random.nextInt(ACCOUNTS)];
    String to = READ[1 + random.nextInt(ACCOUNTS)];
    String amount = Integer.toString(1 + random.nextInt(50));
    Reply done;
    if (random.nextBoolean()) {
      done = client.call("EVAL", SCRIPT, "2", from, to, amount);
    } else {
      client.call("MULTI");
      client.call("DECRBY", from, amount);
      client.call("INCRBY", to, amount);
      done = client.call("EXEC");
    }
    if (!(done instanceof Reply.Failure)) {
      transfers.incrementAndGet();
    }
  }

  private void look(RespClient client) throws IOException {
    client.call("MULTI");
    client.call(READ);
    Reply all = client.call("EXEC");
    if (!(all instanceof Reply.Failure)) {
      int sum =
          all.items().getFirst().items().stream().mapToInt(r -> Integer.parseInt(r.text())).sum();
      sums.incrementAndGet();
      if (sum != ACCOUNTS * EACH) {
        wrong.add(all.toString());
      }
    }
  }

  private void writer(int number) {
    Random random = new Random(100 + number);
    int count = 0;
    while (!isOver) {
      try (RespClient client = RespClient.connect(cluster.proxy(), TIMEOUT_MS)) {
        while (!isOver) {
          yieldToStartingNode();
          Map<String, String> values = new TreeMap<>();
          String value = number + "-" + count++;
          for (int i = 0; i < 3; i++) {
            values.put(
                Integer.toString(random.nextInt(REGISTERS)), random.nextInt(3) == 0 ? "" : value);
          }
          exchange(client, values, random.nextBoolean());
        }
      } catch (IOException e) {
        // The history already records the unanswered transaction.
        awaitProxy();
      }
    }
  }

  /**
   * Reads registers and writes some of them at once.
   *
   * @param values to be written; empty: only read
   */
  private void exchange(RespClient client, Map<String, String> values, boolean byScript)
      throws IOException {
    Map<String, String> written = new TreeMap<>(values);
    written.values().removeIf(String::isEmpty);
    long callNanos = System.nanoTime();
    Reply reply;
    try {
      reply = byScript ? call(client, values) : transact(client, values);
    } catch (IOException e) {
      history.add(new Transaction(callNanos, TransactionHistory.NEVER, Map.of(), written));
      throw e;
    }
    long answerNanos = System.nanoTime();
    Map<String, String> seen = new TreeMap<>();
    if (reply instanceof Reply.Failure failure) {
      if (failure.message().startsWith("UNKNOWN")) {
        answerNanos = TransactionHistory.NEVER;
      } else if (PASSING.matcher(failure.message()).matches()) {
        return;
      } else {
        wrong.add(failure.message());
      }
    } else {
      int next = 0;
      for (String register : values.keySet()) {
        Reply before = reply.items().get(next++);
        seen.put(register, before instanceof Reply.Nil ? "" : before.text());
      }
    }
    history.add(new Transaction(callNanos, answerNanos, seen, written));
  }

  private static Reply call(RespClient client, Map<String, String> values) throws IOException {
    List<String> words = new ArrayList<>(List.of("EVAL", EXCHANGE, "0"));
    values.forEach((register, value) -> words.addAll(List.of(register, value)));
    return client.call(words.toArray(String[]::new));
  }

  private static Reply transact(RespClient client, Map<String, String> values) throws IOException {
    client.call("MULTI");
    for (Map.Entry<String, String> each : values.entrySet()) {
      String key = "register:" + each.getKey();
      if (each.getValue().isEmpty()) {
        client.call("GET", key);
      } else {
        client.call("SET", key, each.getValue(), "GET");
      }
    }
    return client.call("EXEC");
  }

  private void awaitMore() {
    int before = transfers.get();
    int seen = sums.get();
    int exchanges = history.size();
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() ->
            transfers.get() > before + 200
                && sums.get() > seen + 50
                && history.size() > exchanges + 100);
  }

  @Test
  void transfersAreAtomic() throws Exception {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      int seed = i;
      threads.add(Thread.ofPlatform().name("client-" + i).start(() -> client(seed)));
    }
    for (int i = 0; i < WRITERS; i++) {
      int number = i;
      threads.add(Thread.ofPlatform().name("writer-" + i).start(() -> writer(number)));
    }
    awaitMore();
    // The middle shard is locked first in some transactions and last in others.
    // ClusterSimTest crashes the masters of all shards.
    Running killed = cluster.nodeOfMaster(1);
    cluster.kill(killed);
    awaitMore();
    isNodeStarting = true;
    cluster.restart(killed);
    await().atMost(WAIT_TIMEOUT).until(() -> Await.answersPing(killed.member().address()));
    isNodeStarting = false;
    cluster.awaitReady();
    Running proxy = cluster.state().members(ProcessRole.PROXY).getFirst();
    cluster.kill(proxy);
    cluster.restart(proxy);
    awaitMore();
    awaitMore();
    isOver = true;
    for (Thread thread : threads) {
      thread.join(TIMEOUT_MS);
    }
    try (RespClient client = cluster.connect()) {
      look(client);
      Map<String, String> all = new TreeMap<>();
      for (int i = 0; i < REGISTERS; i++) {
        all.put(Integer.toString(i), "");
      }
      exchange(client, all, false);
    }
    assertThat(history.contradiction()).isEmpty();
    assertThat(wrong).isEmpty();
    System.out.printf(
        Locale.ROOT,
        "transfers: %s, sums seen: %s, exchanges: %s%n",
        transfers,
        sums,
        history.size());
  }
}
