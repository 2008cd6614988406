package io.vedette.node.engine.execution;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.engine.blocking.BlockedClient;
import io.vedette.node.engine.blocking.BlockedClients;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.client.Clients;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.engine.reply.HeldReplies;
import io.vedette.node.engine.reply.PushMessages;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.ClientUnblocker;
import io.vedette.store.command.Execution;
import io.vedette.store.command.KeyWait;
import io.vedette.store.command.ReplyMode;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.reply.NumberedCommands.Deferred;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Serves clients in blocking commands: executes a command again when {@link BlockedClients} reports
 * a ready key, and sends the reply. Its changes follow the write that unblocked it in the
 * replication log. Confined to the shard's thread.
 */
public final class BlockedClientHandler {
  /** The error for blocked clients when the copy's master changes. */
  static final String ROLE_CHANGED =
      "UNBLOCKED force unblock from blocking operation, instance state changed (master ->"
          + " replica?)";

  private final Keyspace keyspace;
  private final CommandInvoker invoker;
  private final ReplyRecorder replyRecorder;
  private final CommandPreconditions preconditions;
  private final CopyState copy;
  private final ServerContext server;
  private final Clients clients;
  private final WriteStream stream;
  private final CopyStats stats;
  private final HeldReplies held;
  private final PushMessages pushes;
  private final ShardClock clock;
  private final ShardRuntime runtime;
  private final BlockedClients blocked;
  private final ProxiedBlockedClients proxied;
  private final TransactionHooks.Admission locks;

  /** Clients that were passed over because a key of their command was locked. */
  private final Set<BlockedClient> lockedOut = new LinkedHashSet<>();

  private final ReplyBuffer reply = ReplyBuffer.limited();
  private final Execution execution;

  /** The monotonic deadline for which the timer is set. */
  private long armedForMs = Long.MAX_VALUE;

  private Runnable disarm = () -> {};

  private boolean serving;

  BlockedClientHandler(
      ShardCopyContext copy,
      WriteStream stream,
      CommandPreconditions preconditions,
      CommandInvoker invoker,
      ReplyRecorder replyRecorder,
      TransactionHooks.Admission locks) {
    this.keyspace = copy.keyspace();
    this.invoker = invoker;
    this.replyRecorder = replyRecorder;
    this.preconditions = preconditions;
    this.copy = copy.state();
    this.server = copy.server();
    this.clients = copy.clients();
    this.stream = stream;
    this.stats = copy.stats();
    this.held = copy.held();
    this.pushes = copy.pushes();
    this.clock = copy.clock();
    this.runtime = copy.ports();
    this.locks = locks;
    this.blocked = new BlockedClients(keyspace);
    copy.clientState().register(blocked::memoryBytes);
    this.execution = new Execution(keyspace, server, reply, transaction -> {});
    this.execution.events(copy.events());
    clients.onLeave(blocked::remove);
    this.proxied = new ProxiedBlockedClients(blocked, pushes, clients, held);
  }

  public BlockedClients clients() {
    return blocked;
  }

  public ProxiedBlockedClients proxied() {
    return proxied;
  }

  /** Blocks a proxied command without blocking the shared connection. */
  public void blockProxied(
      Session connection,
      long id,
      CommandBatch batch,
      int command,
      CommandSpec spec,
      KeyWait wait) {
    Session session = proxied.begin(connection, id);
    CommandBatch copy = copy(batch, command, wait.words());
    BlockedClient client = blocked.add(session, spec, copy, wait, false, clock.monotonicMs());
    session.unblocker(new BlockedInterruption(client));
    arm();
  }

  /** Blocks a direct client, including its later commands. */
  public void blockClient(
      Session session, CommandBatch batch, int command, CommandSpec spec, KeyWait wait) {
    boolean muted = session.replyMode() != ReplyMode.ON;
    BlockedClient client =
        blocked.add(
            session, spec, copy(batch, command, wait.words()), wait, muted, clock.monotonicMs());
    server.block(session);
    session.unblocker(new BlockedInterruption(client));
    arm();
  }

  private static CommandBatch copy(CommandBatch batch, int command, List<byte[]> words) {
    CommandBatch copy = new CommandBatch();
    if (words == null) {
      copy.addCopyOf(batch, command);
    } else {
      copy.addCommand(words);
    }
    return copy;
  }

  /** Expires overdue offers. Call {@link #serve} afterward. */
  public void tick() {
    blocked.offers().tick(clock.monotonicMs());
    blocked.signalPolled();
    retryLockedOut();
  }

  /** Whether no blocked client depends on {@link #tick}. */
  public boolean isIdle() {
    return lockedOut.isEmpty() && !blocked.hasPolled() && !blocked.offers().hasOpen();
  }

  /** Whether {@link #serve} has something to do. */
  public boolean hasWork() {
    return blocked.hasReady() && !serving;
  }

  /** Serves the clients whose keys are ready. Call it after each command or transaction. */
  public void serve() {
    if (copy.holdsCommands() || copy.holdsWrites()) {
      return;
    }
    serving = true;
    try {
      blocked.serve(this::attemptThenPush);
    } finally {
      pushes.endDeferring();
      serving = false;
    }
  }

  /** Makes the next {@link #serve} retry the clients that waited for a lock. */
  public void retryLockedOut() {
    if (!lockedOut.isEmpty()) {
      lockedOut.forEach(blocked::signalKeysOf);
      lockedOut.clear();
    }
  }

  private boolean attemptThenPush(BlockedClient client) {
    boolean served = attempt(client);
    pushes.sendDeferred();
    return served;
  }

  private boolean attempt(BlockedClient client) {
    Session session = client.session();
    if (blocked.offers().ignores(proxied.connectionOf(session), client.spec())) {
      return false;
    }
    Deferred number = proxied.numberOf(session);
    if (number != null && number.source().isFenced()) {
      return false;
    }
    if (locks.isLocked(session, client.spec(), client.command(), 0)) {
      lockedOut.add(client);
      return false;
    }
    long offsetExposedByOthers = invoker.takeExposedOffset();
    reply.clear();
    reply.protocol(session.protocol());
    Refusal refusal = preconditions.refusal(client.spec(), session, client.command(), 0);
    boolean changed = false;
    long startedNs = clock.monotonicNs();
    if (refusal != null) {
      stats.rejected(client.spec(), refusal);
      reply.error(refusal);
    } else {
      pushes.beginDeferring(session);
      if (number != null) {
        replyRecorder.begin();
      }
      invoker.execute(execution, session, client.command(), 0, client.spec(), keyspace.nowMs());
      if (!reply.checkSendable()) {
        invoker.fail(execution, 0, CommandInvoker.TOO_LARGE);
      }
      changed = invoker.propagateChanges(execution);
      if (number != null) {
        replyRecorder.end(number, reply);
      }
      pushes.endDeferring();
      if (execution.waiting() != null) {
        invoker.shown(offsetExposedByOthers);
        return false;
      }
    }
    answer(client, changed, invoker.takeExposedOffset(), clock.monotonicNs() - startedNs);
    invoker.shown(offsetExposedByOthers);
    return true;
  }

  /** Sends the reply to an unblocked client. */
  private void answer(BlockedClient client, boolean wrote, long shown, long tookNs) {
    Session session = client.session();
    invoker.recordUnblocked(session, client.command(), client.spec(), tookNs);
    int size = client.isMuted() ? 0 : reply.size();
    ConfirmPolicy awaited = held.requiredPolicy(session, wrote, shown, stream.writtenOffset());
    boolean unconfirmed = awaited != ConfirmPolicy.NO;
    boolean awaitsDisk =
        wrote
            && (copy.holdsReplies() && !held.isStored(stream.writtenOffset())
                || awaited.wantsDisk());
    long offset = HeldReplies.offset(wrote, shown, stream.writtenOffset());
    if ((wrote || unconfirmed) && !copy.mayAcknowledge()) {
      // The process was paused after execution, so this write must not be acknowledged.
      session.socket().abort();
    } else if (proxied.has(session)) {
      proxied.answer(session, reply, offset, awaitsDisk, awaited);
    } else if ((awaitsDisk || unconfirmed) && size > 0) {
      ClientInputQueue waiting = clients.of(session);
      if (waiting != null) {
        held.hold(waiting, reply.bytes(), size, offset, awaitsDisk, awaited);
      }
      server.unblock(session, NO_REPLY);
    } else {
      server.unblock(session, size == 0 ? NO_REPLY : reply.toByteArray());
    }
  }

  private static final byte[] NO_REPLY = {};

  /** Replies to the clients that have timed out. */
  private void endOverdue() {
    armedForMs = Long.MAX_VALUE;
    long nowMs = clock.monotonicMs();
    for (BlockedClient client = blocked.pollOverdue(nowMs);
        client != null;
        client = blocked.pollOverdue(nowMs)) {
      replyNullArray(client);
    }
    arm();
  }

  private void replyNullArray(BlockedClient client) {
    reply.clear();
    reply.protocol(client.session().protocol());
    reply.nullArray();
    long shown = invoker.offsetExposedByTimeout(client.spec(), client.command());
    if (pushes.isRunning(proxied.connectionOf(client.session()))) {
      // The proxy has ended the wait itself, so this reply is sent after the replies to the proxy's
      // running batch.
      invoker.shown(Math.max(shown, invoker.takeExposedOffset()));
    }
    answer(client, false, shown, 0);
  }

  private void answerError(BlockedClient client, String error) {
    reply.clear();
    reply.error(error);
    stats.failed(client.spec(), error);
    answer(client, false, Durability.NOTHING, 0);
  }

  /** All blocked clients share one timer. It is rescheduled only for an earlier deadline. */
  private void arm() {
    long next = blocked.nextDeadlineMs();
    if (next < armedForMs) {
      disarm.run();
      armedForMs = next;
      long delayMs = Math.max(0, next - clock.monotonicMs());
      disarm = runtime.schedule(delayMs, new ShardMessage.BlockTimeout(next));
    }
  }

  /** Handles {@link ShardMessage.BlockTimeout}, unless its timer has been replaced. */
  public void onTimeout(long deadlineMs) {
    if (deadlineMs == armedForMs) {
      endOverdue();
    }
  }

  /**
   * Unblocks clients with an error, because the copy now follows a new master.
   *
   * @param redirectsClients whether {@link #onSlotsLeft} redirects direct clients instead
   */
  public void roleChanged(boolean redirectsClients) {
    for (BlockedClient client : blocked.all()) {
      Session session = client.session();
      boolean isOwn = !proxied.has(session);
      if (redirectsClients && isOwn) {
        continue;
      }
      blocked.remove(session);
      session.closeAfterReply(isOwn);
      answerError(client, ROLE_CHANGED);
      if (isOwn) {
        session.socket().close();
      }
    }
  }

  /**
   * Redirects the clients blocked on keys that another shard or copy now serves. Proxies retry
   * there automatically.
   */
  public void onSlotsLeft(SlotGuard guard) {
    for (BlockedClient client : blocked.all()) {
      boolean isProxied = proxied.has(client.session());
      Refusal moved =
          isProxied
              ? guard.moved(client.spec(), client.command(), 0)
              : guard.refusal(client.spec(), client.session(), client.command(), 0);
      if (moved != null) {
        blocked.remove(client.session());
        Refusal refusal = isProxied ? Refusal.of(ErrorCode.STALE_PROXY, moved.reply()) : moved;
        answerError(client, refusal.reply());
      }
    }
  }

  private final class BlockedInterruption implements ClientUnblocker {
    private final BlockedClient client;

    BlockedInterruption(BlockedClient client) {
      this.client = client;
    }

    @Override
    public void timeOut() {
      blocked.remove(client.session());
      replyNullArray(client);
    }

    @Override
    public void fail(String error) {
      blocked.remove(client.session());
      answerError(client, error);
    }
  }
}
