package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.codec.UpstreamErrors;
import io.vedette.node.proxy.upstream.once.InDoubtCommands;
import io.vedette.node.proxy.upstream.once.WriteNumbering;
import io.vedette.node.proxy.upstream.queue.FailoverBufferQuota;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.node.proxy.upstream.queue.ResendBuffer;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.UndeclaredKeysError;
import io.vedette.runtime.memory.MemoryBudgets;
import java.util.List;

/**
 * Holds the commands of an {@link UpstreamConnection} from when they are queued until they are
 * answered. It writes them in batches, matches replies to them, and requeues them after a refusal
 * or a lost socket. The connection's state decides when each of these happens.
 */
final class UpstreamPipeline {
  private final UpstreamContext core;
  private final UpstreamWindow window = new UpstreamWindow();
  private final UpstreamConnection upstream;
  private final ShardState shard;
  private final ResendBuffer resendBuffer;
  private final UpstreamWaits waits;
  private final WriteNumbering numbering;
  private final CommandsBehindScript commandsBehindScript;
  private final InFlightCommands inFlightCommands;
  private final InDoubtCommands inDoubt;
  private final FailoverBufferQuota bufferQuota;
  private final MisroutedCommands misrouted;

  /** The commands that await a reply, followed by the unsent commands. */
  private PendingQueue queue = new PendingQueue();

  /** The number of commands at the head of {@link #queue} that have been sent. */
  private int sentCount;

  /** The database selected on the socket. */
  private int db;

  private long lastUsedMs;

  /** Whether the next batch must be sent without waiting for the replies to the previous one. */
  private boolean hasUrgentRequest;

  /** Whether the master may be tracking keys on this connection for client-side caching. */
  private boolean hasTrackedKeys;

  UpstreamPipeline(
      UpstreamContext core,
      UpstreamConnection upstream,
      ResendBuffer resendBuffer,
      UpstreamWaits waits,
      WriteNumbering numbering,
      CommandsBehindScript commandsBehindScript) {
    this.core = core;
    this.upstream = upstream;
    this.shard = upstream.shard();
    this.resendBuffer = resendBuffer;
    this.waits = waits;
    this.numbering = numbering;
    this.commandsBehindScript = commandsBehindScript;
    this.inFlightCommands = new InFlightCommands(core, upstream, resendBuffer);
    this.inDoubt = new InDoubtCommands(core, upstream, numbering);
    this.bufferQuota = new FailoverBufferQuota(core.bufferLimit());
    this.misrouted = new MisroutedCommands(core, upstream);
  }

  int sentCount() {
    return sentCount;
  }

  int unsentCount() {
    return queue.size() - sentCount;
  }

  boolean isEmpty() {
    return queue.size() == 0;
  }

  /** Whether refused commands or writes with an unknown outcome are waiting outside the queue. */
  boolean hasUnresolved() {
    return !inFlightCommands.isEmpty();
  }

  boolean startsWithLargeCommand() {
    return !isEmpty() && queue.get(0).requestBytes() >= MemoryBudgets.DEDICATED_BYTES;
  }

  /** Whether another master can answer all commands in flight. */
  boolean areSentResumable() {
    for (int i = 0; i < sentCount; i++) {
      PendingCommand pending = queue.get(i);
      boolean isRepeatable =
          pending.number != 0 || pending.kind == Kind.READ || pending.followsHandover(shard);
      if (!pending.isOwn() && (!isRepeatable || pending.publishes())) {
        return false;
      }
    }
    return true;
  }

  /** Returns the time since a client last queued a command. */
  long unusedMs() {
    return core.nowMs() - lastUsedMs;
  }

  void add(PendingCommand pending, byte[] preface, byte[] bytes, int offset, int length) {
    int totalBytes = preface == null ? length : preface.length + length;
    if (upstream.isParking() && !bufferQuota.tryEnter(totalBytes + pending.longBytes)) {
      core.fail(pending, UpstreamErrors.parkingFull(shard.name(), core.bufferLimit().bytes()));
      return;
    }
    if (pending.isWrite()) {
      pending.client.written().add(shard);
    }
    if (numbering.isEnabled()) {
      pending.writesBefore = pending.client.written().count();
    }
    if (preface == null) {
      resendBuffer.store(pending, bytes, offset, length);
    } else {
      resendBuffer.store(pending, preface, bytes, offset, length);
      hasTrackedKeys = true;
    }
    lastUsedMs = core.nowMs();
    pending.sinceMs = lastUsedMs;
    queue.addLast(pending);
    core.markDirty(upstream);
  }

  void addInternal(Kind kind, byte[] request) {
    if (kind == Kind.SCRIPT && upstream.isParking() && !bufferQuota.tryEnter(request.length)) {
      return;
    }
    PendingCommand internal = core.pool().take(null, kind);
    resendBuffer.store(internal, request, 0, request.length);
    internal.db = db;
    internal.sinceMs = core.nowMs();
    queue.addLast(internal);
    hasUrgentRequest |= kind == Kind.UNBLOCK;
    core.markDirty(upstream);
  }

  void transfer(PendingCommand pending, UpstreamPipeline to) {
    resendBuffer.move(pending, to.resendBuffer);
    to.acceptTransfer(pending, hasTrackedKeys);
  }

  private void acceptTransfer(PendingCommand pending, boolean isTracked) {
    if (pending.isWrite()) {
      pending.client.written().add(shard);
    }
    if (pending.mayWaitForKeys()) {
      pending.client.mayWaitAt(upstream);
    }
    pending.clearedIn = 0;
    hasTrackedKeys |= isTracked;
    requeue(pending);
  }

  void requeue(PendingCommand pending) {
    if (upstream.isParking()) {
      bufferQuota.enter(pending.requestBytes());
    }
    queue.addLast(pending);
    core.markDirty(upstream);
  }

  void withdrawUnsent(Requester client) {
    List<PendingCommand> unsent =
        queue.removeIf(
            sentCount, each -> each.client == client && each.number == 0 && each.clearedIn == 0);
    recountParking();
    for (PendingCommand pending : unsent) {
      resendBuffer.release(pending);
      core.answer(pending, core.nullArray(upstream.protocol()));
    }
  }

  /** Sends the next batch, unless it must wait for replies. The handshake must be valid. */
  void sendIfDue() {
    if (inDoubt.needsResume(queue, sentCount)) {
      sendResumeIfDue();
    } else if ((hasUrgentRequest || window.maySend(sentCount, unsentCount()))
        && !numbering.awaitsRead(queue, sentCount)) {
      sendBatch();
    }
  }

  private void sendBatch() {
    if (inDoubt.failIfVerdictLost(queue, sentCount)) {
      core.markDirty(upstream);
      return;
    }
    int end = numbering.batchEnd(queue, sentCount);
    if (end == sentCount) {
      return;
    }
    byte[] numbers = numbering.assign(queue, sentCount, end, db);
    if (numbers != null) {
      upstream.socket().write(numbers, 0, numbers.length);
    }
    db = UpstreamWriter.write(queue, sentCount, end, db, upstream.socket(), shard);
    queue.get(sentCount).skip += numbers == null ? 0 : 1;
    window.onSent(end - sentCount, sentCount, core.nowNs());
    sentCount = end;
    hasUrgentRequest &= end < queue.size();
    upstream.flushSocket();
    bufferQuota.clear();
  }

  private void sendResumeIfDue() {
    if (sentCount == 0 && inDoubt.isResumeDue()) {
      byte[] request = inDoubt.resumeRequest();
      PendingCommand resume = core.pool().take(null, Kind.RESUME);
      resendBuffer.store(resume, request, 0, request.length);
      queue.addFirst(resume);
      sentCount = 1;
      upstream.socket().write(request, 0, request.length);
      upstream.flushSocket();
    }
  }

  /** Answers the commands that are no longer in doubt, and reroutes those that waited for them. */
  private void onInDoubtResolved(Runnable answers) {
    queue = takeOutMisrouted(queue);
    recountParking();
    answers.run();
    misrouted.send();
    core.markDirty(upstream);
  }

  /** Commands in doubt count as in flight: no later command may reach another shard first. */
  private PendingQueue takeOutMisrouted(PendingQueue all) {
    return inDoubt.hasAny() ? all : misrouted.takeOut(all);
  }

  /** Handles the reply to the oldest sent command, which must exist. */
  void onReply(byte[] bytes, int from, int to) {
    window.onReply(core.nowNs());
    ShardError error = ShardError.of(bytes, from, to);
    boolean isUnconfirmed = numbering.takeUnconfirmedMark();
    PendingCommand pending = queue.get(0);
    if (pending.skip > 0) {
      pending.skip--;
      pending.refused |= error == ShardError.REFUSED;
      return;
    }
    if (isUnconfirmed && isWorthResolving(pending)) {
      upstream.abandonSocket();
      return;
    }
    queue.removeFirst();
    sentCount--;
    long number = numbering.acknowledge(pending);
    if (error == ShardError.REFUSED || error == ShardError.EXEC_ABORT && pending.refused) {
      onRefused(pending);
    } else if (error == ShardError.ELSEWHERE) {
      misrouted.onUndeclaredKeys(pending, UndeclaredKeysError.in(bytes, from, to));
      onRefused(pending);
    } else if (error == ShardError.LOCKED) {
      misrouted.locked(pending, lockedKeys(bytes, from, to));
      onRefused(pending);
    } else if (!tryPostpone(pending, to - from)) {
      deliver(pending, number, bytes, from, to);
    }
    upstream.advanceIfAllAnswered();
  }

  /** Delivers a large reply without copying it; returns false if the reply must be inspected. */
  boolean tryDeliver(PagedBytes reply) {
    PendingCommand pending = sentCount == 0 ? null : queue.get(0);
    if (pending == null || !pending.isPlain()) {
      return false;
    }
    window.onReply(core.nowNs());
    queue.removeFirst();
    sentCount--;
    numbering.acknowledge(pending);
    if (!tryPostpone(pending, reply.length())) {
      resendBuffer.release(pending);
      pending.client.onReply(pending, reply);
    }
    upstream.advanceIfAllAnswered();
    return true;
  }

  /**
   * Drops a reply that has to wait for memory, because the shared socket cannot wait. The read is
   * repeated later.
   */
  private boolean tryPostpone(PendingCommand pending, int replyBytes) {
    return pending.kind == Kind.READ
        && pending.isPlain()
        && !pending.callsScript
        && !pending.client.hasRoomFor(pending, replyBytes)
        && !pending.publishes()
        && pending.client.tryPostpone(pending, replyBytes, () -> repeat(pending));
  }

  private void repeat(PendingCommand pending) {
    if (upstream.ownsKeysOf(pending.commands())) {
      requeue(pending);
    } else {
      upstream.reroute(pending);
    }
  }

  /** Returns the keys in a {@link ShardError#LOCKED} error; none if the whole shard is locked. */
  private static List<byte[]> lockedKeys(byte[] bytes, int from, int to) {
    boolean hasKeys = bytes[from + 1 + ProxyCommands.LOCKED.length()] == ' ';
    return hasKeys ? UndeclaredKeysError.in(bytes, from, to) : List.of();
  }

  /** Whether this or the next master may know the outcome of an unconfirmed command. */
  private boolean isWorthResolving(PendingCommand pending) {
    return numbering.isResumed()
        && (pending.number != 0 || !pending.isWrite())
        && core.nowMs() - pending.sinceMs < core.bufferLimit().timeoutMs();
  }

  private void deliver(PendingCommand pending, long number, byte[] bytes, int from, int to) {
    switch (pending.kind) {
      case WAIT, TRANSACTION, BLOCKING, BLOCKING_READ -> {
        if (waits.tryRegisterWait(pending, number, bytes, from, to)) {
          return;
        }
      }
      case RESUME -> onInDoubtResolved(inDoubt.onResumeReply(queue, bytes, from, to));
      case WATCH -> upstream.watch().onWatchReply(bytes[from] != '-');
      case READ, WRITE, WATCHED_EXEC, WATCHED_READS, PROBE, UNBLOCK, SCRIPT -> {}
    }
    resendBuffer.release(pending);
    core.answer(pending, bytes, from, to);
  }

  private void onRefused(PendingCommand pending) {
    inFlightCommands.refused(pending);
    upstream.onRefused();
  }

  /**
   * Puts refused commands back at the head of the queue. Call {@link #finishRequeue} next.
   *
   * @return whether they were refused because of their keys, so that no backoff is needed
   */
  boolean requeueRefused() {
    boolean isMasterHealthy = misrouted.areFromHealthyMaster();
    queue = takeOutMisrouted(inFlightCommands.takeForRetry(queue));
    return isMasterHealthy;
  }

  /** Decides for each command whether it is retried or fails. */
  void onDisconnected(boolean wasEstablished) {
    queue = inFlightCommands.decide(queue, sentCount);
    if (waits.requeueResumable(queue)) {
      misrouted.onWaitsRequeued();
    }
    inDoubt.onSocketLost(queue);
    queue = takeOutMisrouted(queue);
    sentCount = 0;
    window.onDisconnected();
    if (wasEstablished) {
      waits.onConnectionLost();
      if (hasTrackedKeys) {
        hasTrackedKeys = queue.size() > 0 && upstream.isExactlyOnce();
        core.onUpstreamLost();
      }
      upstream.watch().onSocketLost();
    }
    recountParking();
    finishRequeue();
  }

  /** Answers the commands that cannot be retried, and reroutes the misrouted ones. */
  void finishRequeue() {
    inFlightCommands.failNonResumable();
    misrouted.send();
  }

  /** Pauses the clients of all commands, so that their later commands cannot overtake. */
  void onSlotsLeft() {
    misrouted.onSlotsLeft();
    inDoubt.onSlotsLeft();
    waits.onSlotsLeft();
    inFlightCommands.holdClients();
    for (int i = 0; i < queue.size(); i++) {
      MisroutedCommands.holdClient(queue.get(i));
    }
  }

  /** No command may be in flight. */
  void rerouteMisrouted() {
    queue = takeOutMisrouted(queue);
    recountParking();
    misrouted.send();
  }

  void onMasterChanged() {
    inDoubt.onMasterChanged();
  }

  void onHandshakeAccepted() {
    db = 0;
  }

  void onScriptBusy(byte[] bytes, int from, int to) {
    commandsBehindScript.begin(queue, sentCount, bytes, from, to);
  }

  void rejectUnsent() {
    commandsBehindScript.rejectUnsent(queue, sentCount);
    recountParking();
  }

  void failAll(String error) {
    inFlightCommands.resolveUnknown();
    if (inDoubt.hasAny()) {
      onInDoubtResolved(inDoubt.giveUp(queue));
    }
    while (queue.size() > 0) {
      fail(queue.removeFirst(), error);
    }
    recountParking();
  }

  /** Fails the writes with an unknown outcome. */
  void resolveUnknown() {
    inFlightCommands.resolveUnknown();
  }

  /** Fails the commands that have waited too long for a master. */
  void failExpired() {
    long timeoutMs = core.bufferLimit().timeoutMs();
    for (PendingCommand expired = takeExpired(); expired != null; expired = takeExpired()) {
      fail(expired, UpstreamErrors.parkedTooLong(shard.name(), timeoutMs));
    }
    inFlightCommands.expireUnknown(timeoutMs);
  }

  private PendingCommand takeExpired() {
    return upstream.isParking() && commandsBehindScript.allowsTimeouts()
        ? bufferQuota.takeExpired(queue, sentCount, core.nowMs())
        : null;
  }

  private void fail(PendingCommand pending, String error) {
    if (pending.number != 0 && pending.isWrite()) {
      inDoubt.failUnknown(pending);
    } else {
      resendBuffer.release(pending);
      core.fail(pending, error);
    }
  }

  void recountParking() {
    if (upstream.isParking()) {
      bufferQuota.recount(queue, sentCount);
    } else {
      bufferQuota.clear();
    }
  }

  boolean hasTrackedKeys() {
    return hasTrackedKeys;
  }

  void markTracking() {
    hasTrackedKeys = true;
  }

  void invalidateClientCaches() {
    if (hasTrackedKeys) {
      core.onUpstreamLost();
    }
  }
}
