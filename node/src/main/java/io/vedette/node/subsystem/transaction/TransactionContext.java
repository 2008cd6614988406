package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.confirm.ConfirmDirectives;
import io.vedette.node.subsystem.cut.CutHolds;
import io.vedette.node.subsystem.replication.ConnectedReplicas;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.command.Session;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.LockQueue;
import io.vedette.store.transaction.LockTable;
import io.vedette.store.transaction.TransactionRecords;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The state and services that the coordinator and participant roles of one shard copy share.
 * Confined to the shard's thread.
 */
final class TransactionContext {
  /** How long a transaction may wait for its next event, unless confirm-timeout-ms is longer. */
  private static final long STEP_TIMEOUT_MS = 5_000;

  final ShardCopyContext copy;
  final WriteStream stream;
  final LockTable locks;
  final LockQueue queue;
  final SpeculativeExecution speculation;
  final InternalCommands commands;
  final CutHolds cuts;
  final DurabilityWaits durability;
  final WatchTokens watches = new WatchTokens();
  final PeerLinks peers;
  final EvictionHook memory;
  final ConnectedReplicas replicas;

  private final String shard;
  private final Runnable wake;
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();

  /** A stand-in session that carries the client's confirmation policy into the admission checks. */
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
   */
  TransactionContext(
      ShardCopyContext copy,
      String shard,
      Replication replication,
      Durability disk,
      KeyIsolation isolation,
      InternalCommands commands,
      CutHolds cuts,
      PeerLinks peers,
      EvictionHook memory,
      Runnable wake) {
    this.memory = memory;
    this.copy = copy;
    this.shard = shard;
    this.peers = peers;
    this.wake = wake;
    this.stream = replication;
    this.replicas = replication.replicas();
    this.locks = copy.keyspace().locks();
    this.queue = isolation.queue();
    this.speculation = isolation.speculation();
    this.commands = commands;
    this.cuts = cuts;
    this.durability = new DurabilityWaits(copy, replication, disk);
    copy.settings()
        .subscribe(ConfirmDirectives.TIMEOUT, ms -> stepTimeoutMs = Math.max(ms, STEP_TIMEOUT_MS));
  }

  String shard() {
    return shard;
  }

  Topology topology() {
    return topology;
  }

  void onTopology(Topology now) {
    topology = now;

    peers.onTopology(now);
  }

  long nowMs() {
    return copy.clock().monotonicMs();
  }

  /** Returns when a step that begins now times out. */
  long stepDeadlineMs() {
    return nowMs() + stepTimeoutMs;
  }

  boolean owns(String key) {
    return copy.state().owns(Slots.slotOf(RespArrayBuilder.bytes(key)));
  }

  boolean ownsAll(Collection<String> keys) {
    for (String key : keys) {
      if (!owns(key)) {
        return false;
      }
    }
    return true;
  }

  // ---- tasks

  /** Runs a task after the current one, and never while a script is paused. */
  void post(Runnable task) {
    tasks.add(task);
    wake.run();
  }

  /** Schedules a flush of messages, results and inquiries that were queued outside a task. */
  void wake() {
    wake.run();
  }

  boolean hasTasks() {
    return !tasks.isEmpty();
  }

  Runnable pollTask() {
    return tasks.poll();
  }

  // ---- admission

  /** Sets whether new work is refused because a handover waits. */
  void draining(boolean now) {
    isDraining = now;
  }

  /**
   * Returns why this shard cannot participate in a transaction now, or null. A commit is never
   * subject to these checks.
   *
   * @param isCrossShard whether other shards participate
   */
  String refusal(boolean isWrite, boolean isCrossShard, ConfirmPolicy policy) {
    if (isDraining) {
      return TransactionErrors.retry(shard + " is handing over");
    }
    if (!(isWrite ? commands.mayWrite() : commands.mayRead())) {
      return TransactionErrors.retry(shard + " is paused or has no master");
    }
    if (!isWrite) {
      return null;
    }
    client.confirmedBy(policy);
    String refusal = copy.state().diskRefusal();
    refusal = refusal == null ? copy.state().writeRefusal(client) : refusal;
    if (refusal != null) {
      return refusal.startsWith("READONLY")
          ? TransactionErrors.retry(shard + " has no master")
          : refusal;
    }
    String unsafe = isCrossShard ? durability.whyNoMajority() : null;
    return unsafe == null ? null : TransactionErrors.retry(shard + " " + unsafe);
  }

  /** Runs commands with an earlier time for expiry. A later time has no effect. */
  void runAsOf(long timeMs, Runnable commands) {
    long nowMs = copy.keyspace().nowMs();
    copy.keyspace().advanceTo(Math.min(timeMs, nowMs));
    commands.run();
    copy.keyspace().advanceTo(nowMs);
  }

  // ---- records

  /** Appends a record to the replication stream. */
  void log(byte[] record) {
    byte[] command = TransactionRecords.toCommand(record);
    stream.append(Math.max(0, stream.log().selectedDatabase()), command, 0, command.length);
  }

  /**
   * Appends a record that changes nothing. Once a majority has it, this copy is known to be the
   * current master, and no later master can have a different history up to here. A new master needs
   * that proof before it acts on what it has inherited, or on the absence of a record.
   */
  void logBarrier() {
    log(TransactionRecords.forget(""));
  }

  /** Reserves memory for a participant's values until the transaction is unlocked. */
  void reserveMemory(String id, long bytes) {
    if (bytes > MemoryReservation.FREE_BYTES) {
      reservations.computeIfAbsent(id, _ -> new MemoryReservation(memory)).cover(bytes);
    }
  }

  void releaseMemory(String id) {
    MemoryReservation reservation = reservations.isEmpty() ? null : reservations.remove(id);
    if (reservation != null) {
      reservation.release();
    }
  }

  void releaseAllMemory() {
    reservations.values().forEach(MemoryReservation::release);
    reservations.clear();
  }

  /** Releases a transaction's lock, if it holds one. A prepared lock needs a writable stream. */
  void unlock(String id) {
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
