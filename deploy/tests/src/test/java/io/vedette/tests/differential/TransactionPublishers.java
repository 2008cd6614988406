package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Publishes increasing numbers from transactions and scripts through all proxies, and checks their
 * order at a subscriber.
 */
final class TransactionPublishers {
  static final String PATTERN = "numbers:*";

  private static final String PREFIX = "numbers:";

  /** One key on each of three shards. */
  private static final List<String> KEYS = List.of("a", "b", "c");

  private static final String COUNT =
      "EVAL local~n=redis.call('incr',KEYS[1]);redis.call('publish',ARGV[1],n);return~n ";
  private static final int PERIOD_MS = 40;
  private static final String POOL = PREFIX + "pool";

  /** After this time, a proxy answers a transaction even if its message is not published. */
  private static final int MAX_HOLD_MS = 250;

  private record Message(String channel, long number) {}

  private record Call(
      Client client, Message message, boolean mayBeForwarded, long sentAtMs, long answeredAtMs) {}

  private final Scheduler scheduler;
  private final Map<String, List<Long>> acknowledged = new TreeMap<>();
  private final Map<String, List<Long>> received = new TreeMap<>();
  private final List<Client> clients = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final Map<Message, Long> receivedAtMs = new HashMap<>();
  private boolean isRunning = true;
  private long turn;

  TransactionPublishers(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  void start(SimApplication application) {
    List<Client> counters = connect(application);
    List<Client> pool = connect(application);
    application.clients.every(
        PERIOD_MS,
        () -> {
          if (isRunning) {
            String key = scheduler.pick(KEYS);
            counters.stream().filter(Client::isIdle).forEach(client -> count(client, key));
            if (pool.stream().allMatch(Client::isIdle)) {
              takeTurn(scheduler.pick(pool), key);
            }
          }
        });
  }

  private List<Client> connect(SimApplication application) {
    List<Client> added =
        application.cluster.proxies().stream()
            .map(proxy ->
                new Client(proxy, new SimByteConnection(application.clients, proxy.address())))
            .toList();
    clients.addAll(added);
    return added;
  }

  /** Concurrent clients share a counter, so its messages must arrive in commit order. */
  private void count(Client client, String key) {
    boolean hasSecondKey = scheduler.random().nextInt(4) == 0;
    String script =
        hasSecondKey
            ? COUNT.replace("KEYS[1]", "KEYS[2]") + "2 " + scheduler.pick(KEYS)
            : COUNT + "1";
    client.send(PREFIX + key, 0, script + " " + key + " " + PREFIX + key);
  }

  /** Each message is sent after the previous reply, as by one thread with a connection pool. */
  private void takeTurn(Client client, String key) {
    String publish = "PUBLISH " + POOL + " " + ++turn;
    String turns = "{" + key + "}turns";
    switch (scheduler.random().nextInt(3)) {
      case 0 -> client.send(POOL, turn, publish);
      case 1 -> client.send(POOL, turn, "MULTI", "INCR " + turns, publish, "EXEC");
      default ->
          client.send(POOL, turn, "WATCH " + turns, "MULTI", "INCR " + turns, publish, "EXEC");
    }
  }

  void stop() {
    isRunning = false;
  }

  void onMessage(String channel, String payload) {
    received.computeIfAbsent(channel, _ -> new ArrayList<>()).add(Long.parseLong(payload));
    receivedAtMs.put(new Message(channel, Long.parseLong(payload)), scheduler.nowMs());
  }

  void check() {
    assertThat(clients).as("clients that have all their replies").allMatch(Client::isIdle);
    assertThat(acknowledged).isNotEmpty();
    acknowledged.forEach((channel, wanted) -> {
      List<Long> got = received.getOrDefault(channel, List.of());
      assertThat(wanted.stream().filter(it -> !got.contains(it)))
          .as("missing on " + channel)
          .isEmpty();
      // A command that was answered with an error may have published its message.
      assertThat(got.stream().filter(wanted::contains)).as(channel).doesNotHaveDuplicates();
      if (!channel.equals(POOL)) {
        assertInOrder(channel, _ -> true);
      }
    });
    assertThat(calls.stream().filter(call -> isOvertaken(call) && !mayBeOverdue(call)))
        .as("overtaken on " + POOL)
        .isEmpty();
    clients.forEach(client -> assertInOrder(POOL, call -> call.client == client));
  }

  private void assertInOrder(String channel, Predicate<Call> isSelected) {
    Set<Long> numbers =
        calls.stream()
            .filter(call -> call.message.channel.equals(channel) && isSelected.test(call))
            .map(call -> call.message.number)
            .collect(Collectors.toSet());
    assertThat(received.get(channel).stream().filter(numbers::contains)).as(channel).isSorted();
  }

  private boolean isOvertaken(Call call) {
    return call.message.channel.equals(POOL)
        && received.get(POOL).stream()
            .takeWhile(number -> number != call.message.number)
            .anyMatch(number -> number > call.message.number);
  }

  /**
   * Whether a forwarded message of the same proxy was late during a call, so that the call's reply
   * may have preceded its own forwarded message.
   */
  private boolean mayBeOverdue(Call call) {
    return call.mayBeForwarded
        && calls.stream()
            .filter(other -> other.mayBeForwarded && other.client.proxy == call.client.proxy)
            .anyMatch(other -> {
              long dueMs = other.sentAtMs + MAX_HOLD_MS;
              long endMs =
                  Math.max(
                      other.answeredAtMs, receivedAtMs.getOrDefault(other.message, Long.MAX_VALUE));
              return dueMs <= Math.min(endMs, call.answeredAtMs) && call.sentAtMs <= endMs;
            });
  }

  private final class Client {
    private final SimProxy proxy;
    private final SimByteConnection connection;
    private int missingReplies;

    Client(SimProxy proxy, SimByteConnection connection) {
      this.proxy = proxy;
      this.connection = connection;
    }

    boolean isIdle() {
      return missingReplies == 0;
    }

    /**
     * @param number the message; 0 if the last reply has it
     */
    void send(String channel, long number, String... commands) {
      missingReplies = commands.length;
      boolean mayBeForwarded = !commands[0].startsWith("PUBLISH");
      long sentAtMs = scheduler.nowMs();
      connection.setListener(reply -> {
        if (--missingReplies == 0 && !reply.isError() && !reply.isNull()) {
          long sent = number == 0 ? Long.parseLong(reply.text()) : number;
          acknowledged.computeIfAbsent(channel, _ -> new ArrayList<>()).add(sent);
          calls.add(
              new Call(
                  this, new Message(channel, sent), mayBeForwarded, sentAtMs, scheduler.nowMs()));
        }
      });
      List.of(commands).forEach(connection::send);
    }
  }
}
