package io.vedette.sentinel.sim;

import io.vedette.control.message.CopyRole;
import io.vedette.control.message.ExternalAddress;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A simulated database, with clients that write to any copy that accepts writes. */
final class Cluster {
  static final String DATABASE = "sim";
  static final int DOWN_AFTER_MS = 1_000;
  private static final int WRITE_MS = 20;

  boolean isWriting = true;

  /** Whether copies without disks report that no client waits for confirmation. */
  boolean isCache;

  /**
   * The delay before a copy is replaced. It is longer than the node outages in most fault
   * schedules.
   */
  static final int REPLACE_AFTER_MS = 20_000;

  final World world;
  final Map<Endpoint, SimSentinel> sentinels = new LinkedHashMap<>();
  final Map<Endpoint, SimNode> nodes = new LinkedHashMap<>();
  final SafetyInvariants invariants;
  final SimMembership membership;

  /** The control addresses in the configuration of the first sentinels, and of the nodes. */
  final List<Endpoint> contacts;

  /** The fewest sentinels that may start a failover. */
  int quorum;

  final int shards;

  /** Whether nodes have disks: then acknowledged means synced by a majority. */
  final boolean hasDisks;

  /** The slot sets to which deletion entries in the logs refer. */
  final List<SlotSet> deletions = new ArrayList<>();

  /** Settings of the database, as sentinels keep them. */
  final Map<String, String> settings = new HashMap<>();

  /** The bytes and commands per minute that masters report for each slot; null for no reports. */
  IntToDoubleFunction slotBytes;

  IntToDoubleFunction slotCommands = slot -> 0;

  /** The memory capacity that each node reports; 0 if unknown. */
  long roomBytes;

  /** The probability that a slot migration loses its position in the source's log. */
  double forgetting;

  /** Runs when the target of a migration reports that it has caught up. */
  Runnable onPromise = () -> {};

  private long number;
  private int lastSentinelPort;

  Cluster(long seed, int sentinelCount, int nodeCount, int shards, int replicas) {
    this(seed, sentinelCount, nodeCount, shards, replicas, false, 60_000);
  }

  Cluster(
      long seed,
      int sentinelCount,
      int nodeCount,
      int shards,
      int replicas,
      boolean hasDisks,
      int spreadAfterMs) {
    this(seed, sentinelCount, nodeCount, shards, replicas, hasDisks, spreadAfterMs, 0);
  }

  Cluster(
      long seed,
      int sentinelCount,
      int nodeCount,
      int shards,
      int replicas,
      boolean hasDisks,
      int spreadAfterMs,
      int balanceAfterMs) {
    this(
        seed,
        sentinelCount,
        nodeCount,
        shards,
        replicas,
        hasDisks,
        spreadAfterMs,
        balanceAfterMs,
        0);
  }

  Cluster(
      long seed,
      int sentinelCount,
      int nodeCount,
      int shards,
      int replicas,
      boolean hasDisks,
      int spreadAfterMs,
      int balanceAfterMs,
      int uncleanElectionAfterMs) {
    this.hasDisks = hasDisks;
    this.world = new World(seed);
    this.membership = new SimMembership(this, seed);
    this.shards = shards;
    this.quorum = sentinelCount / 2 + 1;
    this.invariants = new SafetyInvariants(this);
    List<Endpoint> controls =
        IntStream.rangeClosed(1, sentinelCount).mapToObj(i -> new Endpoint("s", i)).toList();
    contacts = controls;
    lastSentinelPort = sentinelCount;
    for (int i = 0; i < sentinelCount; i++) {
      SentinelConfig config =
          new SentinelConfig(
              "sentinel-" + (i + 1),
              DATABASE,
              String.format(Locale.ROOT, "%040d", i + 1),
              i,
              i,
              controls.get(i),
              new Endpoint("s", 26_379 + i),
              ExternalAddress.NONE,
              controls,
              quorum,
              nodeCount,
              shards,
              replicas,
              DOWN_AFTER_MS,
              5_000,
              spreadAfterMs,
              REPLACE_AFTER_MS,
              balanceAfterMs,
              uncleanElectionAfterMs,
              0,
              String.valueOf((char) ('a' + i % 3)),
              false,
              KeyPlacement.DEFAULT);
      sentinels.put(controls.get(i), new SimSentinel(this, config));
    }
    for (int i = 1; i <= nodeCount; i++) {
      addNode();
    }
    world.afterEach.add(invariants::checkWriters);
    world.every(WRITE_MS, this::writeEverywhere);
  }

  /** Changes a database setting, which reaches the sentinels at different times. */
  void say(String setting, String value) {
    settings.put(setting, value);
    for (SimSentinel sentinel : sentinels.values()) {
      if (sentinel.isUp()) {
        sentinel.later(1 + world.random.nextInt(50), () -> sentinel.core.onSettings(settings));
      }
    }
  }

  /** Adds a sentinel that is not started yet. Its configuration lists the contacts and itself. */
  SimSentinel addSentinel(String name, List<Endpoint> firstContacts, int replicas) {
    Endpoint control = new Endpoint("s", ++lastSentinelPort);
    List<Endpoint> listed = Stream.concat(firstContacts.stream(), Stream.of(control)).toList();
    SimSentinel added = new SimSentinel(this, configure(name, control, listed, replicas));
    sentinels.put(control, added);
    return added;
  }

  SentinelConfig configure(String name, Endpoint control, List<Endpoint> listed, int replicas) {
    return new SentinelConfig(
        name,
        DATABASE,
        String.format(Locale.ROOT, "%040d", control.port()),
        control.port(),
        control.port(),
        control,
        new Endpoint("s", 26_378 + control.port()),
        ExternalAddress.NONE,
        listed,
        listed.size() / 2 + 1,
        nodes.size(),
        shards,
        replicas,
        DOWN_AFTER_MS,
        5_000,
        60_000,
        REPLACE_AFTER_MS,
        0,
        0,
        0,
        "",
        false,
        KeyPlacement.DEFAULT);
  }

  /** Stops a sentinel for good. */
  void retire(SimSentinel sentinel) {
    if (sentinel.isUp()) {
      sentinel.crash();
    }
    sentinels.remove(sentinel.control);
    world.processes.remove(sentinel.control);
  }

  /** Adds a node without starting it. */
  SimNode addNode() {
    int i = nodes.size() + 1;
    Endpoint control = new Endpoint(SimNode.HOST, 50_000 + i);
    SimNode node = new SimNode(this, "node-" + i, control, 10_000 + 100 * i);
    nodes.put(control, node);
    return node;
  }

  SimNode nodeOf(Endpoint resp) {
    int index = (resp.port() - 10_000) / 100;
    return nodes.get(new Endpoint(SimNode.HOST, 50_000 + index));
  }

  SimNode node(String name) {
    return nodes.values().stream().filter(n -> n.name.equals(name)).findFirst().orElseThrow();
  }

  /** Acts as an adversarial client that writes to every copy that believes it is master. */
  private void writeEverywhere() {
    if (!isWriting) {
      return;
    }
    for (SimNode node : nodes.values()) {
      if (node.isUp() && !node.isPaused() && !node.isBusy()) {
        List.copyOf(node.copies.values()).forEach(copy -> copy.write(++number));
      }
    }
  }

  void startAll() {
    sentinels.values().forEach(Process::start);
    nodes.values().forEach(Process::start);
  }

  /** Ends every fault. */
  void heal() {
    world.healNetwork();
    forgetting = 0;
    onPromise = () -> {};
    sentinels.values().forEach(SimSentinel::healDisk);
    nodes.values().forEach(SimNode::beFree);
    for (Process process : world.processes.values()) {
      if (!process.isUp()) {
        process.start();
      } else if (process.isPaused()) {
        process.resume();
      }
    }
  }

  /** The newest topology that any sentinel, up or not, knows to be committed. */
  Topology topology() {
    return sentinels.values().stream()
        .map(sentinel -> sentinel.durable().committed())
        .max((a, b) -> a.version().compareTo(b.version()))
        .orElseThrow();
  }

  SimNode masterNode(String shard) {
    return node(topology().shard(shard).orElseThrow().master());
  }

  /** All sentinels and nodes agree on masters that take writes, and every replica follows. */
  boolean isHealthy() {
    Topology topology = topology();
    if (topology.isNone()) {
      return false;
    }
    for (Shard shard : topology.shards()) {
      if (!shard.isSettled()) {
        return false;
      }
      for (SimNode node : nodes.values()) {
        if (shard.copy(node.name).isPresent() && !isHealthy(shard, node)) {
          return false;
        }
      }
    }
    // This comes last, because comparing topologies is slow.
    return sentinels.values().stream()
        .allMatch(it -> it.isUp() && it.core.ledger().committed().equals(topology));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("at " + world.nowMs() + " ms: ");
    for (SimSentinel sentinel : sentinels.values()) {
      text.append("\n  ").append(sentinel.control).append(sentinel.isUp() ? " " : " (down) ");
      text.append(sentinel.durable());
      int from = Math.max(0, sentinel.events.size() - 12);
      sentinel.events.subList(from, sentinel.events.size()).forEach(e -> text.append("\n    " + e));
    }
    for (SimNode node : nodes.values()) {
      text.append("\n  ").append(node.name).append(node.isUp() ? " " : " (down) ");
      text.append(node.incarnation).append(" knows ").append(node.known.version());
      node.copies.values().forEach(copy -> text.append("\n    ").append(copy));
    }
    return text.toString();
  }

  private static boolean isHealthy(Shard shard, SimNode node) {
    SimCopy copy = node.copies.get(shard.name());
    if (copy == null || !copy.intact || copy.dataEpoch() != shard.epoch()) {
      return false;
    }
    return node.name.equals(shard.master())
        ? copy.mayWrite()
        : copy.role == CopyRole.REPLICA && copy.promised == shard.epoch();
  }

  /** Runs until healthy; returns how long that took, or -1 after the limit. */
  long awaitHealthy(long limitMs) {
    long start = world.nowMs();
    while (world.nowMs() - start < limitMs) {
      if (isHealthy()) {
        return world.nowMs() - start;
      }
      world.runFor(1);
    }
    return -1;
  }
}
