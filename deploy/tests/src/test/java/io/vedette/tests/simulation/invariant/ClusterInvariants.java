package io.vedette.tests.simulation.invariant;

import io.vedette.control.message.CatchUp;
import io.vedette.control.message.CaughtUp;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Voters;
import io.vedette.tests.simulation.SimulationAborted;
import io.vedette.tests.simulation.server.CopyInspector;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.workload.SimViolation;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SentPeerMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Checks the safety invariants of a cluster at each protocol event, and every few milliseconds. A
 * violation ends the run. The sentinels must keep their directories.
 */
public final class ClusterInvariants {
  private static final long PERIOD_US = 50_000;

  private final SimCluster cluster;
  private final Scheduler scheduler;
  private final ConsensusInvariants consensus;
  private final TransactionInvariants transactions = new TransactionInvariants();
  private final AcknowledgedAppends appends;

  /** For each copy, the epoch of the last fence outside a handover that was sent to it. */
  private final Map<List<String>, Long> failoverFences = new HashMap<>();

  /** For each shard, the first answer of its master in the last handover. */
  private final Map<String, FenceAck> handovers = new HashMap<>();

  /** For each shard, the last answer to such a fence. */
  private final Map<String, FenceAck> failoverAnswers = new HashMap<>();

  /**
   * By a target's history and a position in its source: its offset when first asked to catch up.
   */
  private final Map<List<Object>, Long> importedOffsets = new HashMap<>();

  private boolean isCheckScheduled;

  public ClusterInvariants(SimCluster cluster, AcknowledgedAppends appends) {
    this.cluster = cluster;
    this.appends = appends;
    scheduler = cluster.network().scheduler();
    consensus = new ConsensusInvariants(cluster);
  }

  static void require(boolean isMet, String violation, Object... arguments) {
    if (!isMet) {
      throw new SimulationAborted(
          SimViolation.Kind.INVARIANT, String.format(Locale.ROOT, violation, arguments));
    }
  }

  /** Call this before the cluster starts. */
  public void start() {
    cluster.network().observe(this::onEvent);
    poll();
  }

  private void poll() {
    checkState();
    scheduler.after(PERIOD_US, this::poll);
  }

  private void onEvent(ProtocolEvent event) {
    try {
      checkMessage(event);
    } catch (SimulationAborted e) {
      // The sender's code must not get to handle the exception.
      scheduler.after(
          0,
          () -> {
            throw e;
          });
    }
    if (!isCheckScheduled
        && (!event.kind().isRoutine() || event.kind() == ProtocolEvent.Kind.CLIENT_ACK)) {
      isCheckScheduled = true;
      scheduler.after(0, this::checkState);
    }
  }

  private void checkMessage(ProtocolEvent event) {
    if (event.message() != null && event.sender() instanceof SimSentinel sentinel) {
      consensus.onSent(sentinel, event.receiver(), event.message());
    }
    if (event.kind() == ProtocolEvent.Kind.REPLICA_ACK) {
      appends.recordEpochs((SimNode) event.sender());
      // The master can be gone by the time its reply reaches the client.
      if (event.receiver() instanceof SimNode master) {
        appends.recordEpochs(master);
      }
    }
    switch (event.message()) {
      case SentPeerMessage sent -> transactions.onSent(event, sent, this::copies);
      case Fence fence when !fence.handover() -> {
        failoverFences.put(List.of(fence.shard(), event.receiver().host()), fence.epoch());
        // If the master fails before its handover is complete, a failover can use the same epoch.
        handovers.computeIfPresent(
            fence.shard(), (_, ack) -> ack.asked() == fence.epoch() ? null : ack);
      }
      case FenceAck ack
          when ack.epoch() == ack.asked()
              && ack.asked() == failoverFences.getOrDefault(List.of(ack.shard(), ack.node()), 0L) ->
          onFailoverAnswer(ack);
      case FenceAck ack
          when ack.role() == CopyRole.MASTER
              && isFromAppointedMaster(ack)
              && ack.asked() > failoverFences.getOrDefault(List.of(ack.shard(), ack.node()), 0L) ->
          handovers.merge(
              ack.shard(), ack, (first, next) -> next.asked() > first.asked() ? next : first);
      case CatchUp request when appends.isPromised() -> {
        checkSlotSource(request);
        recordImported(request);
      }
      case CaughtUp reply -> checkSlotTarget(reply);
      case null, default -> {}
    }
  }

  /** A replaced master that has missed the new topology also answers as a master. */
  private boolean isFromAppointedMaster(FenceAck ack) {
    return consensus
        .committed()
        .shard(ack.shard())
        .filter(it -> it.master().equals(ack.node()))
        .isPresent();
  }

  /** An election needs the answer of a member, because the master may not know any other copy. */
  private void onFailoverAnswer(FenceAck ack) {
    ShardCopies copies = copies();
    if (copies
        .topology()
        .shard(ack.shard())
        .filter(it -> it.voters().isMember(ack.node()))
        .isPresent()) {
      failoverAnswers.merge(
          ack.shard(), ack, (last, next) -> next.asked() > last.asked() ? next : last);
      checkMasterHasStopped(ack, copies);
    }
  }

  /** A copy forgets its fence in a restart, and could then confirm a write of the old master. */
  private static void checkMasterHasStopped(FenceAck ack, ShardCopies copies) {
    // The answer no longer counts once a later leader has committed.
    if (copies.topology().version().epoch() < ack.asked()) {
      copies
          .of(ack.shard())
          .filter(copies::isAppointed)
          .forEach(master ->
              require(
                  !master.mayAcknowledge(),
                  "%s has answered the fence of epoch %s, but %s may confirm writes",
                  ack.node(),
                  ack.asked(),
                  master));
    }
  }

  /**
   * A transaction may span moving and staying keys, so the source must keep what the target gets.
   */
  private void checkSlotSource(CatchUp request) {
    ShardCopies copies = copies();
    for (CopyInspector source : copies.all()) {
      if (copies.isAppointed(source)
          && source.role().isHandingOver()
          && copies.topology().version().epoch() < request.epoch()
          && source.progress().replId().equals(request.replicationId())) {
        for (CopyInspector copy : copies.electable(source.shard())) {
          require(
              copy.progress().appliedOffset() >= source.writtenOffset(),
              "%s could be elected, but lacks writes that %s hands over with its slots",
              copy,
              source);
        }
      }
    }
  }

  private void recordImported(CatchUp request) {
    ShardCopies copies = copies();
    copies
        .of(request.shard())
        .filter(copies::isAppointed)
        .forEach(target ->
            importedOffsets.putIfAbsent(
                List.of(target.progress().replId(), request.replicationId(), request.offset()),
                target.writtenOffset()));
  }

  /** The target's reply lets the slots change owner, so a failover must keep what it imported. */
  private void checkSlotTarget(CaughtUp reply) {
    ShardCopies copies = copies();
    for (CopyInspector target : copies.of(reply.shard()).filter(copies::isAppointed).toList()) {
      long imported =
          importedOffsets.getOrDefault(
              List.of(target.progress().replId(), reply.replicationId(), reply.offset()), 0L);
      for (CopyInspector copy : copies.electable(reply.shard())) {
        require(
            !target.node().host().equals(reply.node())
                || copy.progress().appliedOffset() >= imported,
            "%s could be elected, but lacks writes that %s has imported with its slots",
            copy,
            target);
      }
    }
  }

  private void checkState() {
    isCheckScheduled = false;
    consensus.checkCandidates();
    ShardCopies copies = copies();
    for (CopyInspector copy : copies.all()) {
      SlotSet served = copy.servedSlots();
      require(
          served.isEmpty()
              || copies.isAppointed(copy)
                  && served
                      .without(copies.topology().shard(copy.shard()).orElseThrow().slots())
                      .isEmpty(),
          "%s serves slots that topology %s gives to another master",
          copy,
          copies.topology().version());
      if (!served.isEmpty()) {
        checkVoters(copy, copies.topology().shard(copy.shard()).orElseThrow());
      }
    }
    failoverAnswers.values().forEach(ack -> checkMasterHasStopped(ack, copies));
    handovers.values().forEach(ack -> checkSuccessor(ack, copies));
    appends.follow(copies.topology());
    appends.checkElectable(copies);
  }

  /** An election finds every confirmed write only if the master counts the same voters. */
  private static void checkVoters(CopyInspector master, Shard committed) {
    Voters counted = master.knownShard().orElseThrow().voters();
    Set<String> electing = committed.voters().nodes();
    require(
        counted.nodes().equals(electing) || counted.next().equals(electing),
        "%s confirms writes with %s, but an election would count %s",
        master,
        counted,
        electing);
  }

  /** A handover loses no write under any policy. */
  private static void checkSuccessor(FenceAck master, ShardCopies copies) {
    if (copies
        .topology()
        .shard(master.shard())
        .filter(it -> it.epoch() == master.asked())
        .isPresent()) {
      copies
          .of(master.shard())
          .filter(copies::isAppointed)
          .forEach(successor ->
              require(
                  successor.progress().appliedOffset() >= master.progress().appliedOffset(),
                  "%s lacks %s bytes that %s had at its handover",
                  successor,
                  master.progress().appliedOffset() - successor.progress().appliedOffset(),
                  master.node()));
    }
  }

  private ShardCopies copies() {
    return ShardCopies.of(cluster, consensus.committed());
  }
}
