package io.vedette.node.subsystem.transaction.common;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.CutHolds;
import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.subsystem.confirm.ConfirmDirectives;
import io.vedette.node.subsystem.pubsub.HeldMessages;
import io.vedette.node.subsystem.pubsub.MessageOutbox;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.master.ConnectedReplicas;
import io.vedette.node.subsystem.transaction.isolation.KeyIsolation;
import io.vedette.node.subsystem.transaction.isolation.TransactionScripts;
import io.vedette.node.subsystem.transaction.isolation.WatchTokens;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.node.subsystem.transaction.peer.PeerLinks;
import io.vedette.node.subsystem.transaction.workspace.MemoryReservation;
import io.vedette.node.subsystem.transaction.workspace.PrivateExecutor;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.LockQueue;
import io.vedette.store.transaction.LockScope;
import io.vedette.store.transaction.LockTable;
import io.vedette.store.transaction.TransactionRecords;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The state and services that the coordinator and participant roles of one shard copy share.
 * Confined to the shard's thread.
 */
public final class TransactionContext {
  /** How long a transaction may wait for its next event, unless confirm-timeout-ms is longer. */
  private static final long STEP_TIMEOUT_MS = 5_000;

  public final ShardCopyContext copy;
  public final WriteStream stream;
  public final LockTable locks;
  public final LockQueue queue;
  public final TransactionScripts scripts;
  public final InternalCommands commands;
  public final CutHolds cuts;
  public final DurableSteps durability;
  public final WatchTokens watches = new WatchTokens();
  public final PeerLinks peers;
  public final EvictionHook memory;
  public final ConnectedReplicas replicas;

  private final String shard;
  private final Replication replication;
  private final Runnable wake;
  private final HeldMessages messages;
  private final Consumer<Runnable> afterIo;

  /** Created on first use, because many copies never take part in a transaction. */
  private PrivateExecutor executor;

  /** The context for the next script. A paused script keeps its own. */
  private Execution spareExecution;

  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();

  /**
   * An internal session that carries the client's confirmation policy into the admission checks.
   */
  private final Session client = InternalCommands.newSession(0, "", "");

  /** The memory that this shard has reserved as a participant, by transaction. */
  private final Map<String, MemoryReservation> reservations = new HashMap<>();

  private Topology topology = Topology.none();
  private boolean isDraining;
  private long stepTimeoutMs;

  /**
   * Creates the context.
   *
   * @param wake asks for the posted tasks to be run
   * @param afterIo posts a task once the shard has served its sockets
   */
  public TransactionContext(
      ShardCopyContext copy,
      String shard,
      Replication replication,
      KeyIsolation isolation,
      InternalCommands commands,
      CutHolds cuts,
      PeerLinks peers,
      EvictionHook memory,
      Runnable wake,
      Consumer<Runnable> afterIo) {
    this.afterIo = afterIo;
    this.memory = memory;
    this.copy = copy;
    this.shard = shard;
    this.peers = peers;
    this.wake = wake;
    this.stream = replication;
    this.replication = replication;
    this.replicas = replication.replicas();
    this.locks = copy.keyspace().locks();
    this.queue = isolation.queue();
    this.scripts = isolation.scripts();
    this.messages = isolation.messages();
    this.commands = commands;
    this.cuts = cuts;
    this.durability = new DurableSteps(copy, replication);
    copy.settings()
        .subscribe(ConfirmDirectives.TIMEOUT, ms -> stepTimeoutMs = Math.max(ms, STEP_TIMEOUT_MS));
  }

  public String shard() {
    return shard;
  }

  public Topology topology() {
    return topology;
  }

  public void onTopology(Topology topology) {
    this.topology = topology;

    peers.onTopology(topology);
  }

  public long nowMs() {
    return copy.clock().monotonicMs();
  }

  /** Returns when a step that begins now times out. */
  public long stepDeadlineMs() {
    return nowMs() + stepTimeoutMs();
  }

  public long stepTimeoutMs() {
    return replication.disk().extendTimeoutMs(stepTimeoutMs);
  }

  public void send(String to, PeerMessage message) {
    peers.send(to, message);
  }

  public PrivateExecutor executor() {
    if (executor == null) {
      executor =
          new PrivateExecutor(
              copy,
              commands,
              task -> {
                messages.hold();
                task.run();
                messages.drop();
              });
    }
    return executor;
  }

  /**
   * Returns a context for a script or a command without keys. Pass it to {@link #recycleExecution}.
   */
  public Execution takeExecution() {
    Execution taken = spareExecution;
    spareExecution = null;
    if (taken == null) {
      taken = new Execution(copy.keyspace(), copy.server(), ReplyBuffer.limited(), _ -> {});
      taken.events(copy.events());
    }
    taken.mayBlock(false);
    return taken;
  }

  public void recycleExecution(Execution execution) {
    spareExecution = execution;
  }

  public boolean owns(String key) {
    return copy.state().owns(copy.state().placement().slotOf(RespArrayBuilder.bytes(key)));
  }

  public boolean ownsAll(Collection<String> keys) {
    for (String key : keys) {
      if (!owns(key)) {
        return false;
      }
    }
    return true;
  }

  public MessageOutbox outbox() {
    return messages.outbox();
  }

  /** Performs a step of a transaction's message barrier on this shard. */
  public void passBarrier(PeerMessage.Barrier barrier, Runnable passed) {
    if (locks.get(barrier.id()) instanceof Lock lock) {
      lock.setBlocksForwardedMessages(!barrier.flushes());
    }
    if (barrier.flushes()) {
      outbox().afterQueued(passed);
    } else {
      passed.run();
    }
  }

  // ---- tasks

  /** Runs a task after the current one, and never while a script is paused. */
  public void post(Runnable task) {
    tasks.add(task);
    wake.run();
  }

  public void postAfterIo(Runnable task) {
    afterIo.accept(task);
  }

  public boolean hasTasks() {
    return !tasks.isEmpty();
  }

  public Runnable pollTask() {
    return tasks.poll();
  }

  // ---- admission

  /**
   * Whether this copy is the master of a standby. It takes part only in transactions that read, and
   * does not isolate them from the archive's writes.
   */
  public boolean isStandbyMaster() {
    return replication.isRelay() && topology.site().role() == SiteRole.STANDBY;
  }

  /** Whether this copy takes part in transactions. */
  public boolean isMaster() {
    return !stream.isReplica() || isStandbyMaster();
  }

  public boolean mayRead() {
    return isMaster() && commands.mayServe();
  }

  public boolean isDraining() {
    return isDraining;
  }

  /** Sets whether new work is refused because a handover waits. */
  public void draining(boolean isDraining) {
    this.isDraining = isDraining;
  }

  /**
   * Returns why this shard cannot participate in a transaction now, or null. A commit is never
   * subject to these checks.
   *
   * @param isCrossShard whether other shards participate
   */
  public Refusal refusal(boolean isWrite, boolean isCrossShard, ConfirmPolicy policy) {
    SiteRole site = topology.site().role();
    if (!site.ownsStreams() && (isWrite || site != SiteRole.STANDBY)) {
      return site.writeRefusal();
    }
    if (isDraining) {
      return TransactionErrors.retry(shard + " is handing over");
    }
    if (!(isWrite ? commands.mayWrite() : mayRead())) {
      return TransactionErrors.retry(shard + " is paused or has no master");
    }
    if (!isWrite) {
      return null;
    }
    client.confirmedBy(policy);
    Refusal refusal = copy.state().proxiedDiskRefusal();
    refusal = refusal == null ? copy.state().writeRefusal(client) : refusal;
    if (refusal != null) {
      return refusal.is(ErrorCode.READONLY) || refusal.is(ErrorCode.MASTERDOWN)
          ? TransactionErrors.retry(shard + " has no master")
          : refusal;
    }
    return isCrossShard ? durability.refusal(shard) : null;
  }

  // ---- locks

  /** Returns a new timestamp. Its low bits hold the shard's index, so that it is unique. */
  public long nextTimestamp() {
    int index = topology.shard(shard).map(topology.shards()::indexOf).orElse(0);
    queue.advanceClock((queue.clock() / Topology.MAX_SHARDS + 1) * Topology.MAX_SHARDS + index);
    return queue.clock();
  }

  /**
   * Whether a lock can be taken now. A standby ignores the primary's locks, which only the archive
   * releases.
   */
  public boolean isFree(String id, long timestamp, LockScope scope) {
    return isStandbyMaster() || queue.isFree(id, timestamp, scope);
  }

  /** Takes or extends a transaction's lock, which the queue must have granted. */
  public Lock lock(
      String id, String coordinator, LockScope scope, long timestamp, Runnable wounded) {
    Lock lock = locks.get(id);
    if (lock != null) {
      locks.extend(lock, scope);
      return lock;
    }
    lock = new Lock(id, coordinator, 0, scope, false);
    lock.setWoundable(timestamp, wounded);
    locks.put(lock);
    return lock;
  }

  /** Whether a transaction has locked a key of this shard. */
  public boolean holdsLock(String id, String key) {
    Lock lock = locks.get(id);
    return lock != null
        && (lock.scope().isWholeShard() ? owns(key) : lock.scope().keys().contains(key));
  }

  // ---- records

  /** Appends a record to the replication stream. */
  public void log(byte[] record) {
    byte[] command = TransactionRecords.toCommand(record);
    stream.append(Math.max(0, stream.log().selectedDatabase()), command, 0, command.length);
  }

  /**
   * Appends a record that changes nothing. Once a majority has it, this copy is known to be the
   * current master, and no later master can have a different history up to here. A new master needs
   * that proof before it acts on what it has inherited, or on the absence of a record.
   */
  public void logBarrier() {
    log(TransactionRecords.forget(""));
  }

  /** Returns a participant's reservation, which lasts until the transaction is unlocked. */
  public MemoryReservation memoryOf(String id) {
    return reservations.computeIfAbsent(id, _ -> new MemoryReservation(memory));
  }

  void releaseMemory(String id) {
    MemoryReservation reservation = reservations.isEmpty() ? null : reservations.remove(id);
    if (reservation != null) {
      reservation.release();
    }
  }

  public void releaseAllMemory() {
    reservations.values().forEach(MemoryReservation::release);
    reservations.clear();
  }

  /** Releases a transaction's lock, if it holds one. A prepared lock needs a writable stream. */
  public void unlock(String id) {
    releaseMemory(id);
    Lock lock = locks.remove(id);
    if (lock != null) {
      queue.onUnlocked();
      if (lock.isPrepared()) {
        log(TransactionRecords.unlock(id));
      }
    }
  }
}
