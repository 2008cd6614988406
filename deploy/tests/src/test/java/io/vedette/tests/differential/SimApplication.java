package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A simulated database with the clients of an application: a writer, a subscriber, two workers and
 * a cache.
 */
final class SimApplication {
  private static final long TIMEOUT_MS = 120_000;
  private static final List<Integer> DATABASES = List.of(0, 1, 2, 3, 5, 6);
  private static final int CACHED_KEYS = 7;
  private static final String READ_GROUP =
      "XREADGROUP GROUP g c BLOCK 50 STREAMS feed:a feed:b > >";
  private static final String POP = "BLPOP queue:a queue:b queue:c 0";

  final SimCluster cluster;
  final SimClients clients;
  SimByteConnection writer;

  private final List<SimByteConnection> listeners = new ArrayList<>();

  /** The messages by channel, and the jobs by list or stream. */
  private final Map<String, List<String>> received = new TreeMap<>();

  private final Map<String, RespReply> cache = new TreeMap<>();
  private final Queue<String> cacheMisses = new ArrayDeque<>();
  private SimByteConnection cacheReader;

  SimApplication(Scheduler scheduler, int shards, String directives) {
    this(scheduler, shards, directives, _ -> {});
  }

  SimApplication(Scheduler scheduler, int shards, String directives, Consumer<SimProxy> setup) {
    SimNetwork network = new SimNetwork(scheduler, scheduler.pick(List.of(200, 1_000)));
    String common = " save  lost-writes-max-bytes 0 protected-mode no notify-keyspace-events KAn";
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(3, shards, List.of((directives + common).split(" ")), 500));
    clients = new SimClients(network);
    clients.start();
    cluster.proxies().forEach(setup);
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    // A master counts its replicas at its next tick.
    scheduler.runFor(200);
  }

  void connectToMaster() {
    Endpoint master = cluster.topology().shards().getFirst().masterCopy().endpoint();
    connect(master, master);
  }

  void connectWriterToProxy() {
    writer = new SimByteConnection(clients, cluster.proxies().getFirst().address());
  }

  void connectToProxies() {
    connect(cluster.proxies().getFirst().address(), cluster.proxies().getLast().address());
  }

  private void connect(Endpoint forWriter, Endpoint forOthers) {
    writer = new SimByteConnection(clients, forWriter);
    listen(forOthers, "SUBSCRIBE news", "SSUBSCRIBE orders", "PSUBSCRIBE __keyspace@*")
        .setListener(this::record);
    SimByteConnection worker = listen(forOthers);
    worker.setListener(job -> {
      record(job);
      worker.send(POP);
    });
    worker.send(POP);
    SimByteConnection consumer =
        listen(forOthers, "XGROUP CREATE feed:a g 0 MKSTREAM", "XGROUP CREATE feed:b g 0 MKSTREAM");
    consumer.setListener(streams -> {
      recordEntries(streams);
      consumer.send(READ_GROUP);
    });
    consumer.send(READ_GROUP);
    cacheReader = listen(forOthers, "HELLO 3", "CLIENT TRACKING ON");
    cacheReader.setListener(this::updateCache);
  }

  private SimByteConnection listen(Endpoint server, String... setup) {
    SimByteConnection connection = new SimByteConnection(clients, server);
    Stream.of(setup).forEach(connection::call);
    listeners.add(connection);
    return connection;
  }

  private void record(RespReply message) {
    List<RespReply> parts = message.isAggregate() ? message.items() : List.of(message, message);
    received
        .computeIfAbsent(parts.get(parts.size() - 2).text(), _ -> new ArrayList<>())
        .add(parts.getLast().text());
  }

  private void recordEntries(RespReply streams) {
    assertThat(streams.isError()).as("XREADGROUP: %s", streams).isFalse();
    for (RespReply stream : streams.isNull() ? List.<RespReply>of() : streams.items()) {
      List<String> ids =
          received.computeIfAbsent(stream.items().getFirst().text(), _ -> new ArrayList<>());
      stream.items().getLast().items().forEach(entry -> ids.add(entry.items().getFirst().text()));
    }
  }

  /** Reads the keys that the cache lacks. */
  void fillCache() {
    for (int i = 0; i < CACHED_KEYS; i++) {
      String key = "cached:" + i;
      if (!cache.containsKey(key) && !cacheMisses.contains(key)) {
        cacheMisses.add(key);
        cacheReader.send("GET " + key);
      }
    }
  }

  private void updateCache(RespReply reply) {
    if (reply.isError()) {
      // A read under confirm-reads times out in a long replica stall.
      cacheMisses.remove();
    } else if (reply.type() != '>') {
      cache.put(cacheMisses.remove(), reply);
    } else if (reply.items().getLast().isNull()) {
      cache.clear();
    } else {
      reply.items().getLast().items().forEach(key -> cache.remove(key.text()));
    }
  }

  /** Checks that no client has lost its connection and that no cached value is stale. */
  void checkClients() {
    assertThat(listeners).as("connections").noneMatch(SimByteConnection::isClosed);
    Map.copyOf(cache)
        .forEach((key, value) ->
            assertThat(value.text()).as(key).isEqualTo(writer.call("GET " + key).text()));
  }

  /**
   * Returns what has arrived, except the bystanders' events and those that depend on how fast the
   * worker is.
   */
  Map<String, List<String>> received() {
    received
        .keySet()
        .removeIf(
            channel -> channel.contains("__:queue:") || channel.contains(Bystanders.KEY_PREFIX));
    return received;
  }

  /** Returns each key's type, whether it expires, and its content. */
  Map<String, List<String>> data() {
    Map<String, List<String>> data = new TreeMap<>();
    for (int database : DATABASES) {
      writer.call("SELECT " + database);
      for (RespReply key : writer.call("KEYS *").items()) {
        data.put(database + " " + key.text(), describe(key));
      }
    }
    return data;
  }

  private List<String> describe(RespReply key) {
    String type = ask("TYPE", key, "").text();
    RespReply value =
        switch (type) {
          case "list" -> ask("LRANGE", key, "0 -1");
          case "set" -> ask("SMEMBERS", key, "");
          case "hash" -> ask("HGETALL", key, "");
          case "zset" -> ask("ZRANGE", key, "0 -1 WITHSCORES");
          case "stream" -> ask("XRANGE", key, "- +");
          default -> ask("GET", key, "");
        };
    boolean isUnordered = type.equals("set") || type.equals("hash");
    Object content =
        isUnordered ? value.items().stream().map(RespReply::toString).sorted().toList() : value;
    boolean expires = !ask("PTTL", key, "").text().equals("-1");
    return List.of(type, Boolean.toString(expires), content.toString());
  }

  private RespReply ask(String command, RespReply key, String arguments) {
    List<byte[]> words =
        new ArrayList<>(List.of(SimByteConnection.command(command + " " + arguments)));
    words.add(1, Draw.bytes(key.text()));
    return writer.call(words.toArray(byte[][]::new));
  }
}
