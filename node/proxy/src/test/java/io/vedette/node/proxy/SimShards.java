package io.vedette.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Simulates the masters behind a {@link ProxyHarness} during slot migrations. They store strings
 * and lists, reject what real masters reject, and hide other shards' keys. All data is in one map,
 * because a new owner always has the keys when it gets their slots.
 */
final class SimShards {
  private static final Set<String> WRITES =
      Set.of("SET", "INCR", "DEL", "MSET", "RPUSH", "BLPOP", "LPOP");
  private static final String STALE = "-STALEPROXY An earlier command was refused.";
  private static final String SEALED = "READONLY This master is handing over.";

  /** Prefix bits of the segments that SCAN goes through. */
  private static final int DEPTH = 2;

  private final ProxyHarness proxy;
  private final Random random;
  private final Map<String, String> strings = new TreeMap<>();
  private final Map<String, Deque<String>> lists = new TreeMap<>();
  private final List<Master> masters = new ArrayList<>();
  private final Map<ProxyHarness.FakeLink, Connection> connections = new IdentityHashMap<>();
  private final Deque<Runnable> news = new ArrayDeque<>();
  private Topology topology;

  SimShards(ProxyHarness proxy, Random random, int shards) {
    this.proxy = proxy;
    this.random = random;
    this.topology = ProxyHarness.topology(shards, 1, 1);
    for (int i = 0; i < shards; i++) {
      masters.add(new Master(i, topology));
    }
    proxy.topology(topology);
  }

  private static final class Master {
    final int index;
    Topology known;
    boolean sealed;

    Master(int index, Topology known) {
      this.index = index;
      this.known = known;
    }

    Shard shard() {
      return known.shards().get(index);
    }

    boolean owns(String key) {
      return shard().slots().contains(slotOf(key));
    }
  }

  /** One of the proxy's connections. */
  private static final class Connection {
    final Deque<String> inbox = new ArrayDeque<>();
    final Map<Long, String> waiting = new LinkedHashMap<>();
    final List<String> pushes = new ArrayList<>();
    final Map<String, String> watched = new HashMap<>();
    long epoch;
    boolean broken;
    boolean dirty;
    long waitId = -1;
    List<String[]> queued;
  }

  static int slotOf(String key) {
    byte[] bytes = key.getBytes(StandardCharsets.ISO_8859_1);
    return KeyPlacement.DEFAULT.slotOf(bytes, 0, bytes.length);
  }

  // ---- what sentinels do

  boolean isQuiescent() {
    return news.isEmpty();
  }

  /** Starts to migrate some of the keys' slots, or to add or remove a shard. */
  void reshape(List<String> keys) {
    int shards = topology.shards().size();
    int choice = random.nextInt(6);
    long epoch = topology.version().epoch() + 1;
    if (shards == 1 || choice == 0 && shards < 5) {
      List<Shard> more = new ArrayList<>(topology.shards());
      more.add(ProxyHarness.shard(shards, SlotSet.NONE, epoch, 1));
      commit(of(more, epoch));
      return;
    }
    if (choice == 1 && shards > 2 && topology.shards().getLast().slots().isEmpty()) {
      List<Shard> fewer = topology.shards().subList(0, shards - 1);
      commit(of(fewer, epoch));
      return;
    }
    int from = random.nextInt(shards);
    int to = (from + 1 + random.nextInt(shards - 1)) % shards;
    SlotSet slots = SlotSet.NONE;
    for (String key : keys) {
      SlotSet one = SlotSet.of(List.of(new SlotRange(slotOf(key), slotOf(key))));
      if (masters.get(from).owns(key) && random.nextBoolean()) {
        slots = slots.with(one);
      }
    }
    if (random.nextInt(4) == 0) {
      slots = topology.shards().get(from).slots();
    }
    SlotSet moving = slots;
    masters.get(from).sealed = true;
    news.add(() -> commit(ProxyHarness.moved(topology, moving, from, to, epoch)));
  }

  private Topology of(List<Shard> all, long epoch) {
    return new Topology(new TopologyVersion(epoch, 1), all, List.of(), topology.handovers());
  }

  /** Commits a topology, which each process receives at a different time. */
  private void commit(Topology now) {
    topology = now;
    while (masters.size() < now.shards().size()) {
      masters.add(new Master(masters.size(), now));
    }
    List<Runnable> all = new ArrayList<>();
    all.add(() -> proxy.topology(now));
    for (Master master : List.copyOf(masters)) {
      if (master.index < now.shards().size()) {
        all.add(() -> learn(master, now));
      }
    }
    Collections.shuffle(all, random);
    news.addAll(all);
    if (masters.size() > now.shards().size()) {
      news.add(masters::removeLast);
    }
  }

  private static void learn(Master master, Topology now) {
    master.sealed &= now.shards().get(master.index).epoch() == master.shard().epoch();
    master.known = now;
  }

  // ---- time

  /** Serves one connection or delivers one pending update. */
  void step() {
    if (!news.isEmpty() && random.nextInt(6) == 0) {
      news.remove().run();
    }
    List<ProxyHarness.FakeLink> open = proxy.links.stream().filter(link -> !link.closed).toList();
    if (!open.isEmpty()) {
      serve(open.get(random.nextInt(open.size())));
    }
  }

  /** Delivers all pending updates and replies. */
  void settle() {
    for (int i = 0; i < 100; i++) {
      while (!news.isEmpty()) {
        news.remove().run();
      }
      proxy.links.stream().filter(link -> !link.closed).toList().forEach(this::serve);
      proxy.advance(5);
    }
  }

  private void serve(ProxyHarness.FakeLink link) {
    int index = link.upstream.shard().index();
    Connection connection = connections.computeIfAbsent(link, _ -> new Connection());
    if (index >= masters.size()) {
      serveRemovedShard(link, connection);
      return;
    }
    Master master = masters.get(index);
    if (!link.ready) {
      if (link.target.epoch() == master.shard().epoch() && !master.sealed) {
        connection.epoch = master.shard().epoch();
        connection.broken = false;
        link.accept();
      } else {
        link.closed = !link.isRepeatingHandshake;
        link.refuse();
      }
      return;
    }
    receive(link, connection);
    List<String> replies = new ArrayList<>();
    int maximum = 1 + random.nextInt(8);
    for (int i = 0; i < maximum && !connection.inbox.isEmpty(); i++) {
      replies.add(answer(master, connection, connection.inbox.remove().split(" ")));
    }
    replies.addAll(connection.pushes);
    connection.pushes.clear();
    serveWaiting(master, connection, replies);
    if (!replies.isEmpty()) {
      link.reply(replies.toArray(String[]::new));
    }
  }

  private static void receive(ProxyHarness.FakeLink link, Connection connection) {
    String text = link.received();
    if (!text.isEmpty()) {
      connection.inbox.addAll(List.of(text.split(", ")));
    }
  }

  /** A master that stopped with unanswered writes would have failed, which these tests omit. */
  private static void serveRemovedShard(ProxyHarness.FakeLink link, Connection connection) {
    if (link.ready) {
      receive(link, connection);
    }
    String[] refusals = connection.inbox.stream().map(_ -> STALE).toArray(String[]::new);
    connection.inbox.clear();
    if (refusals.length > 0) {
      link.reply(refusals);
    } else {
      link.closed = true;
      link.lose();
    }
  }

  private void serveWaiting(Master master, Connection connection, List<String> replies) {
    for (long id : List.copyOf(connection.waiting.keySet())) {
      String key = connection.waiting.get(id);
      if (!master.owns(key) && random.nextBoolean()) {
        connection.waiting.remove(id);
        replies.add(push(id, STALE));
      }
      if (!master.sealed && master.owns(key) && lists.containsKey(key)) {
        connection.waiting.remove(id);
        replies.add(push(id, pop(key)));
      }
    }
  }

  private static String push(long id, String reply) {
    return ">3|$4|wait|:" + id + "|" + reply;
  }

  // ---- commands

  private String answer(Master master, Connection connection, String[] words) {
    connection.broken |= connection.epoch != master.shard().epoch();
    if (connection.broken) {
      connection.queued = null;
      return STALE;
    }
    String name = words[0].toUpperCase(Locale.ROOT);
    if (name.equals("VEDETTE")) {
      return answerProxy(connection, words);
    }
    long waitId = connection.waitId;
    connection.waitId = -1;
    if (name.equals("MULTI")) {
      connection.queued = new ArrayList<>();
      return "+OK";
    }
    boolean writes = WRITES.contains(name);
    if (name.equals("EXEC")) {
      return exec(master, connection);
    }
    if (writes && master.sealed) {
      connection.broken = true;
      connection.queued = null;
      return "-" + SEALED;
    }
    if (connection.queued != null) {
      connection.queued.add(words);
      return "+QUEUED";
    }
    if (name.equals("WATCH")) {
      own(master, words[1]);
      connection.watched.put(words[1], String.valueOf(strings.get(words[1])));
      return "+OK";
    }
    if (name.equals("UNWATCH")) {
      connection.watched.clear();
      return "+OK";
    }
    if (name.equals("BLPOP") && !lists.containsKey(words[1])) {
      own(master, words[1]);
      connection.waiting.put(waitId, words[1]);
      return "+WAITING";
    }
    return execute(master, name, words);
  }

  private static String answerProxy(Connection connection, String[] words) {
    if (words[1].equals("BLOCK")) {
      connection.waitId = Long.parseLong(words[2]);
    } else if (words[1].equals("UNBLOCK")) {
      long id = Long.parseLong(words[2]);
      if (connection.waiting.remove(id) != null && words.length > 3) {
        connection.pushes.add(push(id, "-UNBLOCKED client unblocked via CLIENT UNBLOCK"));
      }
    }
    return "+OK";
  }

  private String exec(Master master, Connection connection) {
    List<String[]> queued = connection.queued;
    connection.queued = null;
    boolean changed =
        connection.watched.entrySet().stream()
            .anyMatch(e -> !e.getValue().equals(String.valueOf(strings.get(e.getKey()))));
    connection.watched.clear();
    if (master.sealed && queued.stream().anyMatch(words -> WRITES.contains(words[0]))) {
      connection.broken = true;
      return "-EXECABORT Transaction discarded because of: " + SEALED;
    }
    if (changed) {
      return "*-1";
    }
    StringBuilder replies = new StringBuilder("*" + queued.size());
    queued.forEach(words -> replies.append('|').append(execute(master, words[0], words)));
    return replies.toString();
  }

  private void own(Master master, String key) {
    assertThat(master.owns(key)).as("%s at shard %s", key, master.index).isTrue();
  }

  private String execute(Master master, String name, String[] words) {
    return switch (name) {
      case "PING" -> "+PONG";
      case "GET" -> {
        own(master, words[1]);
        yield bulk(strings.get(words[1]));
      }
      case "SET", "MSET" -> {
        for (int i = 1; i < words.length; i += 2) {
          own(master, words[i]);
          strings.put(words[i], words[i + 1]);
        }
        yield "+OK";
      }
      case "INCR" -> {
        own(master, words[1]);
        yield ":" + strings.merge(words[1], "1", (old, _) -> "" + (Long.parseLong(old) + 1));
      }
      case "MGET" -> {
        StringBuilder all = new StringBuilder("*" + (words.length - 1));
        for (int i = 1; i < words.length; i++) {
          own(master, words[i]);
          all.append('|').append(bulk(strings.get(words[i])));
        }
        yield all.toString();
      }
      case "DEL" -> {
        int count = 0;
        for (int i = 1; i < words.length; i++) {
          own(master, words[i]);
          count += strings.remove(words[i]) == null ? 0 : 1;
        }
        yield ":" + count;
      }
      case "RPUSH" -> {
        own(master, words[1]);
        lists.computeIfAbsent(words[1], _ -> new ArrayDeque<>()).add(words[2]);
        yield ":1";
      }
      case "BLPOP" -> {
        own(master, words[1]);
        yield pop(words[1]);
      }
      case "DBSIZE" -> ":" + keys(master).size();
      case "KEYS" -> array(keys(master));
      case "SCAN" -> scan(master, Long.parseLong(words[1]));
      default -> "-ERR not in the script: " + name;
    };
  }

  private String pop(String key) {
    Deque<String> list = lists.get(key);
    String element = list.remove();
    if (list.isEmpty()) {
      lists.remove(key);
    }
    return "*2|" + bulk(key) + "|" + bulk(element);
  }

  private Set<String> keys(Master master) {
    Set<String> keys = new TreeSet<>(strings.keySet());
    keys.removeIf(key -> !master.owns(key));
    return keys;
  }

  /** A segment holds the keys whose hashes begin with the same bits. */
  private String scan(Master master, long cursor) {
    int segment = (int) (cursor >>> 14 + 30 - DEPTH);
    assertThat(cursor == 0 || (cursor >>> 9 & 31) == DEPTH).as("cursor %s", cursor).isTrue();
    Set<String> found = keys(master);
    found.removeIf(key -> (key.hashCode() * 0x9e3779b9) >>> 32 - DEPTH != segment);
    long next =
        segment + 1 < 1 << DEPTH ? ((long) (segment + 1) << 30 - DEPTH + 5 | DEPTH) << 9 : 0;
    return "*2|" + bulk(Long.toString(next)) + "|" + array(found);
  }

  private static String array(Set<String> keys) {
    StringBuilder all = new StringBuilder("*" + keys.size());
    keys.forEach(key -> all.append('|').append(bulk(key)));
    return all.toString();
  }

  static String bulk(String value) {
    return value == null ? "$-1" : "$" + value.length() + "|" + value;
  }
}
