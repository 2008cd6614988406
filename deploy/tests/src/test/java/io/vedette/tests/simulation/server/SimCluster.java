package io.vedette.tests.simulation.server;

import io.vedette.control.message.CopyRole;
import io.vedette.control.message.HealthReport;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** All processes of one simulated database. */
public final class SimCluster {
  private final SimNetwork network;
  private final SimClusterLayout layout;
  private final Map<String, SimNode> nodesByName = new HashMap<>();
  private final List<SimSentinel> sentinels = new ArrayList<>();
  private final List<SimNode> nodes = new ArrayList<>();
  private final List<SimProxy> proxies = new ArrayList<>();
  private int minBufferBytes;

  public SimCluster(SimNetwork network, SimClusterLayout layout) {
    this.network = network;
    this.layout = layout;
    for (int i = 0; i < layout.sentinels().size(); i++) {
      sentinels.add(new SimSentinel(network, i, layout));
    }
    for (int i = 1; i <= layout.nodes(); i++) {
      addNode();
    }
    for (int i = 1; i <= SimClusterLayout.PROXIES; i++) {
      proxies.add(new SimProxy(network, layout.host("proxy", i), layout));
    }
    processes().forEach(network::add);
  }

  public SimNetwork network() {
    return network;
  }

  public List<SimSentinel> sentinels() {
    return sentinels;
  }

  public List<SimNode> nodes() {
    return nodes;
  }

  public SimClusterLayout layout() {
    return layout;
  }

  public List<SimProxy> proxies() {
    return proxies;
  }

  /**
   * Runs the real Netty handlers of proxies and copies, over sockets that small commands can fill.
   * Call it before {@link #startAll}. {@link SlowCommands} then take no time on a master.
   */
  public void useRealHandlers() {
    useRealHandlers(network.scheduler().pick(List.of(256, 1024)));
  }

  /** Like {@link #useRealHandlers()}, with socket buffers and water marks of at least this size. */
  void useRealHandlers(int minBufferBytes) {
    this.minBufferBytes = minBufferBytes;
    nodes.forEach(node -> node.useRealHandlers(minBufferBytes));
    proxies.forEach(proxy -> proxy.useRealHandlers(minBufferBytes));
  }

  public List<SimProcess> processes() {
    return Stream.of(sentinels, nodes, proxies).<SimProcess>flatMap(List::stream).toList();
  }

  /** Finds a node, even one that has been removed. */
  public SimNode node(String name) {
    return nodesByName.get(name);
  }

  /** Adds a node with an empty directory. The caller starts it. */
  public SimNode addNode() {
    SimNode node = new SimNode(network, layout.host("node", nodesByName.size() + 1), layout);
    nodesByName.put(node.host(), node);
    nodes.add(node);
    node.useRealHandlers(minBufferBytes);
    network.add(node);
    return node;
  }

  /** Powers a node off for good. The topology may still list its copies. */
  public void removeNode(SimNode node) {
    node.powerOff();
    nodes.remove(node);
  }

  /** Does what {@code SENTINEL LEAVE} does. Returns whether the sentinel accepted the request. */
  public boolean requestLeave(SimSentinel sentinel, SimNode node) {
    Optional<LeavingNodes> leaving = sentinel.planRemoval(node.host());
    leaving
        .map(all -> Map.of(LeavingNodes.SETTING, all.toString()))
        .ifPresent(settings -> sentinels.forEach(each -> each.setSettings(settings)));
    // Treat the request as rejected if the sentinel named the node's previous incarnation, which
    // happens before it hears from the restarted node.
    return leaving
        .filter(it -> !node.isAlive() || it.has(node.host(), node.incarnation()))
        .isPresent();
  }

  /** Does what {@code SENTINEL STAY} does, for all nodes. */
  public void cancelLeaves() {
    sentinels.forEach(each -> each.setSettings(Map.of()));
  }

  /** Starts every process that is not running. */
  public void startAll() {
    processes().stream().filter(process -> !process.isAlive()).forEach(SimProcess::start);
  }

  /** The newest committed topology. */
  public Topology topology() {
    return newest(SimSentinel::topology);
  }

  /** The newest topology that was ever committed, even if all sentinels have lost it since. */
  public Topology newestTopologyEver() {
    return newest(SimSentinel::newestTopologyEver);
  }

  private Topology newest(Function<SimSentinel, Topology> topologyOf) {
    Topology newest = Topology.none();
    for (SimSentinel sentinel : sentinels) {
      Topology topology = topologyOf.apply(sentinel);
      if (topology.version().isNewerThan(newest.version())) {
        newest = topology;
      }
    }
    return newest;
  }

  /** The shard that currently owns a key. */
  public Shard shardOf(String key) {
    int slot = topology().placement().slotOf(key.getBytes(StandardCharsets.US_ASCII));
    return topology().shardOfSlot(slot).orElseThrow();
  }

  /**
   * Runs until every master accepts writes, every replica is in sync and every proxy knows the
   * topology. Returns false if the timeout expires first.
   */
  public boolean awaitHealthy(long timeoutMs) {
    long sinceMs = network.scheduler().nowMs();
    return network.scheduler().runUntil(() -> problem(sinceMs).isEmpty(), timeoutMs);
  }

  /** Describes why the cluster is not healthy, judged by health reports after the given time. */
  public Optional<String> problem(long sinceMs) {
    Topology topology = topology();
    if (topology.isNone() || !proxies.stream().allMatch(proxy -> proxy.knows(topology))) {
      return Optional.of("a proxy does not know the current topology");
    }
    for (Shard shard : topology.shards()) {
      if (!shard.isSettled()) {
        return Optional.of("the voters of " + shard.name() + " are changing: " + shard.voters());
      }
      for (CopyLocation copy : shard.copies()) {
        Optional<SimNode.Report> report = node(copy.node()).report(shard.name());
        if (report.filter(r -> r.atMs() > sinceMs && isHealthy(shard, r.health())).isEmpty()) {
          return Optional.of(shard.name() + " on " + copy.node() + " is not in sync");
        }
      }
    }
    return Optional.empty();
  }

  /** Whether the latest health report of a node's copy shows it in sync. */
  public boolean isInSync(Shard shard, SimNode node) {
    return node.report(shard.name()).filter(it -> isHealthy(shard, it.health())).isPresent();
  }

  private static boolean isHealthy(Shard shard, HealthReport health) {
    if (health.epoch() != shard.epoch() || !health.progress().isSyncedWith(shard)) {
      return false;
    }
    return health.node().equals(shard.master())
        ? health.leaseHeld()
        : health.role() == CopyRole.REPLICA && health.linkUp();
  }
}
