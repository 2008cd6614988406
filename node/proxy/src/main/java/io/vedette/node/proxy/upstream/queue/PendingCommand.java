package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.upstream.codec.PopSource;
import io.vedette.node.proxy.upstream.link.KnownMaster;
import io.vedette.offheap.PagedBytes;
import java.nio.charset.StandardCharsets;

/**
 * A command that has been received and not yet answered. From {@link #submit} on, its client's
 * {@link CommandQueue} owns it. Instances are pooled and confined to one event loop.
 *
 * <p>A single-shard command is one instance. A multi-shard command is one instance in the client's
 * reply order, plus one subrequest for each shard, whose reply goes to a {@link ReplyCollector}.
 */
public final class PendingCommand {
  /** How an upstream connection treats a command. */
  public enum Kind {
    /** Safe to retry if its outcome is unknown. */
    READ,
    /** Once it has been sent, it is retried only if a master reports that it was not executed. */
    WRITE,
    /** A {@code WATCH} on a client's dedicated upstream connection; otherwise treated as a read. */
    WATCH,
    /** A transaction that watches keys and writes. It is not retried if its connection is lost. */
    WATCHED_EXEC,
    /** A transaction that watches keys and only reads. */
    WATCHED_READS,
    /** A {@code VEDETTE WAIT}, answered later by a push frame. */
    WAIT,
    /** A {@code VEDETTE TRANSACT}, answered later by a push frame. Retried like a write. */
    TRANSACTION,
    /** A write that may block on keys, in which case it is answered later by a push frame. */
    BLOCKING,
    /** A read that may block on keys: XREAD. */
    BLOCKING_READ,
    /** A request from the proxy itself, such as a heartbeat. */
    PROBE,
    /**
     * The proxy's request to end a wait, or to pause or resume forwarding. It is only needed while
     * the connection stays open.
     */
    UNBLOCK,
    /** A {@code VEDETTE RESUME}; see {@code InDoubtResolver}. */
    RESUME,
    /** A script that was sent to another shard. It is retried until this shard has it too. */
    SCRIPT
  }

  private final CommandPool pool;
  private final StoredRequest request = new StoredRequest();
  private final CommandRoute route = new CommandRoute();
  private final SendAttempt attempt = new SendAttempt();
  private final ReplySlot slot = new ReplySlot();
  private final CommandTiming timing = new CommandTiming();
  private final CommandList.Entry entry = new CommandList.Entry();

  private CommandState state = CommandState.ANSWERED;
  private HoldReason holdReason;
  private Requester client;
  private Kind kind;
  private long sinceMs;

  private ReplyCollector collector;
  private int part;
  private boolean isWhole;

  private long waitId;
  private boolean waitsForReplicas;
  private PopSource popSource;
  private boolean hasBlocked;

  /** Changes when the instance returns to the pool. */
  private int generation;

  PendingCommand(CommandPool pool) {
    this.pool = pool;
  }

  void accept(Requester newClient, Kind newKind) {
    transitionTo(CommandState.ACCEPTED, null);
    client = newClient;
    kind = newKind;
    isWhole = true;
    route.reset(isWrite() ? CommandEffect.WRITE : CommandEffect.READ);
  }

  void clear() {
    generation++;
    client = null;
    collector = null;
    waitsForReplicas = false;
    popSource = null;
    hasBlocked = false;
    request.reset();
    attempt.reset();
    slot.reset();
    timing.reset();
  }

  /**
   * Changes the state.
   *
   * @param reason null unless the command is held
   */
  void transitionTo(CommandState next, HoldReason reason) {
    state = state.transitionTo(next);
    holdReason = reason;
  }

  CommandState state() {
    return state;
  }

  HoldReason holdReason() {
    return holdReason;
  }

  CommandList.Entry entry() {
    return entry;
  }

  public StoredRequest request() {
    return request;
  }

  public CommandRoute route() {
    return route;
  }

  public SendAttempt attempt() {
    return attempt;
  }

  public CommandTiming timing() {
    return timing;
  }

  public ReplySlot slot() {
    return slot;
  }

  /** Returns the requester; null if the command {@linkplain #isOwn belongs to a connection}. */
  public Requester client() {
    return client;
  }

  /** Returns the owner of a command that has a client. */
  public CommandQueue queue() {
    return client.queue();
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the start of the time that counts against the command's timeout. */
  public long sinceMs() {
    return sinceMs;
  }

  void restartTimeout(long nowMs) {
    sinceMs = nowMs;
  }

  /** Makes this one of several subrequests. */
  public void replyTo(ReplyCollector newCollector, int index) {
    collector = newCollector;
    part = index;
    isWhole = false;
  }

  /** Passes the reply to a collector instead of the client. */
  public void replyTo(ReplyCollector newCollector) {
    collector = newCollector;
  }

  public boolean dropsReply(long replyBytes) {
    return collector != null && attempt.repliesToSkip() == 0 && collector.drops(replyBytes);
  }

  public boolean hasCollector() {
    return collector != null;
  }

  /** Returns false for one of several subrequests. */
  public boolean isWhole() {
    return isWhole;
  }

  /** Returns the ID by which the shard knows this command's wait. */
  public long waitId() {
    return waitId;
  }

  public void setWaitId(long id) {
    waitId = id;
  }

  /** Whether this is a client's WAIT or WAITAOF, and not another kind of wait. */
  public boolean waitsForReplicas() {
    return waitsForReplicas;
  }

  public void markWaitForReplicas() {
    waitsForReplicas = true;
  }

  /** For a client's blocking pop, returns where its elements come from; otherwise null. */
  public PopSource popSource() {
    return popSource;
  }

  public void setPopSource(PopSource source) {
    popSource = source;
  }

  /** Whether the command has blocked, on one shard or on several, even if it is being resent. */
  public boolean hasBlocked() {
    return hasBlocked;
  }

  /** Gives the command to its client's queue, with the connection that leads to its keys now. */
  public void submit(Carrier carrier, byte[] bytes, int offset, int length) {
    submit(carrier, client.preface(), bytes, offset, length);
  }

  /**
   * Submits the command with an explicit preface.
   *
   * @param preface the key tracking request to send directly before the command, or null
   */
  public void submit(Carrier carrier, byte[] preface, byte[] bytes, int offset, int length) {
    request.store(carrier.resendBuffer(), preface, bytes, offset, length);
    route.choose(carrier);
    queue().submit(this);
  }

  /** Prepares a request that belongs to a connection, which queues it itself. */
  public void prepareOwn(Carrier carrier, byte[] bytes, long nowMs) {
    request.store(carrier.resendBuffer(), null, bytes, 0, bytes.length);
    sinceMs = nowMs;
    transitionTo(CommandState.QUEUED, null);
  }

  /** Records that the request is written, and that this many replies precede its own. */
  public void onSent(int repliesToSkip) {
    transitionTo(CommandState.SENT, null);
    attempt.expectReplies(repliesToSkip);
  }

  /** Restarts the timeout: the master was not missing while the command waited behind a script. */
  public void onLongScriptEnded(long nowMs) {
    restartTimeout(nowMs);
  }

  public void onExecuted() {
    transitionTo(CommandState.EXECUTED, null);
  }

  public void onRefused() {
    transitionTo(CommandState.REFUSED, null);
  }

  /** Records that the command, or its subrequests, have blocked. */
  public void onBlocked() {
    hasBlocked = true;
    endTiming();
    if (state == CommandState.SENT) {
      transitionTo(CommandState.BLOCKED, null);
    }
  }

  /** Records that the command may be sent again from its position on its connection. */
  public void onRequeued() {
    if (state != CommandState.QUEUED) {
      transitionTo(CommandState.QUEUED, null);
    }
  }

  /**
   * Completes the command. This runs client code, which may submit commands or close connections.
   * An exception disconnects the client, which might otherwise wait forever.
   */
  public void answer(byte[] bytes, int from, int to) {
    Requester owner = client;
    int answered = generation;
    try {
      deliver(bytes, from, to);
    } catch (RuntimeException | Error e) {
      if (owner == null || !owner.tryAbort(e)) {
        throw e;
      }
      if (isUndelivered(answered)) {
        // The closed session discards the reply, and puts popped elements back.
        owner.onReply(this, bytes, from, to);
      }
    }
  }

  private boolean isUndelivered(int answeredGeneration) {
    return generation == answeredGeneration
        && state == CommandState.ANSWERED
        && collector == null
        && !slot.isFilled();
  }

  private void deliver(byte[] bytes, int from, int to) {
    markAnswered();
    if (collector instanceof ReplyCollector receiver) {
      int index = part;
      pool.give(this);
      receiver.onPart(index, bytes, from, to);
    } else if (isOwn()) {
      pool.give(this);
    } else {
      client.onReply(this, bytes, from, to);
    }
  }

  public void answer(byte[] reply) {
    answer(reply, 0, reply.length);
  }

  /** Completes a command without a collector. The client shares the large reply. */
  public void answer(PagedBytes reply) {
    Requester owner = client;
    int answered = generation;
    try {
      markAnswered();
      owner.onReply(this, reply);
    } catch (RuntimeException | Error e) {
      if (!owner.tryAbort(e)) {
        throw e;
      }
      if (isUndelivered(answered)) {
        owner.onReply(this, reply);
      }
    }
  }

  /** Answers the command with an error, whose text starts with the error prefix. */
  public void fail(String error) {
    answer(("-" + error + "\r\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Drops a request that belongs to a connection. */
  public void discard() {
    markAnswered();
    pool.give(this);
  }

  /** Ends the command without delivering a reply. */
  public void markAnswered() {
    try {
      endTiming();
    } finally {
      if (entry.isLinked()) {
        queue().remove(this);
      }
      transitionTo(CommandState.ANSWERED, null);
      request.release();
    }
  }

  private void endTiming() {
    if (!isOwn()) {
      client.endTiming(this);
    }
  }

  /** Whether the client's queue has taken the command, so that no connection may keep it. */
  public boolean isHeld() {
    return state == CommandState.HELD;
  }

  /** Whether a submitted command is on its connection. */
  boolean isCarried() {
    return state != CommandState.HELD && state != CommandState.DELEGATED;
  }

  /** Whether the command may have been executed on a socket that is lost. */
  public boolean isInDoubt() {
    return state == CommandState.IN_DOUBT;
  }

  /** Whether the next reply for this command goes to the client unchanged. */
  public boolean isPlain() {
    return attempt.repliesToSkip() == 0
        && collector == null
        && (kind == Kind.READ || kind == Kind.WRITE);
  }

  public boolean isWrite() {
    return kind == Kind.WRITE
        || kind == Kind.WATCHED_EXEC
        || kind == Kind.BLOCKING
        || kind == Kind.TRANSACTION;
  }

  /** Whether the request belongs to a connection, and has no client and no queue. */
  public boolean isOwn() {
    return client == null;
  }

  /** Whether the command sets or needs the watches of its connection. */
  boolean usesWatches() {
    return kind == Kind.WATCH || kind == Kind.WATCHED_EXEC || kind == Kind.WATCHED_READS;
  }

  /** Whether this is a client's WAIT that continues on the next master after a lost socket. */
  public boolean followsHandover(KnownMaster shard) {
    return waitsForReplicas && client.written().followsHandover(shard);
  }

  public boolean mayWaitForKeys() {
    return kind == Kind.BLOCKING || kind == Kind.BLOCKING_READ;
  }

  /** Whether this is a WAIT or a command that may block on keys. */
  public boolean mayWait() {
    return kind == Kind.WAIT || mayWaitForKeys();
  }
}
