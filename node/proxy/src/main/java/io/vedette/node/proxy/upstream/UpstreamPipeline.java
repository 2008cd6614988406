package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.link.UpstreamHeartbeat;
import io.vedette.node.proxy.upstream.once.InDoubtResolver;
import io.vedette.node.proxy.upstream.once.WriteNumbering;
import io.vedette.node.proxy.upstream.queue.CommandFailure;
import io.vedette.node.proxy.upstream.queue.CommandQueue;
import io.vedette.node.proxy.upstream.queue.FailoverBufferQuota;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.SendAttempt;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.UndeclaredKeysError;
import io.vedette.runtime.memory.MemoryBudgets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Carries the commands of an {@link UpstreamConnection}: it writes them in batches, matches replies
 * to them, and reports every other outcome to their {@link CommandQueue}s. A command that its queue
 * does not take back keeps its position, so that it stays in order with the connection's own
 * requests.
 */
final class UpstreamPipeline {
  private static final byte[] EMPTY_REPLY = ReplyBytes.ascii("+\r\n");

  private final UpstreamContext core;
  private final UpstreamWindow window = new UpstreamWindow();
  private final UpstreamConnection upstream;
  private final UpstreamWaits waits;
  private final WriteNumbering numbering;
  private final InDoubtResolver resolver;
  private final ForwardingWaits forwarding;
  private final FailoverBufferQuota bufferQuota;

  /** The commands that await a reply, followed by the unsent commands. */
  private final PendingQueue queue = new PendingQueue();

  /** The commands that return to the head of {@link #queue} when nothing is in flight. */
  private final List<PendingCommand> refused = new ArrayList<>();

  /**
   * The writes in doubt without a number. They fail once a master is known, so that a retry finds
   * one.
   */
  private final ArrayDeque<PendingCommand> unresolvable = new ArrayDeque<>();

  /** The number of commands at the head of {@link #queue} that have been sent. */
  private int sentCount;

  /** The database selected on the socket. */
  private int db;

  private long lastUsedMs;

  /** Whether the next batch must be sent without waiting for the replies to the previous one. */
  private boolean hasUrgentRequest;

  /** Whether the master may be tracking keys on this connection for client-side caching. */
  private boolean hasTrackedKeys;

  private boolean hasLostSlots;
  private boolean isRefusedForKeys;
  private long reviewedRevocationCount;

  /** Null unless a long script occupies the connection. */
  private LongScript busyScript;

  UpstreamPipeline(
      UpstreamContext core,
      UpstreamConnection upstream,
      UpstreamWaits waits,
      WriteNumbering numbering) {
    this.core = core;
    this.upstream = upstream;
    this.waits = waits;
    this.numbering = numbering;
    this.forwarding = new ForwardingWaits(core, upstream);
    this.resolver = new InDoubtResolver(core, upstream, numbering);
    this.bufferQuota = new FailoverBufferQuota(core.bufferLimit());
  }

  ForwardingWaits forwarding() {
    return forwarding;
  }

  UpstreamWindow window() {
    return window;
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

  /** See {@link ShardState#longestWaitMs}. */
  long longestWaitMs() {
    for (int i = 0; upstream.isParking() && i < queue.size(); i++) {
      if (!queue.get(i).isOwn()) {
        return Math.max(core.nowMs() - queue.get(i).sinceMs(), waits.longestTransactionMs());
      }
    }
    return waits.longestTransactionMs();
  }

  List<PendingCommand> commands() {
    return IntStream.range(0, queue.size()).mapToObj(queue::get).toList();
  }

  private Stream<PendingCommand> clientCommands() {
    return commands().stream().filter(command -> !command.isOwn());
  }

  /** Whether refused commands or writes with an unknown outcome are waiting outside the queue. */
  boolean hasUnresolved() {
    return !refused.isEmpty() || !unresolvable.isEmpty();
  }

  /** Whether the unsent commands wait for a master's report on those in doubt. */
  boolean awaitsOutcomes() {
    return resolver.hasInDoubt();
  }

  boolean hasBusyScript() {
    return busyScript != null;
  }

  boolean startsWithLargeCommand() {
    return !isEmpty() && queue.get(0).request().totalBytes() >= MemoryBudgets.DEDICATED_BYTES;
  }

  /** Whether another master can answer all commands in flight. */
  boolean areSentResumable() {
    for (int i = 0; i < sentCount; i++) {
      PendingCommand command = queue.get(i);
      boolean isRepeatable =
          command.attempt().number() != 0
              || command.kind() == Kind.READ
              || command.followsHandover(upstream.shard());
      if (!command.isOwn() && (!isRepeatable || command.request().publishes())) {
        return false;
      }
    }
    return true;
  }

  /** Returns the time since a client last queued a command. */
  long unusedMs() {
    return core.nowMs() - lastUsedMs;
  }

  // ---- sending

  boolean tryEnqueue(PendingCommand command, boolean isNew) {
    if (upstream.isParking()) {
      if (!isNew) {
        bufferQuota.enter(command.request().totalBytes());
      } else if (!bufferQuota.tryEnter(command.request().totalBytes())) {
        return false;
      }
    }
    hasTrackedKeys |= command.request().hasPreface();
    lastUsedMs = core.nowMs();
    queue.addLast(command);
    upstream.requestFlush();
    return true;
  }

  /**
   * Queues a request of the connection itself, unless it is a script for which there is no room.
   */
  void addInternal(Kind kind, byte[] request) {
    if (kind != Kind.SCRIPT || !upstream.isParking() || bufferQuota.tryEnter(request.length)) {
      addOwn(kind, request);
    }
  }

  PendingCommand addOwn(Kind kind, byte[] request) {
    PendingCommand own = createOwn(kind, request);
    queue.addLast(own);
    hasUrgentRequest |= kind == Kind.UNBLOCK;
    upstream.requestFlush();
    return own;
  }

  private PendingCommand createOwn(Kind kind, byte[] request) {
    PendingCommand own = core.pool().take(null, kind);
    own.prepareOwn(upstream, request, core.nowMs());
    own.request().setDb(db);
    return own;
  }

  /**
   * Removes and returns the matching commands from an index on. Their replies will be discarded.
   */
  List<PendingCommand> withdraw(int from, Predicate<PendingCommand> matches) {
    List<PendingCommand> withdrawn = new ArrayList<>();
    for (int i = from; i < sentCount; i++) {
      if (matches.test(queue.get(i))) {
        PendingCommand placeholder = createOwn(Kind.PROBE, UpstreamHeartbeat.PING);
        placeholder.onSent(queue.get(i).attempt().repliesToSkip());
        withdrawn.add(queue.get(i));
        queue.set(i, placeholder);
      }
    }
    withdrawn.addAll(queue.removeIf(sentCount, matches));
    recountParking();
    return withdrawn;
  }

  /** Sends the next batch, unless it must wait for replies. The handshake must be valid. */
  void sendIfDue() {
    if (resolver.needsResume(queue, sentCount)) {
      sendResumeIfDue();
    } else if ((hasUrgentRequest || window.maySend(sentCount, unsentCount()))
        && !numbering.awaitsRead(queue, sentCount)) {
      sendBatch();
    }
  }

  private void sendBatch() {
    if (resolver.failIfVerdictLost(queue, sentCount)) {
      upstream.requestFlush();
      return;
    }
    int end = numbering.batchEnd(queue, sentCount);
    if (end == sentCount) {
      return;
    }
    int ownRequests = upstream.writeSlowReports();
    byte[] numbers = numbering.assign(queue, sentCount, end, db);
    if (numbers != null) {
      upstream.socket().write(numbers, 0, numbers.length);
      ownRequests++;
    }
    db = UpstreamWriter.write(queue, sentCount, end, db, upstream.socket(), upstream.shard());
    if (ownRequests > 0) {
      SendAttempt first = queue.get(sentCount).attempt();
      first.expectReplies(first.repliesToSkip() + ownRequests);
    }
    window.onSent(end - sentCount, hasWrite(sentCount, end), sentCount, core.nowNs());
    sentCount = end;
    hasUrgentRequest &= end < queue.size();
    upstream.flushSocket();
    bufferQuota.clear();
  }

  private boolean hasWrite(int from, int end) {
    for (int i = from; i < end; i++) {
      if (queue.get(i).isWrite()) {
        return true;
      }
    }
    return false;
  }

  private void sendResumeIfDue() {
    if (sentCount == 0 && resolver.isResumeDue()) {
      byte[] request = resolver.resumeRequest();
      queue.addFirst(createOwn(Kind.RESUME, request));
      queue.get(0).onSent(0);
      sentCount = 1;
      upstream.socket().write(request, 0, request.length);
      upstream.flushSocket();
    }
  }

  // ---- replies

  /** Handles the reply to the oldest sent command, which must exist. */
  void onReply(byte[] bytes, int from, int to) {
    window.onReply(core.nowNs());
    ShardError error = ShardError.of(bytes, from, to);
    if (error == ShardError.REFUSED && ShardError.refusesOnlyWrites(bytes, from, to)) {
      upstream.onWritesRefused();
    }
    boolean isUnconfirmed = numbering.takeUnconfirmedMark();
    PendingCommand command = queue.get(0);
    if (command.attempt().trySkipReply(error == ShardError.REFUSED)) {
      return;
    }
    if (isUnconfirmed && isWorthResolving(command)) {
      upstream.abandonSocket();
      return;
    }
    long number = removeAnswered();
    if (forwarding.concernsNextReply()) {
      forwarding.onReply(command, bytes, from, to);
    } else if (error == ShardError.REFUSED
        || error == ShardError.EXEC_ABORT && command.attempt().hasSkippedRefusal()) {
      onRefused(command);
    } else if (error == ShardError.ELSEWHERE || error == ShardError.LOCKED) {
      onKeysRefused(command, error, bytes, from, to);
    } else if (!tryReturnRead(command, error, to - from)) {
      deliver(command, number, bytes, from, to);
    }
    upstream.advanceIfAllAnswered();
  }

  /** Delivers a large reply without copying it; returns false if the reply must be inspected. */
  boolean tryDeliver(PagedBytes reply) {
    PendingCommand command = sentCount == 0 ? null : queue.get(0);
    if (command != null && command.dropsReply(reply.length())) {
      onReply(EMPTY_REPLY, 0, EMPTY_REPLY.length);
      return true;
    }
    if (command == null
        || forwarding.concernsNextReply()
        || !command.isPlain() && !command.isOwn()) {
      return false;
    }
    window.onReply(core.nowNs());
    removeAnswered();
    if (command.isOwn()) {
      // This is the placeholder of a withdrawn read.
      command.discard();
    } else if (!tryReturnRead(command, ShardError.NONE, reply.length())) {
      command.answer(reply);
    }
    upstream.advanceIfAllAnswered();
    return true;
  }

  /** Removes the oldest sent command, and returns its exactly-once number. */
  private long removeAnswered() {
    sentCount--;
    return numbering.acknowledge(queue.removeFirst());
  }

  /** Drops a reply that is of no use or has no memory, and returns the read to its queue. */
  private boolean tryReturnRead(PendingCommand command, ShardError error, int replyBytes) {
    if (command.kind() != Kind.READ) {
      return false;
    }
    if (upstream.isBypass() && (error == ShardError.BEHIND || !command.route().mayBypass())) {
      command.queue().onBypassFailed(command);
      return true;
    }
    return command.isPlain() && command.client().tryPostpone(command, replyBytes);
  }

  /** Whether this or the next master may know the outcome of an unconfirmed command. */
  private boolean isWorthResolving(PendingCommand command) {
    return numbering.isResumed()
        && (command.attempt().number() != 0 || !command.isWrite())
        && !isOverdue(command);
  }

  private void deliver(PendingCommand command, long number, byte[] bytes, int from, int to) {
    switch (command.kind()) {
      case WAIT, TRANSACTION, BLOCKING, BLOCKING_READ -> {
        if (waits.tryRegisterWait(command, number, bytes, from, to)) {
          return;
        }
      }
      case RESUME -> onInDoubtResolved(resolver.onResumeReply(queue, bytes, from, to));
      case WATCH -> upstream.watch().onWatchReply(bytes[from] != '-');
      case READ, WRITE, WATCHED_EXEC, WATCHED_READS, PROBE, UNBLOCK, SCRIPT -> {}
    }
    command.answer(bytes, from, to);
  }

  // ---- other outcomes

  private void onKeysRefused(
      PendingCommand command, ShardError error, byte[] bytes, int from, int to) {
    isRefusedForKeys = true;
    onRefused(command);
    if (command.isOwn()) {
      return;
    }
    if (error == ShardError.ELSEWHERE) {
      command.queue().onUndeclaredKeys(command, UndeclaredKeysError.in(bytes, from, to));
    } else {
      boolean hasKeys = bytes[from + 1 + ProxyCommands.LOCKED.length()] == ' ';
      command
          .queue()
          .onLocked(command, hasKeys ? UndeclaredKeysError.in(bytes, from, to) : List.of());
    }
  }

  private void onRefused(PendingCommand command) {
    command.onRefused();
    refused.add(command);
    upstream.onRefused();
  }

  /** Whether commands were refused because of their keys, so that no backoff is needed. */
  boolean isRefusedForKeys() {
    return isRefusedForKeys;
  }

  /** Puts the refused commands back at the head of the queue. Nothing may be in flight. */
  void requeueRefused() {
    for (PendingCommand command : refused.reversed()) {
      if (command.kind() == Kind.PROBE || command.kind() == Kind.RESUME) {
        command.discard();
        continue;
      }
      if (command.isOwn()) {
        command.onRequeued();
      } else {
        command.queue().onRefusalEnded(command);
      }
      if (!command.isHeld()) {
        queue.addFirst(command);
      }
    }
    endRefusal();
    review();
  }

  private void endRefusal() {
    refused.clear();
    isRefusedForKeys = false;
    if (busyScript != null) {
      busyScript = null;
      commands().forEach(command -> command.onLongScriptEnded(core.nowMs()));
    }
  }

  void onDisconnected(boolean wasEstablished) {
    refused.reversed().forEach(queue::addFirst);
    endRefusal();
    sentCount = 0;
    waits.requeueResumable(queue);
    queue.removeIf(0, command -> !reportLostSocket(command));
    resolver.onSocketLost(queue);
    window.onDisconnected();
    forwarding.forgetPauses();
    boolean hadTrackedKeys = hasTrackedKeys;
    if (wasEstablished) {
      hasTrackedKeys &= clientCommands().anyMatch(command -> command.request().hasPreface());
      upstream.watch().onSocketLost();
    }
    review();
    if (wasEstablished) {
      forwarding.onSocketLost();
      waits.onConnectionLost();
      if (hadTrackedKeys) {
        core.onUpstreamLost();
      }
    }
  }

  /** Returns whether the command stays in the queue for the next socket. */
  private boolean reportLostSocket(PendingCommand command) {
    if (command.kind() == Kind.SCRIPT) {
      command.onRequeued();
      return true;
    }
    if (command.isOwn()) {
      command.discard();
      return false;
    }
    command.queue().onSocketLost(command);
    if (command.isInDoubt() && command.attempt().number() == 0) {
      unresolvable.add(command);
      return false;
    }
    return !command.isHeld();
  }

  private void onInDoubtResolved(Runnable answers) {
    review();
    answers.run();
    upstream.requestFlush();
  }

  /**
   * Lets the queues take back commands. Nothing may be in flight, and commands in doubt postpone
   * it.
   */
  void review() {
    if (!resolver.hasInDoubt()) {
      clientCommands()
          .map(PendingCommand::queue)
          .distinct()
          .forEach(owner -> owner.review(upstream));
      queue.removeIf(0, PendingCommand::isHeld);
    }
    recountParking();
    if (hasLostSlots) {
      // This shard no longer reports changes to the keys that have moved.
      hasLostSlots = false;
      invalidateClientCaches();
    }
  }

  void onSlotsLeft() {
    hasLostSlots = true;
    resolver.onSlotsLeft();
    waits.onSlotsLeft();
  }

  void onMasterChanged() {
    resolver.onMasterChanged();
  }

  void onHandshakeAccepted() {
    db = 0;
    // The master now assumes that no call relies on a proof that its report lacks.
    long revocationCount = core.scripts().functions().revocationCount();
    if (reviewedRevocationCount != revocationCount) {
      reviewedRevocationCount = revocationCount;
      review();
    }
  }

  void onScriptBusy(byte[] bytes, int from, int to) {
    busyScript = new LongScript(queue, bytes, from, to);
    queue.get(busyScript.position()).attempt().markBusyScript();
    busyScript.reportClient(upstream.shard());
    rejectBehindScript(busyScript.position() + 1);
  }

  /** Gives other clients' commands from an index on the error of the busy master. */
  void rejectBehindScript(int from) {
    LongScript script = busyScript;
    withdraw(from, script::rejects).forEach(command -> command.fail(script.errorFor(command)));
  }

  /** Drops all commands. Nothing may be in flight. */
  void dropAll(CommandFailure cause) {
    dropUnresolvable();
    if (resolver.hasInDoubt()) {
      onInDoubtResolved(resolver.giveUp(queue));
    }
    while (!isEmpty()) {
      drop(queue.removeFirst(), cause);
    }
    recountParking();
  }

  void dropUnresolvable() {
    while (!unresolvable.isEmpty()) {
      drop(unresolvable.removeFirst(), CommandFailure.UNKNOWN_OUTCOME);
    }
  }

  /**
   * Drops the commands that have waited too long for a master. A client's own script does not
   * count.
   */
  void dropOverdue() {
    while (upstream.isParking()
        && busyScript == null
        && bufferQuota.takeFirstIf(queue, sentCount, this::isOverdue)
            instanceof PendingCommand overdue) {
      drop(overdue, CommandFailure.NO_MASTER);
    }
    if (!unresolvable.isEmpty() && isOverdue(unresolvable.getLast())) {
      dropUnresolvable();
    }
  }

  private boolean isOverdue(PendingCommand command) {
    return core.bufferLimit().remainingMs(command.sinceMs(), core.nowMs()) <= 0;
  }

  private static void drop(PendingCommand command, CommandFailure cause) {
    if (command.isOwn()) {
      command.discard();
    } else {
      command.queue().fail(command, cause);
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
