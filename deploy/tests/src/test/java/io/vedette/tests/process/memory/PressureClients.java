package io.vedette.tests.process.memory;

import static io.vedette.tests.process.memory.PressurePhase.size;
import static io.vedette.tests.process.memory.PressurePhase.value;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * The clients of {@link MemoryPressureIT} that use memory outside the keyspace. Each round uses new
 * connections and closes them without cleaning up. The progress of the writers paces the rounds.
 */
final class PressureClients {
  private static final int MB = 1 << 20;
  private static final int TRACKED_BATCHES = 200;
  private static final int CHANNELS = 2_000;
  private static final int PATTERNS = 100;
  private static final int BLOCKED_CLIENTS = 20;
  private static final int KEYS_PER_BLOCKED_CLIENT = 50;

  private final PressureRun run;
  private final PressureWriters writers;
  private final Random random;

  /** One round of a client. */
  @FunctionalInterface
  private interface Round {
    void run(PressureClients client) throws IOException;
  }

  private PressureClients(PressureRun run, PressureWriters writers, Random random) {
    this.run = run;
    this.writers = writers;
    this.random = random;
  }

  static void start(PressureRun run, PressureWriters writers, Random seeds) {
    for (var kind :
        List.<Map.Entry<String, Round>>of(
            Map.entry("tracking reader 0", PressureClients::readWithTracking),
            Map.entry("tracking reader 1", PressureClients::readWithTracking),
            Map.entry("subscriber", PressureClients::subscribe),
            Map.entry("watcher", PressureClients::watch),
            Map.entry("blocked clients", PressureClients::block),
            Map.entry("script client", PressureClients::runScripts),
            Map.entry("slow reader", PressureClients::readSlowly))) {
      PressureClients client = new PressureClients(run, writers, new Random(seeds.nextLong()));
      run.repeat(kind.getKey(), () -> kind.getValue().run(client));
    }
  }

  private boolean send(RespClient client, String... command) throws IOException {
    return run.send(client, List.of(List.of(command)));
  }

  /** Returns a command with many new names that share a hash tag. */
  private List<String> withNewNames(String name, int count) {
    String prefix = "{" + random.nextLong() + "}:";
    List<String> command = new ArrayList<>(List.of(name));
    for (int i = 0; i < count; i++) {
      command.add(prefix + i);
    }
    return command;
  }

  /** Reads everything that a subscribed connection has received. */
  private void drain(RespClient subscriber) throws IOException {
    Reply reply = subscriber.call("PING");
    while (run.check("a subscription", reply) && !reply.items().getFirst().is("pong")) {
      reply = subscriber.read();
    }
  }

  private void readWithTracking() throws IOException {
    try (RespClient reader = run.connect();
        RespClient invalidations = run.connect()) {
      String id = invalidations.require("CLIENT", "ID").text();
      if (!run.send(invalidations, List.of(List.of("SUBSCRIBE", "__redis__:invalidate")))) {
        return;
      }
      run.send(reader, List.of(List.of("CLIENT", "TRACKING", "ON", "REDIRECT", id)));
      for (int i = size(random, 10, TRACKED_BATCHES); i > 0; i--) {
        // Missing keys are tracked too, and no eviction invalidates them.
        run.send(
            reader, List.of(writers.someKeys(random).command("MGET"), withNewNames("MGET", 500)));
        drain(invalidations);
        writers.awaitWrites(MB / 4);
      }
    }
  }

  private void subscribe() throws IOException {
    try (RespClient subscriber = run.connect();
        RespClient publisher = run.connect()) {
      List<String> channels = withNewNames("SUBSCRIBE", CHANNELS);
      subscriber.send(channels.toArray(String[]::new));
      subscriber.send(withNewNames("PSUBSCRIBE", PATTERNS).toArray(String[]::new));
      drain(subscriber);
      for (int i = 1; i <= 8; i++) {
        send(publisher, "PUBLISH", channels.get(i), value(random, size(random, 1, MB)));
      }
      writers.awaitWrites(8 * MB);
      drain(subscriber);
    }
  }

  private void watch() throws IOException {
    try (RespClient client = run.connect()) {
      List<String> missing = withNewNames("WATCH", 2_000);
      run.send(client, List.of(missing, writers.someKeys(random).command("WATCH")));
      writers.awaitWrites(8 * MB);
      if (random.nextBoolean()) {
        List<String> set =
            List.of("SET", "watched:" + random.nextInt(8), value(random, size(random, 1, MB / 8)));
        run.send(
            client,
            List.of(List.of("MULTI"), set, List.of("INCR", "transactions"), List.of("EXEC")));
      }
    }
  }

  /** Blocks many clients. One gets an element, and the others disconnect. */
  private void block() throws IOException {
    List<RespClient> blocked = new ArrayList<>();
    try (RespClient producer = run.connect()) {
      String queue = null;
      for (int i = 0; i < BLOCKED_CLIENTS; i++) {
        List<String> pop = withNewNames("BLPOP", KEYS_PER_BLOCKED_CLIENT);
        queue = pop.getLast();
        pop.add("0");
        blocked.add(run.connect());
        blocked.getLast().send(pop.toArray(String[]::new));
        blocked.getLast().flush();
      }
      writers.awaitWrites(16 * MB);
      // An eviction or a flush can remove the element only if the client has not blocked yet.
      if (send(producer, "RPUSH", queue, value(random, size(random, 1, MB)))) {
        run.check("BLPOP", blocked.getLast().read());
      }
    } finally {
      for (RespClient client : blocked) {
        client.close();
      }
    }
  }

  /** Runs scripts that all differ, as an application does that formats values into the source. */
  private void runScripts() throws IOException {
    try (RespClient client = run.connect()) {
      for (int i = 0; i < 20; i++) {
        String script =
            String.format(
                Locale.ROOT,
                "return redis.call('SET', KEYS[1], string.rep('s', %d) .. '%d')",
                size(random, 1, MB / 8),
                random.nextLong());
        send(client, "EVAL", script, "1", "script:" + random.nextInt(8));
      }
      writers.awaitWrites(4 * MB);
    }
  }

  /** Requests several megabytes, and reads them late or not at all. */
  private void readSlowly() throws IOException {
    try (RespClient client = run.connect()) {
      int bytes = size(random, 10_000, MB);
      send(client, "SET", "slow", value(random, bytes));
      int replies = 8 * MB / bytes;
      for (int i = 0; i < replies; i++) {
        client.send("GET", "slow");
      }
      client.flush();
      writers.awaitWrites(32 * MB);
      for (int i = random.nextBoolean() ? replies : 0; i > 0; i--) {
        run.check("GET", client.read());
      }
    }
  }
}
