package io.vedette.sentinel.redis.core;

import io.vedette.client.ReplyDecoder;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.logging.LogLevel;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;

/**
 * A single-threaded simulation of real sentinel cores and model Redis servers, with message delay
 * and loss.
 */
final class RedisSimulation {
  static final String MASTER = "mymaster";
  private static final int SERVER_PORT = 6000;
  private static final int SENTINEL_PORT = 26000;
  private static final int TICK_MS = 40;
  private static final int RECONNECT_MS = 1_000;

  /**
   * The duration of a full resync. It is longer than a sentinel needs to reconnect; see the
   * remaining risks in ADR 34.
   */
  private static final int FULL_RESYNC_MS = 150;

  private static final String NO_ID = "0".repeat(40);

  private record Event(long atMs, long order, Runnable task) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(atMs, other.atMs);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  /** What a server finds on its disk when it restarts. */
  enum Disk {
    EMPTY,
    OLD_SNAPSHOT,
    CURRENT_SNAPSHOT,
    /** All keys, but no replication ID or offset. */
    AOF
  }

  /** A Redis server: its role, its replication state and the size of its dataset. */
  final class Node {
    final int port;
    String runId = newId();
    boolean isAlive = true;
    Endpoint leader;
    String replicationId = newId();
    String previousId = NO_ID;
    long secondOffset = -1;
    long offset;

    /** Every write adds a key, so a server with fewer keys has lost writes. */
    long keys;

    int priority = 100;
    boolean hasAof;

    /** False for a replica whose {@code masterauth} is wrong. */
    boolean canSync = true;

    /** False if the sentinels' ACL user may not run CLIENT PAUSE. */
    boolean allowsPause = true;

    long pausedUntilMs;
    long writesPausedUntilMs;

    /** Whether this replica is connected but applies no writes. */
    boolean isStuck;

    long loadingUntilMs;
    private long startedMs = nowMs;
    private long unlinkedMs;
    private boolean isLinked;
    private boolean wasLinked;

    /** Identifies the running full resync; null if there is none. */
    private Object resync;

    final List<Conversation> subscribers = new ArrayList<>();

    Node(int port, Endpoint leader) {
      this.port = port;
      this.leader = leader;
      after(random.nextInt(RECONNECT_MS), this::cron);
    }

    private void cron() {
      connectToMaster();
      after(RECONNECT_MS, this::cron);
    }

    private void connectToMaster() {
      Node master = leader == null ? null : nodes.get(leader.port());
      if (!isAlive || !canSync || isLinked || resync != null || master == null) {
        return;
      }
      boolean isBusy = nowMs < Math.max(master.pausedUntilMs, master.loadingUntilMs);
      if (!master.isAlive || master.leader != null || isBusy) {
        return;
      }
      if (replicationId.equals(master.replicationId)
          || replicationId.equals(master.previousId) && offset < master.secondOffset) {
        previousId = master.previousId;
        secondOffset = master.secondOffset;
        copy(master);
        return;
      }
      Object attempt = new Object();
      resync = attempt;
      after(
          FULL_RESYNC_MS,
          () -> {
            if (resync == attempt) {
              previousId = NO_ID;
              secondOffset = -1;
              copy(master);
            }
          });
    }

    private void copy(Node master) {
      replicationId = master.replicationId;
      offset = master.offset;
      keys = master.keys;
      resync = null;
      isLinked = true;
      wasLinked = true;
    }

    void unlink() {
      if (isLinked) {
        unlinkedMs = nowMs;
      }
      isLinked = false;
      resync = null;
    }

    private List<Node> replicas() {
      return nodes.values().stream()
          .filter(node -> node.isAlive && node.leader != null && node.leader.port() == port)
          .toList();
    }

    void write(int count) {
      keys += count;
      offset += count;
      replicas().stream()
          .filter(node -> node.isLinked && !node.isStuck)
          .forEach(node -> node.copy(this));
    }

    void delete(int count) {
      keys -= count;
      offset += count;
      write(0);
    }

    private void startNewHistory() {
      previousId = replicationId;
      secondOffset = offset + 1;
      replicationId = newId();
    }

    private void restart(Disk disk) {
      isAlive = true;
      runId = newId();
      startedMs = nowMs;
      wasLinked = false;
      pausedUntilMs = 0;
      hasAof |= disk == Disk.AOF;
      previousId = NO_ID;
      secondOffset = -1;
      long lost = disk == Disk.EMPTY ? keys : disk == Disk.OLD_SNAPSHOT ? keys / 10 : 0;
      keys -= lost;
      offset -= lost;
      if (disk == Disk.EMPTY || disk == Disk.AOF) {
        replicationId = newId();
        offset = 0;
      } else if (leader == null) {
        startNewHistory();
      }
      connectToMaster();
    }

    private void replicaOf(Endpoint next) {
      if (next == null && leader != null) {
        promotions.add(port);
        startNewHistory();
        wasLinked = false;
      }
      if (!Objects.equals(next, leader)) {
        leader = next;
        unlink();
        replicas().forEach(Node::unlink);
        connectToMaster();
      }
    }

    String answer(List<String> words) {
      return switch (words.getFirst()) {
        case "PING" -> nowMs < loadingUntilMs ? "-LOADING\r\n" : "+PONG\r\n";
        case "INFO" -> bulk(info());
        case "PUBLISH" -> {
          for (Conversation each : List.copyOf(subscribers)) {
            each.deliver(() -> each.owner.watch.onHello(words.get(2), nowMs));
          }
          yield ":1\r\n";
        }
        case "SLAVEOF" -> {
          replicaOf(
              words.get(1).equals("NO")
                  ? null
                  : new Endpoint(words.get(1), Integer.parseInt(words.get(2))));
          yield "+QUEUED\r\n";
        }
        case "CLIENT" -> {
          if (words.get(1).equals("PAUSE")) {
            if (!allowsPause) {
              yield "-NOPERM\r\n";
            }
            long untilMs = nowMs + Long.parseLong(words.get(2));
            if (words.getLast().equals("WRITE")) {
              writesPausedUntilMs = untilMs;
            } else {
              pausedUntilMs = untilMs;
            }
          } else if (words.get(1).equals("UNPAUSE")) {
            writesPausedUntilMs = 0;
          } else if (words.getLast().equals("slave")) {
            replicas().forEach(Node::unlink);
          }
          yield "+OK\r\n";
        }
        case "MULTI" -> "+OK\r\n";
        case "EXEC" -> "*0\r\n";
        default -> "+QUEUED\r\n";
      };
    }

    private String info() {
      List<String> lines = new ArrayList<>();
      lines.add("run_id:" + runId);
      lines.add("uptime_in_seconds:" + (nowMs - startedMs) / 1_000);
      lines.add("loading:" + (nowMs < loadingUntilMs ? 1 : 0));
      lines.add("aof_enabled:" + (hasAof ? 1 : 0));
      if (leader == null) {
        lines.add("role:master");
        int i = 0;
        for (Node node : replicas()) {
          lines.add("slave" + i++ + ":ip=" + replicasHost + ",port=" + node.port + ",state=online");
        }
      } else {
        lines.addAll(List.of("role:slave", "master_host:::1", "master_port:" + leader.port()));
        lines.add("master_link_status:" + (isLinked ? "up" : "down"));
        lines.add("master_sync_in_progress:" + (resync == null ? 0 : 1));
        if (!isLinked) {
          long downSeconds = wasLinked ? (nowMs - unlinkedMs) / 1_000 : -1;
          lines.add("master_link_down_since_seconds:" + downSeconds);
        }
        lines.add("slave_repl_offset:" + offset);
        lines.add("slave_priority:" + priority);
      }
      lines.add("master_replid:" + replicationId);
      lines.add("master_replid2:" + previousId);
      lines.add("master_repl_offset:" + offset);
      lines.add("second_repl_offset:" + secondOffset);
      if (keys > 0) {
        lines.add("db0:keys=" + keys + ",expires=0,avg_ttl=0");
      }
      return String.join("\r\n", lines);
    }
  }

  /** A sentinel process whose saved state survives restarts. */
  final class Process {
    final String id = newId();
    final int port;
    RedisSentinelCore watch;
    List<StateLine> saved = new ArrayList<>();
    final Map<Long, Conversation> links = new HashMap<>();
    boolean isCutOff;
    boolean isDiskFull;
    final List<String> events = new ArrayList<>();

    Process(int port) {
      this.port = port;
    }

    void start(List<List<String>> lines) {
      watch =
          new RedisSentinelCore(
              new LocalSentinel(id, port, "", LogLevel.NOTICE, _ -> true), random, nowMs);
      watch.load(
          lines,
          (line, reason) -> {
            throw new AssertionError(lines.get(line) + ": " + reason);
          });
      obey();
    }

    void restart() {
      links.values().forEach(link -> link.isEnded = true);
      links.clear();
      start(saved.stream().map(StateLine::words).toList());
    }

    void obey() {
      List<RedisSentinelEffect> orders = watch.drainEffects();
      if (orders.stream().anyMatch(RedisSentinelEffect.Save.class::isInstance)) {
        saved = watch.lines();
      }
      for (RedisSentinelEffect order : orders) {
        switch (order) {
          case RedisSentinelEffect.Connect connect -> {
            Conversation link = new Conversation(this, connect);
            links.put(connect.link(), link);
            link.connect();
          }
          case RedisSentinelEffect.Disconnect(long link) -> links.remove(link).end();
          case RedisSentinelEffect.Renew(long link) -> links.get(link).lose();
          case RedisSentinelEffect.Send send -> {
            Conversation link = links.get(send.link());
            if (link != null) {
              link.send(send);
            }
          }
          case RedisSentinelEffect.Publish(String channel, String message, _) -> {
            events.add(nowMs + " " + channel + " " + message);
            if (channel.equals("+elected-leader")) {
              elections.merge(watch.context.epoch, 1, Integer::sum);
            }
          }
          case RedisSentinelEffect.LookUp(String host) ->
              after(delay(), () -> watch.onResolved(host, "::1", nowMs));
          case RedisSentinelEffect.Crash _ -> isCutOff = true;
          case RedisSentinelEffect.Save _ -> watch.onSaved(!isDiskFull);
          case RedisSentinelEffect.Run _, RedisSentinelEffect.Log _ -> {}
        }
      }
    }

    String ask(String command) {
      ReplyBuffer out = new ReplyBuffer();
      watch.answer(List.of(("SENTINEL " + command).split(" ")), nowMs, out);
      obey();
      return new String(out.toByteArray(), StandardCharsets.ISO_8859_1);
    }

    String master() {
      return watch.masterMonitors.get(MASTER).master.endpoint().toString();
    }
  }

  /** A connection that reconnects when it is lost. */
  final class Conversation {
    final Process owner;
    final RedisSentinelEffect.Connect order;
    boolean isOpen;
    boolean isEnded;
    int openings;
    private long sentMs;
    private long answeredMs;
    private final Deque<RedisSentinelEffect.Send> received = new ArrayDeque<>();

    Conversation(Process owner, RedisSentinelEffect.Connect order) {
      this.owner = owner;
      this.order = order;
    }

    private Node node() {
      return nodes.get(order.endpoint().port());
    }

    private Process peer() {
      return sentinels.get(order.endpoint().port());
    }

    private boolean isReachable() {
      return !owner.isCutOff && (peer() == null || !peer().isCutOff);
    }

    void connect() {
      after(
          delay(),
          () -> {
            if (isEnded || isOpen) {
              return;
            }
            boolean listens = node() != null ? node().isAlive : peer() != null;
            if (!isReachable() || !listens) {
              if (isReachable()) {
                owner.watch.refused(order.link(), nowMs);
                owner.obey();
              }
              after(100, this::connect);
              return;
            }
            isOpen = true;
            openings++;
            if (node() != null) {
              node().subscribers.add(this);
            }
            owner.watch.onConnected(order.link(), "::1", nowMs);
            owner.obey();
          });
    }

    void lose() {
      if (isOpen) {
        isOpen = false;
        if (node() != null) {
          node().subscribers.remove(this);
        }
        after(
            delay(),
            () -> {
              if (!isEnded) {
                owner.watch.closed(order.link(), nowMs);
                owner.obey();
                connect();
              }
            });
      }
    }

    void end() {
      isEnded = true;
      isOpen = false;
      if (node() != null) {
        node().subscribers.remove(this);
      }
    }

    void deliver(Runnable told) {
      int opening = openings;
      answeredMs = Math.max(answeredMs, nowMs + delay());
      after(
          answeredMs - nowMs,
          () -> {
            if (isOpen && openings == opening && isReachable()) {
              told.run();
              owner.obey();
            }
          });
    }

    void send(RedisSentinelEffect.Send command) {
      if (!isOpen || command.opening() != openings) {
        return;
      }
      if (random.nextDouble() < lossRate) {
        // TCP drops no individual messages, so a loss breaks the connection.
        lose();
        return;
      }
      // What is sent on one connection arrives in order.
      sentMs = Math.max(sentMs, nowMs + delay());
      after(
          sentMs - nowMs,
          () -> {
            received.add(command);
            execute();
          });
    }

    private void execute() {
      while (!received.isEmpty()) {
        RedisSentinelEffect.Send command = received.peek();
        if (isOpen && command.opening() == openings && isReachable()) {
          if (node() != null && nowMs < node().pausedUntilMs) {
            after(node().pausedUntilMs - nowMs, this::execute);
            return;
          }
          if (node() != null
              && nowMs < node().writesPausedUntilMs
              && command.words().getFirst().equals("PUBLISH")) {
            after(TICK_MS, this::execute);
            return;
          }
          byte[] reply = reply(command.words());
          deliver(() ->
              owner.watch.onReply(order.link(), ReplyDecoder.parse(reply, 0, reply.length), nowMs));
        }
        received.remove();
      }
    }

    private byte[] reply(List<String> words) {
      if (node() != null) {
        return node().answer(words).getBytes(StandardCharsets.ISO_8859_1);
      }
      Process peer = peer();
      ReplyBuffer out = new ReplyBuffer();
      switch (words.getFirst()) {
        case "PING" -> out.pong();
        case "PUBLISH" -> {
          peer.watch.onHello(words.get(2), nowMs);
          out.integer(1);
        }
        default -> peer.watch.answer(words, nowMs, out);
      }
      peer.obey();
      return out.toByteArray();
    }
  }

  final Random random;
  final Map<Integer, Node> nodes = new TreeMap<>();
  final Map<Integer, Process> sentinels = new TreeMap<>();

  /** Ports of replicas that were made masters, in order. */
  final List<Integer> promotions = new ArrayList<>();

  /** How many sentinels won each epoch. */
  final Map<Long, Integer> elections = new TreeMap<>();

  /** The host that replicas announce. */
  String replicasHost = "::1";

  int maxDelayMs = 5;
  double lossRate;
  long nowMs = 1_000_000;
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long order;

  RedisSimulation(long seed, int servers, int watchers, int quorum) {
    random = new Random(seed);
    for (int i = 0; i < servers; i++) {
      Endpoint leader = i == 0 ? null : new Endpoint("::1", SERVER_PORT);
      nodes.put(SERVER_PORT + i, new Node(SERVER_PORT + i, leader));
    }
    for (int i = 0; i < watchers; i++) {
      Process process = new Process(SENTINEL_PORT + i);
      sentinels.put(process.port, process);
      process.start(
          List.of(
              List.of("monitor", MASTER, "::1", "" + SERVER_PORT, "" + quorum),
              List.of("down-after-milliseconds", MASTER, "1000"),
              List.of("failover-timeout", MASTER, "10000")));
    }
    after(TICK_MS, this::tick);
  }

  private void tick() {
    sentinels
        .values()
        .forEach(each -> {
          each.watch.tick(nowMs);
          each.obey();
        });
    after(TICK_MS, this::tick);
  }

  private String newId() {
    return String.format(Locale.ROOT, "%040x", new BigInteger(159, random));
  }

  private static String bulk(String text) {
    return "$" + text.length() + "\r\n" + text + "\r\n";
  }

  private long delay() {
    return 1 + random.nextInt(maxDelayMs);
  }

  void after(long ms, Runnable task) {
    events.add(new Event(nowMs + ms, order++, task));
  }

  void runFor(long ms) {
    long end = nowMs + ms;
    while (events.peek().atMs <= end) {
      Event next = events.poll();
      nowMs = Math.max(nowMs, next.atMs);
      next.task.run();
    }
    nowMs = end;
  }

  void tellAll(String command) {
    sentinels.values().forEach(each -> each.ask(command));
  }

  /** Advances the clock without letting any process run. */
  void stall(long ms) {
    nowMs += ms;
  }

  /** Kills a server, which closes its connections. */
  void kill(int port) {
    Node node = nodes.get(port);
    node.isAlive = false;
    node.unlink();
    node.replicas().forEach(Node::unlink);
    for (Process process : sentinels.values()) {
      for (Conversation link : List.copyOf(process.links.values())) {
        if (link.order.endpoint().port() == port) {
          link.lose();
        }
      }
    }
  }

  void revive(int port) {
    revive(port, Disk.CURRENT_SNAPSHOT);
  }

  void revive(int port, Disk disk) {
    nodes.get(port).restart(disk);
  }

  /** Returns the port of the only master if all live servers follow it; otherwise 0. */
  int settledMaster() {
    List<Node> alive = nodes.values().stream().filter(node -> node.isAlive).toList();
    List<Node> masters = alive.stream().filter(node -> node.leader == null).toList();
    if (masters.size() != 1) {
      return 0;
    }
    int port = masters.getFirst().port;
    boolean isFollowed =
        alive.stream().allMatch(node -> node.leader == null || node.leader.port() == port);
    boolean isKnown =
        sentinels.values().stream()
            .allMatch(
                each -> each.watch.masterMonitors.get(MASTER).master.endpoint().port() == port);
    return isFollowed && isKnown ? port : 0;
  }

  String history() {
    StringBuilder text = new StringBuilder();
    sentinels
        .values()
        .forEach(each -> {
          text.append("\n").append(each.port).append(" ").append(each.id).append("\n  ");
          text.append(String.join("\n  ", each.events));
        });
    return text.toString();
  }
}
