package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.admission.CutHolds;
import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.reply.WriteConfirmation;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationDirectives;
import io.vedette.node.subsystem.replication.common.HandshakeSettings;
import io.vedette.node.subsystem.transaction.common.OperationRunner;
import io.vedette.node.subsystem.transaction.common.ProxyResults;
import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.coordinator.CommitDelivery;
import io.vedette.node.subsystem.transaction.coordinator.RunningTransactions;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Demoted;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Drain;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Unreachable;
import io.vedette.node.subsystem.transaction.forwarding.MessageForwarder;
import io.vedette.node.subsystem.transaction.forwarding.MessageReceiver;
import io.vedette.node.subsystem.transaction.isolation.KeyIsolation;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Abort;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Barrier;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Commit;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Forward;
import io.vedette.node.subsystem.transaction.message.PeerMessage.ForwardResult;
import io.vedette.node.subsystem.transaction.message.PeerMessage.LeaseReleased;
import io.vedette.node.subsystem.transaction.message.PeerMessage.LeaseRevoked;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Refused;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Request;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Running;
import io.vedette.node.subsystem.transaction.participant.KeyReservations;
import io.vedette.node.subsystem.transaction.participant.TransactionParticipant;
import io.vedette.node.subsystem.transaction.peer.PeerConnector;
import io.vedette.node.subsystem.transaction.peer.PeerConnectorAdapter;
import io.vedette.node.subsystem.transaction.peer.PeerLinks;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.transaction.CommitRecords;
import io.vedette.store.transaction.Lock;
import io.vedette.transport.Dialer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Connects cross-shard transactions (two-phase commit) to a shard copy. Commands, messages and
 * timers only queue work. One message then processes the queue, so many transactions share one
 * write to each peer, one replica acknowledgment and one fsync (group commit).
 */
public final class TransactionSubsystem implements Subsystem {
  /** The Prometheus metrics. The last two keep the names of earlier releases. */
  private static final String METRICS =
      """
      transaction_locks vedette_transaction_locks 1 Cross-shard transactions that hold a lock here
      transaction_commit_records vedette_transaction_commit_records 1 Commit records that participants have not acknowledged
      transaction_memory vedette_transaction_memory_bytes 1 Memory of locks and commit records
      lent_keys_loans vedette_loans 1 Alias of vedette_transaction_locks
      lent_keys_orphans vedette_loan_orphans_total 1 Inquiries about in-doubt transactions
      """;

  public static final SubsystemDescriptor DESCRIPTOR = new SubsystemDescriptor(List.of(), METRICS);

  /** The maximum time spent on transactions before yielding to socket I/O. */
  private static final long SLICE_NS = 5_000_000;

  /** How long new transactions are refused after a request to hand over. Sentinels repeat it. */
  private static final long DRAIN_MS = 100;

  /** How long a handover that moves no slots waits for running transactions. */
  private static final long MAX_DRAIN_WAIT_MS = 400;

  /** The message that processes the queued work. At most one is pending. */
  private enum ProcessQueue implements SubsystemMessage {
    INSTANCE
  }

  /** The timer that posts the tasks which have waited for socket I/O. */
  private enum AfterIo implements SubsystemMessage {
    INSTANCE
  }

  private final ShardCopyContext copy;
  private final List<Runnable> afterIo = new ArrayList<>();
  private final BooleanSupplier isAppointed;
  private final ProxyResults results = new ProxyResults();
  private final TransactionContext context;
  private final TransactionParticipant participant;
  private final RunningTransactions coordinator;
  private final CommitDelivery delivery;
  private final KeyReservations reservations;
  private final MessageForwarder forwarder;
  private final MessageReceiver receiver;
  private boolean isScheduled;
  private boolean isTickPosted;
  private boolean isDraining;
  private long drainSinceMs;
  private long drainUntilMs;

  /**
   * Creates the subsystem.
   *
   * @param isMasterUp whether the sentinels consider the master of a shard alive
   * @param isAppointed whether the sentinels have made this copy the master
   */
  public TransactionSubsystem(
      ShardCopyContext copy,
      String shard,
      Replication replication,
      WriteConfirmation confirmation,
      EvictionHook evictor,
      KeyIsolation isolation,
      InternalCommands commands,
      CutHolds cuts,
      PeerConnector connector,
      Predicate<Shard> isMasterUp,
      BooleanSupplier isAppointed) {
    this.copy = copy;
    this.isAppointed = isAppointed;
    PeerLinks peers =
        new PeerLinks(
            shard,
            connector,
            // Without a lease, this copy may be cut off from the sentinels and their reports.
            peer -> copy.state().mayAcknowledge() && isMasterUp.test(peer),
            () -> handshake(replication).identification(),
            copy.clock()::monotonicMs,
            this::schedule,
            this::onUnreachable);
    context =
        new TransactionContext(
            copy,
            shard,
            replication,
            isolation,
            commands,
            cuts,
            peers,
            evictor,
            this::schedule,
            this::postAfterIo);
    OperationRunner runner = new OperationRunner(context);
    participant = new TransactionParticipant(context, runner);
    delivery = new CommitDelivery(context);
    coordinator = new RunningTransactions(context, delivery, runner, results, confirmation);
    reservations = new KeyReservations(context, results);
    forwarder =
        new MessageForwarder(context, confirmation, this::sendToAnyShard, coordinator.idPrefix());
    receiver = new MessageReceiver(context, runner, this::sendToAnyShard);
    PeerInput input = new PeerInput(context, this::onMessage, this::onUnreachable);
    copy.commands()
        .register("vedette|transact", coordinator::accept)
        .register("vedette|watched", context.watches::register)
        .register("vedette|peer", input::handle)
        .register("vedette|locks", KeyReservations::announce)
        .register("vedette|reserve", reservations::reserve)
        .register("vedette|release", reservations::release)
        .register("vedette|pause-forwarding", forwarder::pause)
        .register("vedette|resume-forwarding", forwarder::resume);

    copy.messages().register(ProcessQueue.class, _ -> process());
    copy.messages()
        .register(
            AfterIo.class,
            _ -> {
              afterIo.forEach(context::post);
              afterIo.clear();
            });
    copy.clients().onLeave(input::onClosed);
    copy.clients().onLeave(context.watches::onClosed);
    copy.clients().onLeave(reservations::onClosed);
    copy.clients().onLeave(forwarder::onClosed);
  }

  /** Returns the connector that reaches the masters of other shards over the network. */
  public static PeerConnector connector(ShardCopyContext copy, Dialer dialer) {
    return new PeerConnectorAdapter(
        dialer, () -> copy.settings().get(ReplicationDirectives.BIND_SOURCE_ADDR));
  }

  private static HandshakeSettings handshake(Replication replication) {
    return replication.settings().handshake(replication.runId(), 0, Optional.empty(), "");
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.CLUSTER) {
      CommitRecords records = copy.keyspace().commitRecords();
      out.count("transaction_locks", context.locks.all().size())
          .count("transaction_commit_records", records.all().size())
          .count("transaction_memory", context.locks.memoryBytes() + records.memoryBytes())
          .count("lent_keys_loans", context.locks.all().size())
          .count("lent_keys_orphans", participant.inquiries());
    }
  }

  // ---- input

  private void postAfterIo(Runnable task) {
    if (afterIo.isEmpty()) {
      copy.ports().schedule(0, AfterIo.INSTANCE);
    }
    afterIo.add(task);
  }

  private void sendToAnyShard(String shard, PeerMessage message) {
    if (shard.equals(context.shard())) {
      onMessage(shard, message);
    } else {
      context.send(shard, message);
    }
  }

  private void onMessage(String shard, PeerMessage message) {
    Refusal busy = context.commands.busyRefusal();
    if (busy != null && message instanceof Request) {
      // Refuse at once. A queued task would wait for the busy script, and the coordinator would
      // hold its locks in the meantime.
      context.send(shard, new Refused(message.id(), new Failure.Rejected(busy)));
      return;
    }
    context.post(() -> {
      if (!context.isMaster()) {
        return;
      }
      switch (message) {
        case Request _, Commit _, Abort _, Running _, Barrier _ -> participant.on(shard, message);
        case Forward request -> receiver.onRequest(shard, request);
        case LeaseReleased _ -> receiver.onLeaseReleased(message.id());
        case ForwardResult result -> forwarder.onResult(result);
        case LeaseRevoked _ -> forwarder.onLeaseRevoked(shard, message.id());
        default -> coordinator.on(shard, message);
      }
    });
  }

  private void onUnreachable(String shard) {
    context.post(() -> {
      coordinator.broadcast(new Unreachable(shard));
      participant.onUnreachable(shard);
      delivery.onUnreachable(shard);
      forwarder.onUnreachable(shard);
      receiver.onUnreachable(shard);
    });
  }

  /** Applies a topology after the copy has assumed its role in it. */
  public void onTopology(Topology topology) {
    if (!topology.version().isNewerThan(context.topology().version())) {
      return;
    }
    // The locks of a standby's transactions do not exclude each other.
    boolean leavesStandby =
        context.topology().site().role() == SiteRole.STANDBY
            && topology.site().role() != SiteRole.STANDBY;
    context.onTopology(topology);
    if (leavesStandby || !isAppointed.getAsBoolean()) {
      reset();
    }
    if (isAppointed.getAsBoolean()) {
      forwarder.onTopology();
      context.post(this::recover);
    }
  }

  @Override
  public void onMasterChanged(Optional<Endpoint> master) {
    if (master.isPresent()) {
      reset();
      copy.ports().resumeAll().run();
    }
  }

  private void reset() {
    coordinator.broadcast(new Demoted());
    participant.reset();
    reservations.reset();
    delivery.reset();
    forwarder.reset();
    receiver.refuseBlocked();
    context.durability.clear();
    context.peers.close();
    results.flush();
  }

  @Override
  public void tick() {
    if (isDraining && context.nowMs() >= drainUntilMs) {
      isDraining = false;
      context.draining(false);
      forwarder.updateAdmission();
    }
    context.peers.tick();
    if (!isTickPosted && !isQuiescent()) {
      isTickPosted = true;
      context.post(this::onTick);
    }
  }

  @Override
  public long idleUntilMs() {
    return !isDraining && isQuiescent() && context.peers.isIdle() ? TickPacer.IDLE : TickPacer.BUSY;
  }

  private boolean isQuiescent() {
    return context.queue.isEmpty()
        && reservations.isEmpty()
        && (!context.isMaster()
            || context.locks.isEmpty()
                && coordinator.isIdle()
                && forwarder.isIdle()
                && context.durability.isEmpty()
                && copy.keyspace().commitRecords().all().isEmpty());
  }

  private void onTick() {
    isTickPosted = false;
    context.queue.tick();
    reservations.tick();
    if (context.isMaster()) {
      context.locks.tick();
      if (!context.isStandbyMaster()) {
        context.durability.repeatRequests();
      }
      coordinator.tick();
      participant.tick();
      forwarder.tick();
      receiver.tick();
      recover();
    }
  }

  private void recover() {
    if (context.commands.mayRead()) {
      delivery.tick();
    }
  }

  // ---- handover

  /**
   * Refuses new transactions for a moment and returns whether the running ones allow a handover.
   *
   * <p>A new master inherits locks and commit records, so waiting only spares clients an error.
   * Slots move without them: no key of those slots may be locked, and a shard that gives up its
   * last slots, and may be removed next, must have no commit record.
   *
   * @param leaving the slots that may be about to move
   */
  public boolean drain(SlotSet leaving) {
    if (context.stream.isReplica()) {
      return true;
    }
    long nowMs = context.nowMs();
    drainUntilMs = nowMs + DRAIN_MS;
    if (!isDraining) {
      isDraining = true;
      drainSinceMs = nowMs;
      context.draining(true);
      forwarder.updateAdmission();
      coordinator.broadcast(new Drain());
      participant.refuseWaiting();
      receiver.revokeLeases();
    }
    context.durability.repeatRequests();
    schedule();
    boolean isDurable = !context.durability.hasRecords() && !participant.hasDecisions();
    boolean isIdle =
        isDurable
            && context.durability.isEmpty()
            && coordinator.isIdle()
            && context.outbox().isEmpty()
            && receiver.isIdle()
            && !context.hasTasks();
    if (!isIdle && nowMs - drainSinceMs < MAX_DRAIN_WAIT_MS) {
      return false;
    }
    receiver.refuseBlocked();
    return leaving.isEmpty() || isDurable && mayMove(leaving);
  }

  /** Whether a change of master could lose Pub/Sub messages that other shards are forwarding. */
  public boolean expectsMessages() {
    return context.isMaster() && !receiver.isIdle();
  }

  private boolean mayMove(SlotSet leaving) {
    boolean areLastSlots =
        context
            .topology()
            .shard(context.shard())
            .filter(own -> own.slots().without(leaving).isEmpty())
            .isPresent();
    return (!areLastSlots || copy.keyspace().commitRecords().all().isEmpty())
        && context.locks.all().stream().noneMatch(lock -> covers(lock, leaving));
  }

  private boolean covers(Lock lock, SlotSet slots) {
    KeyPlacement placement = copy.state().placement();
    return lock.scope().isWholeShard()
        || lock.scope().keys().stream()
            .anyMatch(key -> slots.contains(placement.slotOf(RespArrayBuilder.bytes(key))));
  }

  // ---- work

  @Override
  public Runnable afterMessageHook() {
    return () -> {
      if (!isScheduled && hasWork()) {
        schedule();
      }
    };
  }

  private boolean hasWork() {
    return (context.hasTasks()
            || context.queue.hasWork()
            || forwarder.hasNewMessages()
            || receiver.hasUnlockedBatch()
            || context.durability.hasReady()
            || coordinator.mayResumeCommits()
            || participant.hasDecisions() && context.commands.mayWrite())
        && !isSuspended();
  }

  /** Whether a short pause keeps tasks waiting. Refusing them would cost their clients a retry. */
  private boolean isSuspended() {
    return context.commands.isScriptPaused()
        || context.cuts.pausesWrites()
        || context.replicas.throttlesWrites();
  }

  private void schedule() {
    if (!isScheduled) {
      isScheduled = true;
      copy.ports().inbox().tell(ProcessQueue.INSTANCE);
    }
  }

  private void process() {
    long untilNs = copy.clock().monotonicNs() + SLICE_NS;
    boolean isBudgetExhausted = false;
    while (!isBudgetExhausted && !isSuspended() && step()) {
      isBudgetExhausted = copy.clock().monotonicNs() - untilNs >= 0;
    }
    context.peers.flush();
    results.flush();
    if (isBudgetExhausted) {
      // Use a timer to yield to socket I/O.
      copy.ports().schedule(0, ProcessQueue.INSTANCE);
    } else {
      isScheduled = false;
    }
  }

  /** Does one piece of work; returns false if there is none. Releasing locks goes first. */
  private boolean step() {
    if (participant.hasDecisions() && context.commands.mayWrite()) {
      participant.applyDecision();
    } else if (receiver.hasUnlockedBatch()) {
      receiver.publishUnlockedBatches();
    } else if (forwarder.hasNewMessages()) {
      forwarder.awaitConfirmation();
    } else if (coordinator.mayResumeCommits()) {
      coordinator.resumeCommit();
    } else if (context.hasTasks()) {
      context.pollTask().run();
    } else if (context.queue.hasWork()) {
      context.queue.grant();
    } else {
      return context.durability.runReady();
    }
    return true;
  }
}
