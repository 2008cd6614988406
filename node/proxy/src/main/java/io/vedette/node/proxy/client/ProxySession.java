package io.vedette.node.proxy.client;

import io.vedette.node.proxy.client.reply.ClientOutput;
import io.vedette.node.proxy.client.reply.ReplyOrder;
import io.vedette.node.proxy.replica.SessionReads;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.CommandQueue;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.ReplyCollector;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.node.proxy.upstream.queue.WaitLocation;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.reads.ReadFrom;
import io.vedette.protocol.reads.ReadSettings;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.channel.Subscriptions;
import io.vedette.store.command.ReplyMode;

/**
 * The proxy's state for one client connection. It starts the client's commands, returns the replies
 * in order, and holds settings such as the selected database. {@link SessionState} describes the
 * lifecycle. The class does no I/O itself and is confined to its event loop, except that other
 * loops may read the fields shown by CLIENT LIST.
 *
 * <p>{@link SessionInput} starts the commands and applies backpressure. {@link SessionOutput}
 * decides where replies go and limits their size.
 */
public final class ProxySession implements SessionReads.Client {

  private final ProxyCore core;
  public final ClientOutput socket;
  private final ProxyClientInfo info;

  private final ReplyOrder replies;
  private final UnconfirmedWrites unconfirmedWrites = new UnconfirmedWrites();

  public final SessionInput input;
  public final SessionOutput output;
  private int db;

  /** The lifecycle state, which only {@link #transitionTo} changes. */
  private SessionState state = SessionState.OPEN;

  /** Whether the client will send no more input (half-close). This can happen in any state. */
  private boolean inputEnded;

  /** Whether a command, such as QUIT, has asked to close the session after its reply. */
  private boolean closeAfterCommand;

  /** The number of commands that shards have reported as blocked. */
  int blockedCommands;

  /** Where the most recent command that may block on keys was sent. */
  private WaitLocation lastWaitLocation;

  /** The value of {@link ProxyCore#policies} when the upstream connections were chosen. */
  private int policyVersion;

  /** The state of the client's reads from replicas; null while it reads only from masters. */
  private SessionReads reads;

  /** Whether a command may have reached a shard, also through an earlier proxy process. */
  boolean hasUsedShards;

  /** Whether the {@link TopologyGate} has held a command. */
  boolean hasAwaitedTopology;

  public final ProxyTransaction transaction;
  public final CrossShardState crossShard = new CrossShardState();
  public final PipelineRun run = new PipelineRun();

  /** The size of the replies that wait for their validation. */
  private long unvalidatedBytes;

  private final CommandQueue queue;

  /** The registry that still lists this client after its disconnect; otherwise null. */
  private ClientRegistry listedIn;

  final Subscriptions subscriptions = new Subscriptions();

  /** The subscription that is waiting for confirmation from the shards, or null. */
  PendingSubscription subscribing;

  /** Null until the client sends REPLCONF or SYNC. */
  private SnapshotOptions snapshotOptions;

  public ProxySession(
      ProxyCore core, CommandDispatch router, ClientOutput socket, ProxyClientInfo info) {
    this.core = core;
    this.socket = socket;
    this.info = info;
    this.replies = new ReplyOrder(core.pool(), socket, core.ledger());
    this.queue = new CommandQueue(core);
    this.input = new SessionInput(this, router, replies, socket);
    this.output = new SessionOutput(this, replies, socket);
    info.session = this;
    this.transaction = new ProxyTransaction(core, this);
  }

  private void transitionTo(SessionState next) {
    if (state.deliversReplies() && !next.deliversReplies()) {
      output.close();
    }
    state = state.transitionTo(next);
  }

  SessionState state() {
    return state;
  }

  ProxyCore core() {
    return core;
  }

  public ProxyClientInfo info() {
    return info;
  }

  @Override
  public String describe() {
    return "client " + info.remoteAddress();
  }

  public SnapshotOptions snapshotOptions() {
    if (snapshotOptions == null) {
      snapshotOptions = new SnapshotOptions();
    }
    return snapshotOptions;
  }

  @Override
  public int protocol() {
    return info.protocol();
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

  boolean isPolicyOutdated() {
    return policyVersion != core.policies();
  }

  @Override
  public int db() {
    return db;
  }

  public void select(int index) {
    db = index;
    info.db = index;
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

  public int unansweredCount() {
    return replies.inFlightCount();
  }

  /** Whether the client's commands are atomic, and keep their order, across shards. */
  public boolean isAtomic() {
    return !info.isUnordered
        && core.routing().shards() > 0
        && core.atomicity().isOn(policyAt(core.shard(0)));
  }

  /** Whether a single-shard command now becomes part of a cross-shard transaction. */
  public boolean isGrouping() {
    return crossShard.hasOpenGroup() || run.isTransaction();
  }

  PendingCommand firstUnanswered() {
    return replies.first();
  }

  @Override
  public CommandQueue queue() {
    return queue;
  }

  @Override
  public void endTiming(PendingCommand command) {
    long tookMicros = command.timing().stopMicros(core.nowNs());
    core.traffic().onEnded(command, tookMicros);
    core.slowCommands().onEnded(command, info, tookMicros);
  }

  /** Reports this client to the masters, for the history's entry of its FLUSHALL or FLUSHDB. */
  public void announceFlush() {
    core.slowCommands().announceFlush(info);
  }

  @Override
  public void onRerouted() {
    if (reads != null) {
      reads.onUntrackedCommand();
    }
  }

  /** Delays further commands until all earlier ones are answered. */
  public void pauseUntilAnswered() {
    input.pauseUntilAnswered();
  }

  @Override
  public void mayWaitAt(WaitLocation at) {
    lastWaitLocation = at;
    pauseUntilAnswered();
  }

  void onCommandStarted() {
    if (info.tracking != null) {
      info.tracking.onCommandStarted(info.lastCommand, transaction.isOpen());
    }
    output.onCommandStarted(info.lastCommand);
    if (closeAfterCommand) {
      closeAfterReplies();
    }
  }

  /** Resumes the session when the connection has room for replies again. */
  public void onWritable() {
    output.repeatNextRead();
    input.scheduleResume();
  }

  /** Starts a command whose reply goes to a collector instead of the client, in any reply mode. */
  void runCaptured(Runnable command, ReplyCollector collector) {
    output.runCaptured(command, collector);
    if (closeAfterCommand) {
      closeAfterReplies();
    }
  }

  /** Registers a new command and reserves the next position in the reply order for it. */
  public PendingCommand begin(Kind kind, long requestBytes) {
    PendingCommand pending = core.pool().take(this, kind);
    pending.timing().start(core.nowNs());
    hasUsedShards = true;
    pending.request().setDb(db);
    pending.route().setOrdered(run.kind() != PipelineRun.Kind.UNORDERED);
    byte[] preface = preface();
    pending.slot().setRequestBytes(preface == null ? requestBytes : preface.length + requestBytes);
    output.expect(pending);
    return pending;
  }

  @Override
  public UnconfirmedWrites written() {
    return unconfirmedWrites;
  }

  @Override
  public byte[] preface() {
    return info.preface();
  }

  /** Returns whether the session belongs to the given event loop. */
  boolean runsOn(ProxyCore loop) {
    return core == loop;
  }

  public boolean isSubscriber() {
    return !subscriptions.isEmpty();
  }

  /** Sends an error reply after all earlier replies. The text starts with the error prefix. */
  public void error(String codeAndText) {
    ReplyBuffer reply = core.scratch();
    reply.error(codeAndText);
    output.reply(reply);
  }

  /** Replies to the current command with OK. */
  public void ok() {
    ReplyBuffer reply = core.scratch();
    reply.ok();
    output.reply(reply);
  }

  @Override
  public void onReply(PendingCommand pending, byte[] bytes, int from, int to) {
    output.answer(pending, bytes, from, to);
    afterReply();
  }

  @Override
  public void onReply(PendingCommand pending, PagedBytes reply) {
    output.answer(pending, reply);
    afterReply();
  }

  @Override
  public boolean tryPostpone(PendingCommand read, long replyBytes) {
    return output.tryPostpone(read, replyBytes);
  }

  /** Returns the size of the replies that wait for earlier ones, or for their validation. */
  public long heldBytes() {
    return replies.heldBytes() + unvalidatedBytes;
  }

  public void setUnvalidatedBytes(long bytes) {
    unvalidatedBytes = bytes;
    socket.countMemory();
  }

  /** Returns the size of the unanswered commands. */
  public long inFlightBytes() {
    return replies.inFlightBytes();
  }

  private void afterReply() {
    if (replies.isEmpty()) {

      input.onAllAnswered();
      transaction.onAllAnswered();
      if (!state.startsCommands()) {
        finishClosing();
        unlistIfFinished();
      }
    }
    input.resumeIfPossible();
    output.enforceOutputLimit();
    output.repeatNextRead();
  }

  /** Returns whether {@link SessionSnapshot} can describe the session once it is quiescent. */
  public boolean supportsHandoff() {
    return !isSubscriber()
        && subscribing == null
        && snapshotOptions == null
        && !info.isMonitor()
        && !info.isTracking()
        && state.startsCommands()
        && !closeAfterCommand
        && !input.hasProtocolError()
        && output.replyMode() == ReplyMode.ON;
  }

  /**
   * Returns whether the client has no open transaction, watched keys, blocked command or overdue
   * message.
   */
  public boolean isQuiescent() {
    return blockedCommands == 0 && transaction.isIdle() && !queue.messageGates().hasClosedGate();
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
    socket.close();
  }

  private void stopStartingCommands() {
    if (state.startsCommands()) {
      transitionTo(state.deliversReplies() ? SessionState.CLOSING : SessionState.DRAINING);
    }
  }

  /** Completes the close after the last reply. */
  private void finishClosing() {
    if (state == SessionState.CLOSING) {
      socket.closeAfterOutput();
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
    if (blockedCommands > 0 || last != null && last.hasBlocked() && !last.slot().isFilled()) {
      closeWithoutPendingReplies();
    } else if (last != null && last.mayWaitForKeys()) {
      lastWaitLocation.endWait(last.waitId());
    }
  }

  /** Replies that are already in the output still go out, because they may hold popped elements. */
  @Override
  public boolean tryAbort(Throwable cause) {
    closeWithoutPendingReplies();
    core.onClientAborted(this, cause);
    return true;
  }

  public void closeWithoutPendingReplies() {
    releaseResources();
    socket.closeAfterOutput();
  }

  @Override
  public void onBlocked(PendingCommand wait, WaitLocation at) {
    if (wait.mayWaitForKeys()) {
      info.wait.onBlocked(at, wait.waitId());
    }
    blockedCommands++;
    if (state == SessionState.CLOSED) {
      core.cancelClientWaits(this);
      unlistIfFinished();
    } else if (inputEnded) {
      closeWithoutPendingReplies();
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

  /** Removes a disconnected client from CLIENT LIST once its commands have ended or blocked. */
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
    if (!inputEnded || !input.isPaused() && replies.isEmpty()) {
      releaseResources();
      return;
    }
    if (state.deliversReplies()) {
      transitionTo(state.startsCommands() ? SessionState.DISCONNECTED : SessionState.DRAINING);
    }
    input.scheduleResume();
  }

  /** Enters CLOSED and releases everything held for the client. It may run more than once. */
  private void releaseResources() {
    transitionTo(SessionState.CLOSED);
    input.discard();
    if (blockedCommands > 0) {
      core.cancelClientWaits(this);
    }
    core.subscribers().leave(this);
    core.trackers().stopTracking(this);
    transaction.onClosed();
    unlistIfFinished();
  }

  /** Whether the client's next command is a read that any connection to the master can serve. */
  public boolean mayBypass(CommandSpec spec) {
    return spec.has(CommandFlag.READONLY)
        && !spec.runsScript()
        && !spec.mayReplicate()
        && !info.isTracking()
        && info.touchesKeys;
  }

  /** Whether a command for this shard would follow all earlier ones on its connection. */
  public boolean isOnlyUsing(int shard) {
    return !hasUnanswered()
        || shard >= 0 && queue.isOnlyOn(transaction.upstreamFor(core.shard(shard)));
  }

  /**
   * Returns false if a script should stay in the input instead of being held. All later commands
   * depend on it anyway, and the earlier replies may show that it needs a coordinator.
   */
  public boolean mayStartUnprovenScript(int shard) {
    return core.routing().shards() == 1 || isOnlyUsing(shard);
  }
}
