package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.PendingCommand.Kind;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.UndeclaredKeysError;
import java.util.List;

/**
 * An ordered pipeline of commands from one proxy event loop to the master of one shard. It outlives
 * its sockets: it reconnects after a failure and follows the shard to a new master. {@link
 * UpstreamState} describes the lifecycle. The class does no I/O itself and is confined to its event
 * loop.
 *
 * <p>Commands are sent in batches, at the end of a loop iteration or when the previous batch is
 * answered. While the master is unavailable they are parked, that is, queued within the size and
 * time limits of {@link FailoverBufferLimit}. Queued commands whose slots have moved are rerouted
 * by {@link MisroutedCommands}.
 *
 * <p>When the socket is lost, unsent commands, refused commands and reads in flight are retried.
 * With exactly-once writes, {@link InDoubtCommands} asks the master about the writes in flight.
 * Otherwise they fail as soon as a master is known again; see {@link InFlightCommands}.
 *
 * <p>Answering a command runs client code, which may add commands or {@link #close} this
 * connection. A method that has answered a command must therefore read the state again before it
 * makes a transition.
 */
public final class UpstreamConnection extends ShardConnection implements WaitLocation {
  /** How long the master may be silent with commands in flight before sending is suspended. */
  static final long STALL_MS = 200;

  /** How long a replaced master has to answer the commands in flight. */
  static final long DRAIN_TIMEOUT_MS = 200;

  private final int protocol;

  /** The write confirmation policy, or null for the default policy of the shard. */
  private final ConfirmPolicy policy;

  private final ConfirmPolicyExchange policyExchange;
  private final ResendBuffer resendBuffer = new ResendBuffer();
  private final UpstreamWaits waits;
  private final InFlightCommands inFlightCommands;
  private final WriteNumbering numbering = new WriteNumbering();
  private final InDoubtCommands inDoubt;
  private final FailoverBuffer bufferQuota;
  private final MisroutedCommands misrouted;
  private final CommandsBehindScript behindScript;
  private final WatchStatus watch = new WatchStatus();

  /** The commands that await a reply, followed by the unsent commands. */
  private PendingQueue queue = new PendingQueue();

  /** The number of commands at the head of {@link #queue} that have been sent. */
  private int sentCount;

  /** The database selected on the socket. */
  private int db;

  private long lastProgressMs;
  private long lastUsedMs;

  /** Whether the next batch must be sent without waiting for the replies to the previous one. */
  private boolean hasUrgentRequest;

  /**
   * The error for unsent commands once the shard has been removed; null until then. It is not a
   * state, because the connection still drains and disconnects as usual.
   */
  private String shardRemovedError;

  /** Whether a flush is scheduled. Maintained by the {@link UpstreamContext}. */
  public boolean dirty;

  /** Whether the master may be tracking keys on this connection for client-side caching. */
  private boolean hasTrackedKeys;

  UpstreamConnection(UpstreamContext core, ShardState shard, int protocol, ConfirmPolicy policy) {
    super(core, shard, new ReconnectBackoff());
    this.protocol = protocol;
    this.policy = policy;
    this.policyExchange = new ConfirmPolicyExchange(shard, policy);
    this.waits = new UpstreamWaits(core, this, resendBuffer);
    this.inFlightCommands = new InFlightCommands(core, this, resendBuffer);
    this.inDoubt = new InDoubtCommands(core, this, numbering);
    this.bufferQuota = new FailoverBuffer(core.bufferLimit());
    this.misrouted = new MisroutedCommands(core, this);
    this.behindScript = new CommandsBehindScript(core, resendBuffer);
  }

  @Override
  public boolean sharesSockets() {
    return true;
  }

  @Override
  public int protocol() {
    return protocol;
  }

  /** Returns the write confirmation policy, or null for the default policy of the shard. */
  public ConfirmPolicy policy() {
    return policy;
  }

  @Override
  public int writeSetup(ReplyBuffer out) {
    numbering.onHandshake();
    return policyExchange.write(out);
  }

  @Override
  public boolean onSetupReply(byte[] bytes, int from, int to) {
    return policyExchange.onReply(bytes, from, to);
  }

  /** Returns whether commands are waiting because no master accepts them. */
  boolean isWaitingForMaster() {
    return !state().hasValidHandshake() && !behindScript.isBusy() && needsTick();
  }

  /** Returns the number of commands sent and not yet answered, including blocked commands. */
  public int inFlightCount() {
    return sentCount + waits.size();
  }

  /** Returns the number of commands waiting to be sent. */
  public int unsentCount() {
    return queue.size() - sentCount;
  }

  boolean isExactlyOnce() {
    return numbering.isEnabled() || numbering.isResumed();
  }

  private boolean isParking() {
    return state() != UpstreamState.READY;
  }

  /**
   * Queues a client's command, or fails it if it must be parked and the parking limit is reached.
   */
  public void add(PendingCommand pending, byte[] bytes, int offset, int length) {
    add(pending, pending.client.preface(), bytes, offset, length);
  }

  /**
   * Queues a client's command with an explicit preface.
   *
   * @param preface the key tracking request to send directly before the command, or null
   */
  public void add(PendingCommand pending, byte[] preface, byte[] bytes, int offset, int length) {
    int totalBytes = preface == null ? length : preface.length + length;
    if (isParking() && !bufferQuota.tryEnter(totalBytes + pending.longBytes)) {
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
    core.markDirty(this);
  }

  /** Moves a command that was taken out of this queue to another connection. */
  public void transfer(PendingCommand pending, UpstreamConnection to) {
    resendBuffer.move(pending, to.resendBuffer);
    to.acceptTransfer(pending, hasTrackedKeys);
  }

  private void acceptTransfer(PendingCommand pending, boolean isTracked) {
    if (pending.isWrite()) {
      pending.client.written().add(shard);
    }
    if (pending.mayWaitForKeys()) {
      pending.client.mayWaitAt(this);
    }
    pending.clearedIn = 0;
    hasTrackedKeys |= isTracked;
    requeue(pending);
  }

  /** Queues a command that was accepted earlier. The parking size limit does not apply. */
  void requeue(PendingCommand pending) {
    if (isParking()) {
      bufferQuota.enter(pending.requestBytes());
    }
    queue.addLast(pending);
    core.markDirty(this);
  }

  /** Frees the stored request of a command that will not be sent from this connection again. */
  public void release(PendingCommand pending) {
    resendBuffer.release(pending);
  }

  /**
   * Sends queued commands if the state allows it, or starts a handshake. Writes with an unknown
   * outcome also trigger a reconnect, because their errors are held until a master is known.
   */
  public void flush() {
    if (queue.size() == sentCount
        && (state() != UpstreamState.DISCONNECTED || inFlightCommands.isEmpty())) {
      return;
    }
    if (behindScript.isBusy()) {
      behindScript.rejectUnsent(queue, sentCount);
      recountParking();
    } else if (state().needsHandshake() && sentCount == 0) {
      connectIfDue();
    } else if (state().hasValidHandshake()) {
      if (sentCount == 0) {
        lastProgressMs = core.nowMs();
      }
      if (core.nowMs() - lastProgressMs > STALL_MS) {
        stall();
      } else if (inDoubt.needsResume(queue, sentCount)) {
        sendResumeIfDue();
      } else if ((hasUrgentRequest || UpstreamBatching.maySend(sentCount, unsentCount()))
          && !numbering.awaitsRead(queue, sentCount)) {
        sendBatch();
      }
    }
    if (queue.size() > sentCount) {
      core.scheduleTick();
    }
  }

  private void sendBatch() {
    if (inDoubt.failIfVerdictLost(queue, sentCount)) {
      core.markDirty(this);
      return;
    }
    int end = numbering.batchEnd(queue, sentCount);
    if (end == sentCount) {
      return;
    }
    byte[] numbers = numbering.assign(queue, sentCount, end, db);
    if (numbers != null) {
      socket().write(numbers, 0, numbers.length);
    }
    db = UpstreamWriter.write(queue, sentCount, end, db, socket(), shard);
    queue.get(sentCount).skip += numbers == null ? 0 : 1;
    sentCount = end;
    hasUrgentRequest &= end < queue.size();
    socket().flush();
    bufferQuota.clear();
  }

  private void sendResumeIfDue() {
    if (sentCount == 0 && inDoubt.isResumeDue()) {
      byte[] request = inDoubt.resumeRequest(queue);
      PendingCommand resume = core.pool().take(null, Kind.RESUME);
      resendBuffer.store(resume, request, 0, request.length);
      queue.addFirst(resume);
      sentCount = 1;
      socket().write(request, 0, request.length);
      socket().flush();
    }
  }

  /** Answers the commands that are no longer in doubt, and reroutes those that waited for them. */
  private void afterDoubt(Runnable answers) {
    queue = takeOutMisrouted(queue);
    recountParking();
    answers.run();
    misrouted.send();
    core.markDirty(this);
  }

  /** Commands in doubt count as in flight: no later command may reach another shard first. */
  private PendingQueue takeOutMisrouted(PendingQueue all) {
    return inDoubt.hasAny() ? all : misrouted.takeOut(all);
  }

  /**
   * Sends a heartbeat if the connection is idle; see {@link UpstreamHeartbeat}.
   *
   * @return the delay in milliseconds until the next call
   */
  long probe() {
    long pauseMs = UpstreamHeartbeat.pauseMs(core.nowMs() - lastUsedMs);
    long silentMs = core.nowMs() - lastProgressMs;
    if (state().hasValidHandshake() && queue.size() == 0 && silentMs >= pauseMs) {
      addInternal(Kind.PROBE, UpstreamHeartbeat.PING);
    }
    return pauseMs;
  }

  /** Connects ahead of the first command. Returns whether the handshake has been accepted. */
  boolean connect() {
    if (state().needsHandshake() && queue.size() == 0) {
      addInternal(Kind.PROBE, UpstreamHeartbeat.PING);
    }
    return state().hasValidHandshake();
  }

  /** Queues a request from the proxy itself. Its reply is discarded. */
  public void addInternal(Kind kind, byte[] request) {
    if (kind == Kind.SCRIPT && isParking() && !bufferQuota.tryEnter(request.length)) {
      return;
    }
    PendingCommand internal = core.pool().take(null, kind);
    resendBuffer.store(internal, request, 0, request.length);
    internal.db = db;
    internal.sinceMs = core.nowMs();
    queue.addLast(internal);
    hasUrgentRequest |= kind == Kind.UNBLOCK;
    core.markDirty(this);
  }

  /** Records that the master will track keys on this connection for client-side caching. */
  public void markTracking() {
    hasTrackedKeys = true;
  }

  /** Queues a request from the proxy itself, or drops it if there is no valid handshake. */
  public void addInternalIfConnected(byte[] request) {
    if (state().hasValidHandshake()) {
      addInternal(Kind.PROBE, request);
    }
  }

  @Override
  public void interruptWait(long id, boolean byError) {
    waits.interrupt(id, byError);
  }

  @Override
  public void endWait(long id) {
    addInternal(Kind.UNBLOCK, UpstreamWaits.request(ProxyCommands.UNBLOCK, id));
  }

  /** Answers a client's queued blocking commands with nil, unless a master may have run them. */
  public void withdrawUnsent(Requester client) {
    List<PendingCommand> unsent =
        queue.removeIf(
            sentCount, each -> each.client == client && each.number == 0 && each.clearedIn == 0);
    recountParking();
    for (PendingCommand pending : unsent) {
      release(pending);
      core.answer(pending, core.nullArray(protocol));
    }
  }

  /** Cancels the blocked commands of a client that has disconnected. */
  void cancelWaits(Requester client) {
    waits.forget(client);
  }

  private void stall() {
    if (state() == UpstreamState.READY) {
      transitionTo(UpstreamState.STALLED);
      recountParking();
    }
  }

  @Override
  public void onProgress() {
    lastProgressMs = core.nowMs();
    if (state() == UpstreamState.STALLED) {
      transitionTo(UpstreamState.READY);
    }
    if (queue.size() > sentCount) {
      core.markDirty(this);
    }
  }

  @Override
  public boolean onReply(byte[] bytes, int from, int to) {
    if (bytes[from] == '>') {
      onPush(bytes, from, to);
      return true;
    }
    if (sentCount == 0) {
      return false;
    }
    ShardError error = ShardError.of(bytes, from, to);
    boolean isUnconfirmed = numbering.takeUnconfirmedMark();
    PendingCommand pending = queue.get(0);
    if (pending.skip > 0) {
      pending.skip--;
      pending.refused |= error == ShardError.REFUSED;
      return true;
    }
    if (isUnconfirmed && isWorthResolving(pending)) {
      abandonSocket();
      return true;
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
    } else {
      deliver(pending, number, bytes, from, to);
    }
    advanceIfAllAnswered();
    return true;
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

  private void onPush(byte[] bytes, int from, int to) {
    if (CommandsBehindScript.isBusyPush(bytes, from, to)) {
      if (state().hasValidHandshake()) {
        transitionTo(UpstreamState.REFUSED);
      }
      core.markDirty(this);
      behindScript.begin(queue, sentCount, bytes, from, to);
    } else if (HandoverCheck.Report.parse(bytes, from, to) instanceof HandoverCheck.Report report) {
      shard.handovers.onReport(report);
      waits.setMasterFenced(!isHandshakeOutdated() || state() == UpstreamState.DRAINING);
    } else if (!core.handleInvalidation(bytes, from, to)
        && !policyExchange.onPush(bytes, from, to)
        && !numbering.onPush(bytes, from, to)) {
      waits.onPush(bytes, from, to);
    }
  }

  private void onRefused(PendingCommand pending) {
    inFlightCommands.refused(pending);
    if (state() != UpstreamState.REFUSED && state() != UpstreamState.DRAINING) {
      transitionTo(UpstreamState.REFUSED);
    }
  }

  /** Continues from REFUSED or DRAINING once no sent command awaits a reply. */
  private void advanceIfAllAnswered() {
    if (sentCount == 0 && state() == UpstreamState.REFUSED) {
      requeueRefused();
    } else if (sentCount == 0 && state() == UpstreamState.DRAINING) {
      abandonSocket();
    }
  }

  @Override
  public boolean onReply(PagedBytes reply) {
    PendingCommand pending = sentCount == 0 ? null : queue.get(0);
    if (pending == null || !pending.isPlain()) {
      return super.onReply(reply);
    }
    queue.removeFirst();
    sentCount--;
    numbering.acknowledge(pending);
    resendBuffer.release(pending);
    pending.client.onReply(pending, reply);
    advanceIfAllAnswered();
    return true;
  }

  private void deliver(PendingCommand pending, long number, byte[] bytes, int from, int to) {
    switch (pending.kind) {
      case WAIT, TRANSACTION, BLOCKING, BLOCKING_READ -> {
        if (waits.tryRegisterWait(pending, bytes[from], number)) {
          return;
        }
      }
      case RESUME -> afterDoubt(inDoubt.onResumeReply(queue, bytes, from, to));
      case WATCH -> watch.onWatchReply(bytes[from] != '-');
      case READ, WRITE, WATCHED_EXEC, WATCHED_READS, PROBE, UNBLOCK, SCRIPT -> {}
    }
    resendBuffer.release(pending);
    core.answer(pending, bytes, from, to);
  }

  /**
   * Puts refused commands back at the head of the queue and schedules a new handshake. The socket
   * stays open: a master that briefly lost its lease still has the earlier writes, so a later WAIT
   * can confirm them.
   */
  private void requeueRefused() {
    behindScript.end();
    boolean isMasterHealthy = misrouted.areFromHealthyMaster();
    queue = takeOutMisrouted(inFlightCommands.takeForRetry(queue));
    if (!isHandshakeOutdated() && !isMasterHealthy) {
      backoff.refused(core.nowMs());
    } else {
      backoff.atOnce();
      core.markDirty(this);
    }
    recountParking();
    core.scheduleTick();
    inFlightCommands.answerEnded();
    misrouted.send();
  }

  @Override
  protected void onConnected(boolean isNewSocket) {
    db = 0;
    waits.setMasterFenced(false);
    backoff.succeeded();
    lastProgressMs = core.nowMs();
    inFlightCommands.resolveUnknown();
    core.onUpstreamConnected(this);
  }

  @Override
  protected void requestFlush() {
    core.markDirty(this);
  }

  /**
   * Handles a new epoch with the same master. An established socket stays open and repeats the
   * handshake after the master has answered or refused the commands in flight.
   */
  void onNewEpoch() {
    waits.setMasterFenced(false);
    // The master may learn of the epoch after the proxy does, so restart the backoff.
    backoff.succeeded();
    switch (state()) {
      case DISCONNECTED, CONNECTING -> abandonSocket();
      case READY, STALLED -> {
        transitionTo(UpstreamState.REFUSED);
        recountParking();
        advanceIfAllAnswered();
      }
      case REFUSED, CONNECT_RETRY -> {
        backoff.atOnce();
        core.markDirty(this);
      }
      // onReady detects an outdated handshake, and a draining socket is about to close.
      case REHANDSHAKING, DRAINING -> {}
    }
  }

  /**
   * Reroutes waiting commands whose slots have moved to another shard. If commands are in flight,
   * rerouting waits for their replies, to preserve the order of commands.
   */
  void onSlotsLeft() {
    misrouted.onSlotsLeft();
    inDoubt.onSlotsLeft();
    waits.onSlotsLeft();
    inFlightCommands.holdClients();
    for (int i = 0; i < queue.size(); i++) {
      MisroutedCommands.holdClient(queue.get(i));
    }
    if (sentCount == 0) {
      queue = takeOutMisrouted(queue);
      recountParking();
      misrouted.send();
    } else if (state().hasValidHandshake()) {
      onNewEpoch();
    }
  }

  /** Handles the removal of the shard: drains the socket, then fails the remaining commands. */
  void retire(String error) {
    shardRemovedError = error;
    onMasterChanged();
  }

  /**
   * Handles a change of master. If the old master is responsive, the socket drains first, because
   * after a handover the replies to executed commands may still be in transit.
   */
  void onMasterChanged() {
    inDoubt.onMasterChanged();
    boolean responsive =
        state() != UpstreamState.STALLED && core.nowMs() - lastProgressMs <= STALL_MS;
    if (sentCount > 0 && responsive && state() != UpstreamState.DRAINING) {
      transitionTo(UpstreamState.DRAINING);
      recountParking();
      core.scheduleTick();
    } else {
      abandonSocket();
    }
  }

  /** Closes the socket and schedules an immediate reconnect, unless the shard was removed. */
  void abandonSocket() {
    if (shardRemovedError != null) {
      close(shardRemovedError);
      return;
    }
    if (state() != UpstreamState.DISCONNECTED) {
      closeSocket();
    }
    inFlightCommands.resolveUnknown();
    retryAtOnce();
    core.scheduleTick();
  }

  /** Closes the socket and fails all queued commands with the given error. */
  void close(String error) {
    closeSocket();
    inFlightCommands.resolveUnknown();
    if (inDoubt.hasAny()) {
      afterDoubt(inDoubt.giveUp(queue));
    }
    while (queue.size() > 0) {
      fail(queue.removeFirst(), error);
    }
    recountParking();
  }

  /** Decides for each command whether it is retried or fails. */
  @Override
  protected void onDisconnected(Disconnect cause) {
    if (cause == Disconnect.LOST) {
      shard.generation++;
      // Until another master is known, the handover may have been cancelled.
      waits.setMasterFenced(waits.isMasterFenced() && isHandshakeOutdated());
    }
    behindScript.end();
    queue = inFlightCommands.decide(queue, sentCount);
    if (waits.requeueResumable(queue)) {
      misrouted.onWaitsRequeued();
    }
    inDoubt.onSocketLost(queue);
    queue = takeOutMisrouted(queue);
    sentCount = 0;
    if (cause != Disconnect.UNUSED) {
      waits.onConnectionLost();
      if (hasTrackedKeys) {
        hasTrackedKeys = queue.size() > 0 && isExactlyOnce();
        core.onUpstreamLost();
      }
      watch.onSocketLost();
    }
    recountParking();
    inFlightCommands.answerEnded();
    misrouted.send();
  }

  /** Applies timeouts and retries the connection. Called while {@link #needsTick} is true. */
  void tick() {
    long timeoutMs = core.bufferLimit().timeoutMs();
    checkHandshakeTimeout();
    if (state() == UpstreamState.DRAINING && msInState() >= DRAIN_TIMEOUT_MS) {
      abandonSocket();
    }
    for (PendingCommand expired = takeExpired(); expired != null; expired = takeExpired()) {
      fail(expired, UpstreamErrors.parkedTooLong(shard.name(), timeoutMs));
    }
    inFlightCommands.expireUnknown(timeoutMs);
    flush();
  }

  private PendingCommand takeExpired() {
    return isParking() && behindScript.allowsTimeouts()
        ? bufferQuota.takeExpired(queue, sentCount, core.nowMs())
        : null;
  }

  boolean needsTick() {
    return queue.size() > sentCount
        || !inFlightCommands.isEmpty()
        || state() == UpstreamState.DRAINING;
  }

  private void fail(PendingCommand pending, String error) {
    if (pending.number != 0 && pending.isWrite()) {
      inDoubt.failUnknown(pending);
    } else {
      resendBuffer.release(pending);
      core.fail(pending, error);
    }
  }

  private void connectIfDue() {
    if (shardRemovedError != null) {
      close(shardRemovedError);
    } else {
      handshakeIfDue();
    }
  }

  private void recountParking() {
    if (isParking()) {
      bufferQuota.recount(queue, sentCount);
    } else {
      bufferQuota.clear();
    }
  }

  /** Invalidates all client-side caches if keys were tracked on this connection. */
  void invalidateClientCaches() {
    if (hasTrackedKeys) {
      core.onUpstreamLost();
    }
  }

  public WatchStatus watch() {
    return watch;
  }
}
