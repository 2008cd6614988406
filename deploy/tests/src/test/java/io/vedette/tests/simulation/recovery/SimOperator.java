package io.vedette.tests.simulation.recovery;

import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.health.RecoveryView.Holding;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.tests.simulation.SimFaultLog;
import io.vedette.tests.simulation.recovery.RecoveryScenario.Persistence;
import io.vedette.tests.simulation.recovery.WriteLocator.Holder;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Runs an operator's commands: saves, {@code join}, {@code leave} and {@code recover}. */
final class SimOperator {
  static final int COPIES = 3;
  private static final long RETRY_MS = 300;
  private static final int MAX_SAVE_PAUSE_US = 3_000_000;
  private static final long NOT_ACCEPTED = -1;

  private final SimCluster cluster;
  private final SimProcess host;
  private final Map<SimRespConnection, CopyLocation> runningSaves = new HashMap<>();
  private final Scheduler scheduler;
  private final DurabilityChecker checker;
  private final SimFaultLog log;

  /** The nodes that must leave, each with the incarnation for which a sentinel has accepted it. */
  private final Map<SimNode, Long> leaving = new LinkedHashMap<>();

  private final List<SimNode> departed = new ArrayList<>();

  /**
   * Whether a removal is pending. All leaving nodes share one setting, so of two simultaneous
   * requests only the last would count.
   */
  private boolean isLeaveInFlight;

  SimOperator(SimCluster cluster, SimProcess host, DurabilityChecker checker, SimFaultLog log) {
    this.cluster = cluster;
    this.host = host;
    this.scheduler = host.scheduler();
    this.checker = checker;
    this.log = log;
  }

  void start() {
    cluster.nodes().forEach(this::watchSnapshots);
    host.every(RETRY_MS, this::continueLeaves);
  }

  /** Does what {@code vedette recover --yes} does, which may be nothing. */
  void recover() {
    SimSentinel sentinel = scheduler.pick(cluster.sentinels());
    RecoveryView report = sentinel.recoveryReport();
    if (!report.silentNodes().isEmpty()) {
      request(sentinel, new OperatorRequest.AdoptTopology());
    }
    for (RecoveryView.BlockedShard shard : report.blocked()) {
      Set<String> down = new TreeSet<>();
      shard.copies().stream().filter(Holding::isDown).forEach(copy -> down.add(copy.node()));
      if (shard.hasMaster()) {
        request(sentinel, new OperatorRequest.Forget(down));
      } else if (shard.copies().stream().noneMatch(Holding::isLoading)) {
        shard.copies().stream()
            .filter(Holding::isRunning)
            .max(Holding.AGE)
            .ifPresent(best ->
                request(sentinel, new OperatorRequest.Promote(shard.name(), best.node(), down)));
      }
    }
  }

  /** Returns whether a shard waits because its voters have lost their data. */
  boolean seesExcludedCopyAhead() {
    return cluster.sentinels().getFirst().recoveryReport().problems().stream()
        .anyMatch(problem -> problem.contains("the copy with the newest data is out of sync"));
  }

  private void request(SimSentinel sentinel, OperatorRequest request) {
    log.add("recover: " + request.getClass().getSimpleName() + " at " + sentinel.host());
    sentinel.submit(request);
  }

  /** Saves a snapshot, or rewrites the AOF, on random copies at random times. */
  void saveRepeatedly(Persistence persistence) {
    if (persistence == Persistence.NONE) {
      return;
    }
    List<String> commands =
        persistence == Persistence.AOF ? List.of("BGREWRITEAOF") : List.of("SAVE", "BGSAVE");
    // Rewrites are rarer, because they cost more and add no saved write.
    int maxPauseUs = MAX_SAVE_PAUSE_US * (persistence == Persistence.AOF ? 4 : 1);
    host.schedule(
        scheduler.random().nextInt(maxPauseUs),
        () -> {
          send(scheduler.pick(cluster.newestTopologyEver().copies()), scheduler.pick(commands));
          saveRepeatedly(persistence);
        });
  }

  /** Sends a command to a copy. The reply does not matter, because the checker reads the files. */
  void send(CopyLocation copy, String command) {
    SimRespConnection connection = new SimRespConnection(host, copy.endpoint());
    if (command.equals("SAVE")) {
      runningSaves.put(connection, copy);
    }
    connection.send(
        List.of(List.of(command)),
        _ -> {
          runningSaves.remove(connection);
          connection.close();
        });
  }

  /** Starts a new node, and asks the sentinels to move copies to it. */
  void join() {
    startNewNode();
    host.startTimer(RETRY_MS, () -> anySentinel().ifPresent(SimSentinel::requestSpread));
  }

  /** Removes a node, and adds another if too few would remain. Retries until the node is gone. */
  void leave(SimNode node) {
    leaving.put(node, NOT_ACCEPTED);
    while (cluster.nodes().stream().filter(other -> !leaving.containsKey(other)).count() < COPIES) {
      startNewNode();
    }
    continueLeave(node);
  }

  /** The names of the nodes that have not left yet. */
  List<String> leavingNodes() {
    return leaving.keySet().stream().map(SimNode::host).toList();
  }

  private void startNewNode() {
    SimNode node = cluster.addNode();
    log.add("join " + node.host());
    watchSnapshots(node);
    node.start();
  }

  private void watchSnapshots(SimNode node) {
    node.setSnapshotListener(shard -> checker.onSnapshotSaved(new Holder(node, shard)));
  }

  private void continueLeaves() {
    isLeaveInFlight = false;
    // The sentinels may have placed a copy on a node just before it stopped.
    departed.stream().filter(this::hasCopies).forEach(it -> leaving.putIfAbsent(it, NOT_ACCEPTED));
    List.copyOf(leaving.keySet()).forEach(this::continueLeave);
  }

  private boolean hasCopies(SimNode node) {
    return !cluster.newestTopologyEver().shardsOn(node.host()).isEmpty();
  }

  private void continueLeave(SimNode node) {
    long accepted = leaving.get(node);
    // A node does not exit before the sentinels know, or they could still place copies on it.
    boolean canExit = accepted != NOT_ACCEPTED || !cluster.nodes().contains(node);
    if (canExit && !hasCopies(node)) {
      log.add(node.host() + " has left");
      leaving.remove(node);
      departed.add(node);
      cluster.removeNode(node);
      return;
    }
    // A request applies to one incarnation, so a node that has restarted needs a new one.
    boolean isDue =
        !isLeaveInFlight
            && (accepted == NOT_ACCEPTED || node.isAlive() && accepted != node.incarnation());
    if (anySentinel().filter(_ -> isDue).filter(it -> cluster.requestLeave(it, node)).isPresent()) {
      log.add("leave " + node.host());
      isLeaveInFlight = true;
      leaving.put(node, node.incarnation());
      if (!node.isAlive()) {
        checker.abandon(node);
      }
    }
  }

  private Optional<SimSentinel> anySentinel() {
    return Optional.of(scheduler.pick(cluster.sentinels())).filter(SimSentinel::isAlive);
  }

  boolean awaitsSave(CopyLocation copy) {
    runningSaves.keySet().removeIf(SimRespConnection::isLost);
    return runningSaves.containsValue(copy);
  }
}
