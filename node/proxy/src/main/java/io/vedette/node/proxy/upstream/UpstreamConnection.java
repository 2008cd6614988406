package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.link.ReconnectBackoff;
import io.vedette.node.proxy.upstream.link.ShardConnection;
import io.vedette.node.proxy.upstream.link.UpstreamHeartbeat;
import io.vedette.node.proxy.upstream.link.UpstreamState;
import io.vedette.node.proxy.upstream.once.WriteNumbering;
import io.vedette.node.proxy.upstream.queue.Carrier;
import io.vedette.node.proxy.upstream.queue.CommandFailure;
import io.vedette.node.proxy.upstream.queue.CommandQueue;
import io.vedette.node.proxy.upstream.queue.MessageGate;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.node.proxy.upstream.queue.ResendBuffer;
import io.vedette.node.proxy.upstream.queue.WatchStatus;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ReplyBuffer;

/**
 * The connection from one proxy event loop to the master of one shard. It outlives its sockets: it
 * reconnects after a failure and follows the shard to a new master. {@link UpstreamState} describes
 * the lifecycle, and {@link UpstreamPipeline} holds the commands. The class does no I/O itself and
 * is confined to its event loop.
 *
 * <p>Commands are sent in batches, at the end of a loop iteration or when the previous batch is
 * answered. While the master is unavailable they are parked, that is, queued within the size and
 * time limits of {@code FailoverBufferLimit}. After a refusal or a lost socket, each command's
 * {@link CommandQueue} decides whether it stays.
 *
 * <p>Answering a command runs client code, which may add commands or {@link #close} this
 * connection. A method that has answered a command must therefore read the state again before it
 * makes a transition.
 */
public final class UpstreamConnection extends ShardConnection<UpstreamContext, ShardState>
    implements Carrier {
  /** Whose commands a connection carries. */
  enum Use {
    SHARED,
    /** Those of one client, which watches keys or sends a large command. */
    DEDICATED,
    /** The reads that a {@link ReadBypass} has moved. */
    BYPASS
  }

  /** How long the master may be silent with commands in flight before sending is suspended. */
  static final long STALL_MS = 200;

  private final int protocol;

  /** The write confirmation policy, or null for the default policy of the shard. */
  private final ConfirmPolicy policy;

  private final ConfirmPolicyExchange policyExchange;
  private final ResendBuffer resendBuffer = new ResendBuffer();
  private final UpstreamWaits waits;
  private final WriteNumbering numbering = new WriteNumbering();
  private final UpstreamPipeline pipeline;
  private final Use use;
  private final ReadBypass readBypass;
  private long writesRefusedUntilMs = Long.MIN_VALUE;
  private final WatchStatus watch = new WatchStatus();
  private final UpstreamLiveness liveness;

  /** Whether the socket drains until the reply to a final PING; see {@link #onMasterChanged}. */
  private boolean awaitsFinalReply;

  /** This is not a state, because the connection still drains and disconnects as usual. */
  private boolean isShardRemoved;

  private boolean wasClosed;
  private boolean isFlushScheduled;

  UpstreamConnection(
      UpstreamContext core, ShardState shard, int protocol, ConfirmPolicy policy, Use use) {
    super(core, shard, new ReconnectBackoff());
    this.protocol = protocol;
    this.policy = policy;
    this.policyExchange = new ConfirmPolicyExchange(shard, policy, core.scripts().functions());
    this.use = use;
    this.waits = new UpstreamWaits(core, this);
    this.pipeline = new UpstreamPipeline(core, this, waits, numbering);
    this.readBypass = new ReadBypass(core, this);
    this.liveness = new UpstreamLiveness(core, pipeline);
  }

  @Override
  public int protocol() {
    return protocol;
  }

  @Override
  public ConfirmPolicy policy() {
    return policy;
  }

  @Override
  public int writeSetup(ReplyBuffer out) {
    numbering.onHandshake();
    pipeline.window().onHandshake();
    return policyExchange.write(out);
  }

  @Override
  public boolean onSetupReply(byte[] bytes, int from, int to) {
    return policyExchange.onReply(bytes, from, to);
  }

  /** Returns whether commands are waiting because no master accepts them. */
  public boolean isWaitingForMaster() {
    return !state().hasValidHandshake() && !isBypass() && !pipeline.hasBusyScript() && needsTick();
  }

  /** Returns the number of commands sent and not yet answered, including blocked commands. */
  public int inFlightCount() {
    return pipeline.sentCount() + waits.size();
  }

  /** Returns the number of commands waiting to be sent. */
  public int unsentCount() {
    return pipeline.unsentCount();
  }

  @Override
  public boolean isExactlyOnce() {
    return numbering.isEnabled() || numbering.isResumed();
  }

  @Override
  public boolean isParking() {
    return state() != UpstreamState.READY;
  }

  @Override
  public boolean isBypass() {
    return use == Use.BYPASS;
  }

  @Override
  public boolean isRetired() {
    return isShardRemoved || wasClosed;
  }

  @Override
  public boolean isAbandoned() {
    return wasClosed && !isShardRemoved;
  }

  /** Whether other clients' commands may be delaying reads. */
  boolean isDelayed() {
    return use == Use.SHARED
        && state().isEstablished()
        && (isSilentFor(ReadBypass.DELAY_MS)
                && (pipeline.sentCount() > 0 || !state().hasValidHandshake())
            || pipeline.awaitsOutcomes()
            || core.nowMs() < writesRefusedUntilMs);
  }

  /** Each resent write makes the master refuse the reads behind it too. */
  void onWritesRefused() {
    writesRefusedUntilMs = core.nowMs() + ReconnectBackoff.LAST_RETRY_MS;
  }

  /** Writes the reports of slow commands ahead of a batch, and returns their number. */
  int writeSlowReports() {
    return shard.slowReports().drainTo(socket(), core.nowMs());
  }

  UpstreamPipeline pipeline() {
    return pipeline;
  }

  @Override
  public ResendBuffer resendBuffer() {
    return resendBuffer;
  }

  @Override
  public boolean tryEnqueue(PendingCommand command, boolean isNew) {
    return pipeline.tryEnqueue(command, isNew);
  }

  /** Runs the flush that the connection has requested. */
  public void onFlushDue() {
    isFlushScheduled = false;
    flush();
  }

  /**
   * Sends queued commands if the state allows it, or starts a handshake. Writes with an unknown
   * outcome also trigger a reconnect, because their errors are held until a master is known.
   */
  private void flush() {
    if (unsentCount() == 0
        && (state() != UpstreamState.DISCONNECTED || !pipeline.hasUnresolved())) {
      return;
    }
    if (pipeline.hasBusyScript()) {
      pipeline.rejectBehindScript(pipeline.sentCount());
    } else if (state().needsHandshake() && pipeline.sentCount() == 0) {
      connectIfDue();
    } else if (state().hasValidHandshake()) {
      if (liveness.admitBatch()) {
        pipeline.sendIfDue();
      } else {
        stall();
      }
    }
    if (unsentCount() > 0) {
      readBypass.probeIfDelayed();
      core.scheduleTick();
    }
  }

  /** Sends a heartbeat if the connection is idle. Returns the milliseconds until the next call. */
  long probe() {
    readBypass.probeIfDelayed();
    return isBypass() ? Long.MAX_VALUE : liveness.probe(state(), !shard.slowReports().isEmpty());
  }

  /** Returns whether commands are waiting, and the master has sent nothing for this long. */
  boolean isSilentFor(long durationMs) {
    return !pipeline.isEmpty() && liveness.silentMs() >= durationMs;
  }

  /** Connects ahead of the first command. Returns whether the handshake has been accepted. */
  public boolean connect() {
    if (state().needsHandshake()) {
      liveness.pingIfIdle();
    }
    return state().hasValidHandshake();
  }

  @Override
  public void addInternal(Kind kind, byte[] request) {
    pipeline.addInternal(kind, request);
  }

  @Override
  public void pauseForwardingUntil(MessageGate gate) {
    pipeline.forwarding().pauseUntil(gate);
  }

  public MessageGate lastMessageGate() {
    return pipeline.forwarding().lastGate();
  }

  /** Records that the master will track keys on this connection for client-side caching. */
  public void markTracking() {
    pipeline.markTracking();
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
    addInternal(Kind.UNBLOCK, UpstreamWaits.interruption(id, false));
  }

  /** Answers a client's queued blocking commands with nil, unless a master may have run them. */
  public void withdrawUnsent(Requester client) {
    pipeline
        .withdraw(
            pipeline.sentCount(),
            each ->
                each.client() == client && !each.isInDoubt() && each.attempt().notExecutedIn() == 0)
        .forEach(unsent -> unsent.answer(ReplyBytes.nullArray(protocol)));
  }

  /** Cancels the blocked commands of a client that has disconnected. */
  void cancelWaits(Requester client) {
    waits.forget(client);
  }

  private void stall() {
    if (state() == UpstreamState.READY) {
      transitionTo(UpstreamState.STALLED);
      pipeline.recountParking();
    }
  }

  @Override
  public void onProgress() {
    liveness.onProgress();
    if (state() == UpstreamState.STALLED) {
      transitionTo(UpstreamState.READY);
    }
    if (unsentCount() > 0) {
      requestFlush();
    }
  }

  @Override
  public boolean onReply(byte[] bytes, int from, int to) {
    if (bytes[from] == '>') {
      onPush(bytes, from, to);
    } else if (pipeline.sentCount() > 0) {
      pipeline.onReply(bytes, from, to);
    } else if (awaitsFinalReply) {
      waits.markUnserved();
      abandonSocket();
    } else {
      return false;
    }
    return true;
  }

  private void onPush(byte[] bytes, int from, int to) {
    if (LongScript.isBusyPush(bytes, from, to)) {
      if (state().hasValidHandshake()) {
        transitionTo(UpstreamState.REFUSED);
      }
      requestFlush();
      pipeline.onScriptBusy(bytes, from, to);
    } else if (shard.handovers.onPush(bytes, from, to)) {
      waits.onHandoverReport(
          !isHandshakeOutdated()
              || state() == UpstreamState.DRAINING && shard.isReplacedMasterFenced());
    } else if (!core.handleInvalidation(bytes, from, to)
        && !policyExchange.onPush(bytes, from, to)
        && !numbering.onPush(bytes, from, to)
        && !pipeline.window().onPush(bytes, from, to)
        && !pipeline.forwarding().onPush(bytes, from, to)) {
      waits.onPush(bytes, from, to);
    }
  }

  void onRefused() {
    if (state() != UpstreamState.REFUSED && state() != UpstreamState.DRAINING) {
      transitionTo(UpstreamState.REFUSED);
    }
  }

  /** Continues from REFUSED or DRAINING once no sent command awaits a reply. */
  void advanceIfAllAnswered() {
    if (pipeline.sentCount() == 0 && state() == UpstreamState.REFUSED) {
      requeueRefused();
    } else if (pipeline.sentCount() == 0
        && state() == UpstreamState.DRAINING
        && !awaitsFinalReply) {
      abandonSocket();
    }
  }

  @Override
  public boolean onReply(PagedBytes reply) {
    return pipeline.tryDeliver(reply) || super.onReply(reply);
  }

  /**
   * Puts refused commands back at the head of the queue and schedules a new handshake. The socket
   * stays open: a master that briefly lost its lease still has the earlier writes, so a later WAIT
   * can confirm them.
   */
  private void requeueRefused() {

    if (!isHandshakeOutdated() && !pipeline.isRefusedForKeys()) {
      backoff.refused(core.nowMs());
    } else {
      backoff.atOnce();
      requestFlush();
    }
    core.scheduleTick();
    pipeline.requeueRefused();
  }

  @Override
  protected void onConnected(boolean isNewSocket) {
    if (!isBypass()) {
      shard.handovers.onConnected();
    }
    pipeline.onHandshakeAccepted();
    waits.setMasterFenced(false);
    backoff.succeeded();
    liveness.onProgress();
    pipeline.dropUnresolvable();
    core.onUpstreamConnected(this);
  }

  /**
   * Closing the socket can fail its blocked commands, so a busy master gets more time. A failed
   * master is replaced sooner.
   */
  @Override
  protected long handshakeTimeoutMs() {
    // The handshake for a large command can queue behind other large commands.
    return state().isEstablished() && waits.size() > 0 || pipeline.startsWithLargeCommand()
        ? Math.max(CONNECT_TIMEOUT_MS, core.bufferLimit().timeoutMs() / 2)
        : CONNECT_TIMEOUT_MS;
  }

  @Override
  protected void requestFlush() {
    if (!isFlushScheduled) {
      isFlushScheduled = true;
      core.flushLater(this);
    }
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
        pipeline.recountParking();
        advanceIfAllAnswered();
      }
      case REFUSED, CONNECT_RETRY -> {
        backoff.atOnce();
        requestFlush();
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
    pipeline.onSlotsLeft();
    if (pipeline.sentCount() == 0) {
      pipeline.review();
    } else if (state().hasValidHandshake()) {
      onNewEpoch();
    }
  }

  /** Handles the removal of the shard: drains the socket, then fails the remaining commands. */
  void retire() {
    isShardRemoved = true;
    onMasterChanged(true);
  }

  /**
   * Handles a change of master. If the change is planned or the old master is responsive, the
   * socket drains first, because the replies to executed commands may still be in transit.
   *
   * <p>After a planned change, the old master is alive but serves no blocked command any more. Its
   * reply to a final PING, even a refusal, therefore follows the results of all that it has served.
   */
  void onMasterChanged(boolean isPlanned) {
    pipeline.onMasterChanged();
    if (awaitsFinalReply) {
      return;
    }
    boolean responsive = state() != UpstreamState.STALLED && liveness.isResponsive();
    boolean expectsReplies =
        isPlanned ? inFlightCount() > 0 : pipeline.sentCount() > 0 && responsive;
    if (!expectsReplies || state() == UpstreamState.DRAINING) {
      abandonSocket();
      return;
    }
    transitionTo(UpstreamState.DRAINING);
    pipeline.recountParking();
    core.scheduleTick();
    if (isPlanned) {
      awaitsFinalReply = true;
      socket().write(UpstreamHeartbeat.PING, 0, UpstreamHeartbeat.PING.length);
      flushSocket();
    }
  }

  @Override
  public void abandonSocket() {
    if (isShardRemoved) {
      close(CommandFailure.SHARD_REMOVED);
      return;
    }
    if (state() != UpstreamState.DISCONNECTED) {
      closeSocket();
    }
    pipeline.dropUnresolvable();
    retryAtOnce();
    core.scheduleTick();
  }

  /** Closes the socket and fails all queued commands. */
  void close(CommandFailure cause) {
    wasClosed = true;
    closeSocket();
    pipeline.dropAll(cause);
  }

  @Override
  protected void onDisconnected(Disconnect cause) {
    // After a planned change, the old master's socket has no writes of the current generation.
    if (cause == Disconnect.LOST && !awaitsFinalReply && !isBypass()) {
      shard.startGeneration();
      // Trust the handover report only if a new master is known. Otherwise the handover may have
      // been canceled.
      waits.setMasterFenced(waits.isMasterFenced() && isHandshakeOutdated());
    }
    awaitsFinalReply = false;

    policyExchange.onDisconnected();
    pipeline.onDisconnected(cause != Disconnect.UNUSED);
  }

  /** Closing the socket would release its overdue messages out of order. They have a timeout. */
  @Override
  protected boolean keepsRefusedSocket() {
    return !pipeline.forwarding().isEmpty();
  }

  /** Applies timeouts and retries the connection. Called while {@link #needsTick} is true. */
  void tick() {
    checkHandshakeTimeout();
    if (state() == UpstreamState.DRAINING && isDrainOver()) {
      abandonSocket();
    }
    pipeline.dropOverdue();
    pipeline.forwarding().releaseDue();
    flush();
  }

  /**
   * A planned change gets half of the parking timeout, so that parked commands have time to reach
   * the new master. An old master that has not even reported its handover is probably cut off from
   * this proxy. It gets that time only if a command would otherwise fail.
   */
  private boolean isDrainOver() {
    if (msInState() < DRAIN_TIMEOUT_MS) {
      return false;
    }
    boolean isCutOff =
        !isShardRemoved && !shard.isReplacedMasterFenced() && !liveness.isResponsive();
    return !awaitsFinalReply
        || msInState() >= core.bufferLimit().timeoutMs() / 2
        || isCutOff && waits.areResumable() && pipeline.areSentResumable();
  }

  boolean needsTick() {
    return unsentCount() > 0
        || pipeline.hasUnresolved()
        || !pipeline.forwarding().isEmpty()
        || state() == UpstreamState.DRAINING;
  }

  private void connectIfDue() {
    if (isShardRemoved) {
      close(CommandFailure.SHARD_REMOVED);
    } else {
      handshakeIfDue();
    }
  }

  @Override
  public void invalidateClientCaches() {
    pipeline.invalidateClientCaches();
  }

  @Override
  public WatchStatus watch() {
    return watch;
  }
}
