package io.vedette.node.proxy.client;

import io.vedette.node.log.ReaderLimit;
import io.vedette.node.proxy.replica.SessionReads;
import io.vedette.node.proxy.upstream.PendingCommand;
import io.vedette.node.proxy.upstream.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.ReplyCollector;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UnconfirmedWrites;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.WaitLocation;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.reads.ReadFrom;
import io.vedette.protocol.reads.ReadSettings;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.store.channel.Subscriptions;
import io.vedette.store.command.ReplyMode;
import java.util.BitSet;
import java.util.List;

/**
 * The proxy's state for one client connection. It starts the client's commands, returns the replies
 * in order, and holds settings such as the selected database. {@link SessionState} describes the
 * lifecycle. The class does no I/O itself and is confined to its event loop, except that other
 * loops may read the fields shown by CLIENT LIST.
 *
 * <p>The session applies backpressure by pausing before a command: when too many commands are in
 * flight, when the client does not read its replies, or when the command must wait for earlier
 * replies or for a publish permit. The rest of the batch then waits, and the proxy stops reading
 * from the client. Pausing is independent of the lifecycle, and several reasons can apply at once.
 */
public final class ProxySession implements SessionReads.Client {
  /**
   * Limit on buffered reply bytes, whether they wait for earlier replies or for the client to read
   * them. It is well above the share of one client in {@link
   * io.vedette.transport.OutputBackpressure}.
   */
  static final long MAX_OUTPUT_BYTES = 256L << 20;

  private final ReaderLimit.Watch outputWatch = new ReaderLimit.Watch();

  private final ProxyCore core;
  private final CommandDispatch router;
  private final ClientOutput output;
  private final ProxyClientInfo info;

  private final ReplyOrder replies;
  private final UnconfirmedWrites unconfirmedWrites = new UnconfirmedWrites();

  private int db;
  private ReplyMode replyMode = ReplyMode.ON;

  /** Changed only by {@link #transitionTo}. */
  private SessionState state = SessionState.OPEN;

  /** Whether the client will send no more input (half-close). This can happen in any state. */
  private boolean inputEnded;

  /** Whether a command, such as QUIT, has asked to close the session after its reply. */
  private boolean closeAfterCommand;

  /** The number of commands that shards have reported as blocked. */
  private int blockedCommands;

  /** Where the most recent command that may block on keys was sent. */
  private WaitLocation lastWaitLocation;

  /** The protocol error to report after the commands that preceded it, or null. */
  private String protocolError;

  /** The batch that is running or paused, or null. */
  private CommandBatch batch;

  private int nextCommand;

  /** Whether the next command must wait until all earlier commands are answered. */
  private boolean awaitsReplies;

  private boolean resumeScheduled;

  /** The value of {@link ProxyCore#policies} when the upstream connections were chosen. */
  private int policyVersion;

  /** Null while the client reads only from masters. */
  private SessionReads reads;

  /** Whether a command may have reached a shard, also through an earlier proxy process. */
  boolean hasUsedShards;

  public final ProxyTransaction transaction;

  /** Receives the reply of the deferred command that is being started; null at all other times. */
  private ReplyCollector capture;

  /** The rest of an EXEC, to run at the end of this loop iteration, or null. */
  private Runnable continuation;

  /** Whether the next command must wait for {@link #grantPublishPermit}. */
  private boolean awaitsPublishPermit;

  /** The shards on which the current batch may publish; null until the first permit. */
  private BitSet publishPermits;

  /** The registry that still lists this client after its disconnect; otherwise null. */
  private ClientRegistry listedIn;

  /** The client's Pub/Sub subscriptions. */
  final Subscriptions subscriptions = new Subscriptions();

  /** The subscription that is waiting for confirmation from the shards, or null. */
  PendingSubscription subscribing;

  public ProxySession(
      ProxyCore core, CommandDispatch router, ClientOutput output, ProxyClientInfo info) {
    this.core = core;
    this.router = router;
    this.output = output;
    this.info = info;
    this.replies = new ReplyOrder(core.pool(), output);
    info.session = this;
    this.transaction = new ProxyTransaction(core, this);
  }

  /**
   * Changes the state, and discards buffered replies if the new state delivers none. It runs no
   * callbacks.
   *
   * @throws IllegalStateException if {@link SessionState} does not allow the transition
   */
  private void transitionTo(SessionState next) {
    if (!state.canTransitionTo(next)) {
      throw new IllegalStateException(
          "illegal transition of client " + info.id() + ": " + state + " -> " + next);
    }
    if (state.deliversReplies() && !next.deliversReplies()) {
      replies.close();
    }
    state = next;
  }

  ProxyCore core() {
    return core;
  }

  public ProxyClientInfo info() {
    return info;
  }

  public RespLimits limits() {
    return info.authenticated() ? RespLimits.AUTHENTICATED : RespLimits.UNAUTHENTICATED;
  }

  @Override
  public int protocol() {
    return info.protocol();
  }

  /** Moves key tracking to the upstream connections for the new RESP version. */
  void onProtocolChanged(int oldProtocol) {
    core.trackers().onUpstreamsChanged(this, oldProtocol);
  }

  /** Returns the client's write confirmation policy on a shard, or null for the default. */
  @Override
  public ConfirmPolicy policyAt(ShardState shard) {
    ConfirmPolicy own = info.confirmedBy();
    return own != null || !shard.hasPolicies() ? own : shard.policyOf(info.account().user().name());
  }

  /** Returns the shared upstream connection for the client's RESP version and policy. */
  @Override
  public UpstreamConnection sharedUpstream(ShardState to) {
    return to.upstream(protocol(), policyAt(to));
  }

  @Override
  public ReadFrom readFrom(ReadSettings settings) {
    return info.readFrom != null ? info.readFrom : settings.of(info.account().user().name());
  }

  /** Returns the state of the client's reads from replicas; null if it reads only from masters. */
  public SessionReads reads() {
    return reads;
  }

  /**
   * Handles a possible change of the confirmation policy or read mode. Nothing may be in flight.
   */
  public void onPolicyChanged() {
    policyVersion = core.policies();
    if (!core.mayReadFromReplicas(this)) {
      reads = null;
    } else if (reads == null) {
      reads = new SessionReads(core.replicas(), this, (int) info.id(), hasUsedShards);
    }
    transaction.breakWatchOnPolicyChange();
    core.trackers().onUpstreamsChanged(this);
  }

  @Override
  public int db() {
    return db;
  }

  public void select(int index) {
    db = index;
    info.db = index;
  }

  public void replyMode(ReplyMode mode) {
    replyMode = mode;
  }

  /** Suppresses the reply to the next command, unless replies are already off. */
  void skipNextReply() {
    if (replyMode != ReplyMode.OFF) {
      replyMode = ReplyMode.SKIP_NEXT;
    }
  }

  /** Closes the session after the reply to the running command. */
  public void closeAfterThisReply() {
    closeAfterCommand = true;
  }

  /** Returns whether the input has ended or the session is closed. */
  public boolean hasLeft() {
    return inputEnded || state == SessionState.CLOSED;
  }

  @Override
  public boolean hasAbandoned(PendingCommand pending) {
    return hasLeft() && pending.mayWaitForKeys();
  }

  /** Returns whether any command is still waiting for its reply. */
  @Override
  public boolean hasUnanswered() {
    return !replies.isEmpty();
  }

  /** Returns whether all commands before this one are answered, or replies are discarded. */
  public boolean isNext(PendingCommand pending) {
    return replies.isNext(pending);
  }

  @Override
  public void onUndeclaredKeys(List<byte[]> keys) {
    transaction.onUndeclaredKeys(keys);
  }

  @Override
  public void pauseUntilAnswered() {
    awaitsReplies = !replies.isEmpty();
  }

  @Override
  public void mayWaitAt(WaitLocation at) {
    lastWaitLocation = at;
    pauseUntilAnswered();
  }

  // ---- input

  /**
   * Runs the commands of a batch.
   *
   * @return false if the session paused; it keeps the batch until the remaining commands have run
   */
  public boolean run(CommandBatch input) {
    batch = input;
    if (publishPermits != null) {
      publishPermits.clear();
    }
    int commands = input.size();
    boolean finished = runBatch();
    core.replyLatencies().onCommandsSent(commands, replies.last(), info.lastCommand, core.nowNs());
    return finished;
  }

  /** Returns whether a batch has commands that have not started yet. */
  public boolean isPaused() {
    return batch != null;
  }

  private boolean runBatch() {
    CommandBatch input = batch;
    int size = input.size();
    if (policyVersion != core.policies() && state.startsCommands()) {
      if (!replies.isEmpty()) {
        // The new policy may select another connection, where later commands could overtake.
        awaitsReplies = true;
        return false;
      }
      onPolicyChanged();
    }
    while (nextCommand < size && state.startsCommands() && !mustPause()) {
      if (!router.start(this, input, nextCommand)) {
        awaitsReplies = !awaitsPublishPermit;
        break;
      }
      nextCommand++;
      if (info.tracking != null) {
        info.tracking.onCommandStarted(info.lastCommand, transaction.isOpen());
      }
      if (replyMode == ReplyMode.SKIP) {
        replyMode = ReplyMode.ON;
      } else if (replyMode == ReplyMode.SKIP_NEXT) {
        replyMode = ReplyMode.SKIP;
      }
      if (closeAfterCommand) {
        closeAfterReplies();
      }
    }
    if (reads != null) {
      reads.onBatchStarted();
    }
    if (nextCommand < size && state.startsCommands()) {
      return false;
    }
    batch = null;
    nextCommand = 0;
    return true;
  }

  private boolean mustPause() {
    return awaitsReplies || awaitsPublishPermit || replies.isFull() || !output.hasRoom();
  }

  /** Returns whether the current batch may publish on a shard; see {@link PublishOrder}. */
  boolean hasPublishPermit(int shard) {
    return publishPermits != null && publishPermits.get(shard);
  }

  /** Pauses the session until {@link #grantPublishPermit} is called. */
  void awaitPublishPermit() {
    awaitsPublishPermit = true;
  }

  /** Allows the current batch to publish on a shard, and resumes the session. */
  void grantPublishPermit(int shard) {
    if (publishPermits == null) {
      publishPermits = new BitSet();
    }
    publishPermits.set(shard);
    awaitsPublishPermit = false;
    scheduleResume();
  }

  /** Resumes the session when the connection has room for replies again. */
  public void onWritable() {
    scheduleResume();
  }

  private void scheduleResume() {
    if (batch != null && !resumeScheduled && state != SessionState.CLOSED) {
      resumeScheduled = true;
      core.resumeLater(this);
    }
  }

  /** Continues an EXEC or a paused batch. Called at the end of a loop iteration. */
  void resume() {
    resumeScheduled = false;
    if (continuation != null) {
      Runnable task = continuation;
      continuation = null;
      task.run();
    }
    if (batch != null && !mustPause() && runBatch()) {
      if (protocolError != null) {
        closeWithProtocolError();
      } else {
        output.setReading(true);
      }
    }
  }

  /** Runs the rest of an EXEC at the end of this loop iteration, even if the session closes. */
  void continueLater(Runnable task) {
    continuation = task;
    core.resumeLater(this);
  }

  /** Starts a command whose reply goes to a collector instead of the client, in any reply mode. */
  void runCaptured(Runnable command, ReplyCollector collector) {
    capture = collector;
    try {
      command.run();
    } finally {
      capture = null;
    }
    if (closeAfterCommand) {
      closeAfterReplies();
    }
  }

  // ---- commands in flight

  /** Registers a new command and reserves the next position in the reply order for it. */
  public PendingCommand begin(Kind kind, int requestBytes) {
    return begin(core.pool().take(this, kind), requestBytes);
  }

  /** Registers a new command with a large value, which is shared instead of copied. */
  public PendingCommand begin(Kind kind, int requestBytes, PagedBytes pages, int pagesAt) {
    PendingCommand pending = core.pool().take(this, kind);
    pending.share(pages, pagesAt);
    return begin(pending, requestBytes);
  }

  private PendingCommand begin(PendingCommand pending, int requestBytes) {
    hasUsedShards = true;
    pending.db = db;
    byte[] preface = preface();
    pending.length = preface == null ? requestBytes : preface.length + requestBytes;
    if (capture == null) {
      pending.muted = isMuted();
      replies.expect(pending);
    } else {
      pending.gather = capture;
    }
    return pending;
  }

  private boolean isMuted() {
    return replyMode == ReplyMode.OFF || replyMode == ReplyMode.SKIP;
  }

  @Override
  public UnconfirmedWrites written() {
    return unconfirmedWrites;
  }

  @Override
  public byte[] preface() {
    return info.tracking == null ? null : info.tracking.preface();
  }

  // ---- replies

  /** Sends a reply generated by the proxy, after all earlier replies. Clears the buffer. */
  public void reply(ReplyBuffer reply) {
    if (capture != null) {
      capture.onPart(0, reply.bytes(), 0, reply.size());
    } else if (replies.isEmpty()) {
      if (!isMuted()) {
        replies.append(reply.bytes(), 0, reply.size());
      }
    } else {
      PendingCommand placeholder = begin(Kind.READ, 0);
      replies.hold(placeholder, reply.bytes(), 0, reply.size());
      enforceOutputLimit();
    }
    reply.clear();
  }

  /** Returns whether the session belongs to the given event loop. */
  boolean runsOn(ProxyCore loop) {
    return core == loop;
  }

  public boolean isSubscriber() {
    return !subscriptions.isEmpty();
  }

  /** Sends a push message immediately, in any reply mode. */
  public void push(byte[] bytes, int from, int to) {
    if (state.deliversReplies()) {
      output.append(bytes, from, to);
      if (exceedsPushLimit(output.queuedBytes())) {
        output.close();
      }
    }
  }

  /** Sends a push message after the replies to all earlier commands. Clears the buffer. */
  void pushAfterReplies(ReplyBuffer frame) {
    if (replies.isEmpty()) {
      push(frame.bytes(), 0, frame.size());
    } else {
      PendingCommand placeholder = core.pool().take(this, Kind.READ);
      placeholder.length = 0;
      replies.expect(placeholder);
      replies.hold(placeholder, frame.bytes(), 0, frame.size());
      enforceOutputLimit();
    }
    frame.clear();
  }

  /** Sends an error reply after all earlier replies. The text starts with the error prefix. */
  public void error(String codeAndText) {
    ReplyBuffer reply = core.scratch();
    reply.clear();
    reply.error(codeAndText);
    reply(reply);
  }

  @Override
  public void onReply(PendingCommand pending, byte[] bytes, int from, int to) {
    if (pending.isTimed()) {
      core.replyLatencies().onReply(pending, core.nowNs());
    }
    replies.answer(pending, bytes, from, to);
    afterReply();
  }

  @Override
  public void onReply(PendingCommand pending, PagedBytes reply) {
    if (pending.isTimed()) {
      core.replyLatencies().onReply(pending, core.nowNs());
    }
    replies.answer(pending, reply);
    afterReply();
  }

  private void afterReply() {
    if (replies.isEmpty()) {
      awaitsReplies = false;
      transaction.onAllAnswered();
      if (!state.startsCommands()) {
        finishClosing();
        unlistIfFinished();
      }
    }
    if (batch != null && !mustPause()) {
      scheduleResume();
    }
    enforceOutputLimit();
  }

  /** Applies {@code client-output-buffer-limit pubsub} to unread messages. */
  boolean exceedsPushLimit(long bytes) {
    return outputWatch.exceeded(core.outputLimits().pubsub(), bytes, 0, core.nowMs());
  }

  private void enforceOutputLimit() {
    long bytes = replies.heldBytes() + output.queuedBytes();
    ReaderLimit limit = core.outputLimits().normal();
    boolean isExceeded =
        isSubscriber()
            ? exceedsPushLimit(bytes)
            : limit.isSet() && outputWatch.exceeded(limit, bytes, 0, core.nowMs())
                || limit.hardBytes() == 0 && bytes > MAX_OUTPUT_BYTES;
    if (isExceeded && state.deliversReplies()) {
      output.close();
    }
  }

  // ---- handoff to another process

  /** Returns whether {@link SessionSnapshot} can describe the session once it is quiescent. */
  public boolean supportsHandoff() {
    return !isSubscriber()
        && subscribing == null
        && !info.isMonitor()
        && !info.isTracking()
        && state.startsCommands()
        && !closeAfterCommand
        && protocolError == null
        && replyMode == ReplyMode.ON;
  }

  /** Returns whether the client has no open transaction, watched keys or blocked command. */
  public boolean isQuiescent() {
    return blockedCommands == 0 && transaction.isIdle();
  }

  // ---- closing

  /** Reports a protocol error after the replies to earlier commands, then closes the session. */
  public void onProtocolError(String message) {
    protocolError = message;
    if (batch == null) {
      closeWithProtocolError();
    }
  }

  private void closeWithProtocolError() {
    error("ERR " + protocolError);
    closeAfterReplies();
  }

  /** Starts no more commands, and closes the connection after all replies have been sent. */
  public void closeAfterReplies() {
    stopStartingCommands();
    if (replies.isEmpty()) {
      finishClosing();
    }
  }

  /** Closes the connection immediately. */
  public void closeNow() {
    stopStartingCommands();
    output.close();
  }

  private void stopStartingCommands() {
    if (state.startsCommands()) {
      transitionTo(state.deliversReplies() ? SessionState.CLOSING : SessionState.DRAINING);
    }
  }

  /** Completes the close after the last reply. */
  private void finishClosing() {
    if (state == SessionState.CLOSING) {
      output.closeAfterOutput();
    } else if (state == SessionState.DRAINING) {
      releaseResources();
    }
  }

  /**
   * Handles the end of the client's input. Commands already received are executed, but as in Redis
   * they do not block for a client that may be gone. A command that may block is canceled before
   * the shard reports it as blocked; otherwise it could consume an element that arrives in between.
   */
  public void onInputEnded() {
    inputEnded = true;
    PendingCommand last = replies.last();
    if (blockedCommands > 0) {
      closeBlockedClient();
    } else if (last != null && last.mayWaitForKeys()) {
      lastWaitLocation.endWait(last.waitId);
    }
  }

  private void closeBlockedClient() {
    releaseResources();
    output.closeAfterOutput();
  }

  @Override
  public void onBlocked(PendingCommand wait, WaitLocation at) {
    if (wait.mayWaitForKeys()) {
      info.wait.onBlocked(at, wait.waitId);
    }
    blockedCommands++;
    if (state == SessionState.CLOSED) {
      core.cancelClientWaits(this);
      unlistIfFinished();
    } else if (inputEnded) {
      closeBlockedClient();
    }
  }

  @Override
  public void onUnblocked(PendingCommand wait) {
    blockedCommands--;
    if (wait.mayWaitForKeys()) {
      info.wait.onUnblocked();
    }
  }

  /**
   * Handles the closed connection as {@link #onClosed()} does, and keeps the client in CLIENT LIST
   * until its last command has finished. A client that reconnects can thus find out when the
   * commands of its previous connection can no longer take effect.
   */
  public void onClosed(ClientRegistry registry) {
    registry.onDisconnected(info);
    listedIn = registry;
    onClosed();
    unlistIfFinished();
  }

  /** A blocked command is canceled, and no later command has started. */
  private void unlistIfFinished() {
    if (listedIn != null && !state.startsCommands() && (replies.isEmpty() || blockedCommands > 0)) {
      listedIn.remove(info);
      listedIn = null;
    }
  }

  /**
   * Handles the closed connection. Outstanding replies are discarded when they arrive. If the input
   * had ended, the commands already received are still executed. Otherwise, for example when the
   * proxy closed the connection, commands that have not started are dropped.
   */
  public void onClosed() {
    info.gone = true;
    if (!inputEnded || batch == null && replies.isEmpty()) {
      releaseResources();
      return;
    }
    if (state.deliversReplies()) {
      transitionTo(state.startsCommands() ? SessionState.DISCONNECTED : SessionState.DRAINING);
    }
    scheduleResume();
  }

  /** Enters CLOSED and releases everything held for the client. It may run more than once. */
  private void releaseResources() {
    transitionTo(SessionState.CLOSED);
    batch = null;
    if (blockedCommands > 0) {
      core.cancelClientWaits(this);
    }
    core.subscribers().leave(this);
    core.trackers().stopTracking(this);
    transaction.onClosed();
    unlistIfFinished();
  }
}
