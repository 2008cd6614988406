package io.vedette.tests.simulation.healing;

import io.vedette.client.Reply;
import io.vedette.control.message.DiskHealth;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.SimFaultLog;
import io.vedette.tests.simulation.recovery.NumberedWrites;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SlowCommands;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Slows a cluster down without any failure. Each action runs until its slowness has ended. */
final class SlownessInjector {
  /** Random letters, so that compression does not make a snapshot small. */
  private static final String LARGE_VALUE =
      new String(new SplittableRandom(1).ints(100_000, 'A', 'z').toArray(), 0, 100_000);

  private static final long TIMEOUT_MS = 60_000;

  /** Well below {@code down-after-milliseconds}. */
  private static final int MAX_STALL_MS = 400;

  private static final int MAX_BATCH_MS = 1_000;

  private final SimCluster cluster;
  private final SimProcess clients;
  private final SimNetwork network;
  private final Scheduler scheduler;
  private final NumberedWrites writes;
  private final SimFaultLog log;
  private final Map<String, Long> slowWriteAcknowledgedMs = new HashMap<>();
  private boolean hasStalledSomeDisks;

  SlownessInjector(SimCluster cluster, SimProcess clients, NumberedWrites writes, SimFaultLog log) {
    this.cluster = cluster;
    this.clients = clients;
    this.network = clients.network();
    this.scheduler = clients.scheduler();
    this.writes = writes;
    this.log = log;
  }

  /** Degrades the links between some processes until the network is healed. */
  void degradeLinks(List<? extends SimProcess> processes, long roundTripMs, double lossRate) {
    log.add(
        String.format(
            Locale.ROOT,
            "round trips of %d ms with a loss rate of %s between %s",
            roundTripMs,
            lossRate,
            SimProcess.hosts(processes)));
    forEachRoute(
        processes,
        (from, to) -> {
          network.delay(from, to, roundTripMs / 2);
          network.losePackets(from, to, lossRate);
        });
  }

  /** Limits the bandwidth between the nodes until the network is healed. */
  void limitBandwidth(long bytesPerSecond) {
    log.add("limit the replication links to " + bytesPerSecond + " bytes per second");
    forEachRoute(cluster.nodes(), (from, to) -> network.limitBandwidth(from, to, bytesPerSecond));
  }

  private static void forEachRoute(
      List<? extends SimProcess> processes, BiConsumer<SimProcess, SimProcess> action) {
    processes.forEach(from -> processes.forEach(to -> action.accept(from, to)));
  }

  /** Writes values of 100 kB in one pipeline. */
  void writeLargeValues(Shard shard, int count) {
    log.add("write " + count + " large values to " + shard.name());
    call(
        IntStream.range(0, count)
            .mapToObj(i -> List.of("SET", keyOf(shard) + i, LARGE_VALUE))
            .toList());
  }

  Reply runSlowWrite(Shard shard, long durationMs) {
    log.add("a write of " + durationMs + " ms on " + shard.name());
    long endMs = scheduler.nowMs() + 2 * durationMs;
    Reply reply = call(List.of(SlowCommands.write(keyOf(shard), durationMs)));
    if (!(reply instanceof Reply.Failure)) {
      slowWriteAcknowledgedMs.put(shard.name(), scheduler.nowMs());
    }
    // After a timeout, the replicas are still repeating the write.
    scheduler.runFor(Math.max(0, endMs - scheduler.nowMs()));
    return reply;
  }

  /** Returns when a shard last acknowledged a slow write; -1 if it never has. */
  long lastSlowWriteAcknowledgedMs(Shard shard) {
    return slowWriteAcknowledgedMs.getOrDefault(shard.name(), -1L);
  }

  /** Pauses each of the processes again and again, as a shortage of CPU time does. */
  void stall(List<? extends SimProcess> processes, long durationMs) {
    log.add("stall " + SimProcess.hosts(processes) + " repeatedly for " + durationMs + " ms");
    long endMs = scheduler.nowMs() + durationMs;
    processes.forEach(process -> stallUntil(process, endMs));
    scheduler.runFor(durationMs + MAX_STALL_MS);
  }

  private void stallUntil(SimProcess process, long endMs) {
    if (scheduler.nowMs() >= endMs) {
      return;
    }
    process.freeze();
    scheduler.after(
        scheduler.random().nextInt(10, MAX_STALL_MS) * 1000L,
        () -> {
          process.thaw();
          scheduler.after(scheduler.random().nextInt(10, 5_000), () -> stallUntil(process, endMs));
        });
  }

  /** Keeps the event loops of the nodes busy with one batch after the other. */
  void overload(List<SimNode> nodes, long durationMs) {
    log.add("overload " + SimProcess.hosts(nodes) + " for " + durationMs + " ms");
    long endMs = scheduler.nowMs() + durationMs;
    nodes.forEach(node -> overloadUntil(node, endMs));
    scheduler.runFor(durationMs + MAX_BATCH_MS);
  }

  private void overloadUntil(SimNode node, long endMs) {
    if (scheduler.nowMs() < endMs) {
      writes.burst();
      int batchMs = scheduler.random().nextInt(20, MAX_BATCH_MS);
      node.occupyEventLoop(batchMs);
      scheduler.after(batchMs * 1000L + 200, () -> overloadUntil(node, endMs));
    }
  }

  /** Whether fsyncs have stalled on some nodes while others had working disks. */
  boolean hasStalledSomeDisks() {
    return hasStalledSomeDisks;
  }

  void stallFsyncs(List<SimNode> nodes, long durationMs) {
    log.add("stall the fsyncs of " + SimProcess.hosts(nodes) + " for " + durationMs + " ms");
    hasStalledSomeDisks |=
        durationMs >= DiskHealth.STALLED_MS && nodes.size() < cluster.nodes().size();
    nodes.forEach(node -> node.stallFsyncs(durationMs));
    scheduler.runFor(durationMs);
  }

  /** Makes a replica reconnect and load a snapshot. */
  void forceFullSync(Shard shard, SimNode replica) {
    log.add("force a full sync of " + shard.name() + " on " + replica.host());
    SimNode master = cluster.node(shard.master());
    replica.forceFullSync(shard.name());
    network.reset(socket -> socket.owner() == replica && socket.remote() == master);
  }

  /** Replaces a node with a new one, as {@code join} and {@code leave} do. */
  void replaceNode(SimNode node, long bytesPerSecond) {
    SimNode added = cluster.addNode();
    log.add("replace " + node.host() + " with " + added.host());
    limitBandwidth(bytesPerSecond);
    added.start();
    await(
        "no sentinel lets " + node.host() + " leave",
        () -> cluster.requestLeave(cluster.sentinels().getFirst(), node));
    await(
        node.host() + " still has copies",
        () -> cluster.topology().shardsOn(node.host()).isEmpty());
    cluster.removeNode(node);
  }

  private void await(String problem, BooleanSupplier condition) {
    if (!scheduler.runUntil(condition, TIMEOUT_MS)) {
      throw new AssertionError("NO_PROGRESS: " + problem);
    }
  }

  /** Returns the last reply. */
  private Reply call(List<List<String>> commands) {
    SimRespConnection connection =
        new SimRespConnection(clients, cluster.proxies().getFirst().address());
    List<Reply> replies =
        connection
            .call(commands, TIMEOUT_MS)
            .orElseThrow(() -> new AssertionError("CLIENT_HANGS: a write has no reply"));
    log.add("the last reply is " + replies.getLast());
    connection.close();
    return replies.getLast();
  }

  /** Returns a hash tag of the shard, which is also a key that the workload does not use. */
  private String keyOf(Shard shard) {
    return writes.keys().stream()
        .filter(key -> cluster.shardOf(key).name().equals(shard.name()))
        .map(key -> "{" + key + "}")
        .findFirst()
        .orElseThrow();
  }
}
