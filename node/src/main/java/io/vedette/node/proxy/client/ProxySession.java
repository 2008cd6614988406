package io.vedette.node.proxy.client;

import io.vedette.node.proxy.lane.Asker;
import io.vedette.node.proxy.lane.Collector;
import io.vedette.node.proxy.lane.Pending;
import io.vedette.node.proxy.lane.Pending.Kind;
import io.vedette.node.proxy.lane.ShardLane;
import io.vedette.node.proxy.lane.ShardState;
import io.vedette.node.proxy.lane.UnconfirmedWrites;
import io.vedette.node.proxy.lane.WaitPlace;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.pages.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.store.channel.Subscriptions;
import io.vedette.store.command.ReplyMode;
import java.util.BitSet;
import java.util.List;

/**
 * One client of the proxy: what it chose, and the order of its replies. Pure; confined to its event
 * loop, except that other loops may read what CLIENT LIST shows.
 *
 * <p>A session pauses before a command when too much of it is in flight, when the client does not
 * take its replies, or when the command must see all earlier ones answered; the rest of the batch
 * then waits and reading stops.
 */
public final class ProxySession implements Asker {
  /**
   * Most bytes of replies that are ready but have to wait for earlier ones, or for the client; well
   * above what {@link io.vedette.protocol.transport.UntakenReplies} gives to one client.
   */
  static final long MAX_OUTPUT_BYTES = 256L << 20;

  private final ProxyCore core;
  private final CommandStart router;
  private final ClientOutput output;
  private final ProxyClientInfo info;

  private final ReplyOrder replies;
  private final UnconfirmedWrites written = new UnconfirmedWrites();

  private int db;
  private ReplyMode replyMode = ReplyMode.ON;
  private boolean closing;
  private boolean closingAfterThis;

  /** Whether the client sends nothing more. */
  private boolean ended;

  /** Whether nothing more is done for the client. */
  private boolean forgotten;

  /** Commands of it that wait at shards. */
  private int waiting;

  /** Where its newest command that may wait for keys went. */
  private WaitPlace waitsAt;

  private String violation;

  private CommandBatch batch;
  private int nextCommand;
  private boolean waitsForAnswers;
  private boolean resuming;

  /** The {@link ProxyCore#policies} by which its lanes were chosen. */
  private int policies;

  public final ProxyTransaction transaction;

  /** Receives the reply of the deferred command that is being started; null at all other times. */
  private Collector capture;

  /** The rest of an EXEC, to run at the end of this loop iteration; null if there is none. */
  private Runnable continuation;

  /** Whether it waits until it may publish. */
  private boolean awaitsTurn;

  /** The shards where it may publish what it has sent so far; null while it was not asked. */
  private BitSet turns;

  /** What it is subscribed to. */
  final Subscriptions subscriptions = new Subscriptions();

  /** The subscription that is being confirmed, or null. */
  Subscribing subscribing;

  public ProxySession(
      ProxyCore core, CommandStart router, ClientOutput output, ProxyClientInfo info) {
    this.core = core;
    this.router = router;
    this.output = output;
    this.info = info;
    this.replies = new ReplyOrder(core.pool(), output);
    this.policies = core.policies();
    info.session = this;
    this.transaction = new ProxyTransaction(core, this);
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

  /** It speaks another version from now on. */
  void moved(int oldProtocol) {
    core.trackers().moved(this, oldProtocol);
  }

  /** What confirms its writes at a shard; null: what confirms those of most. */
  public ConfirmPolicy policyAt(ShardState shard) {
    ConfirmPolicy own = info.confirmedBy();
    return own != null || !shard.hasPolicies() ? own : shard.policyOf(info.account().user().name());
  }

  /** The way to a shard that it shares with others. */
  public ShardLane sharedLane(ShardState to) {
    return to.lane(protocol(), policyAt(to));
  }

  /** Its writes may be confirmed by another policy from now on. Nothing of it is unanswered. */
  public void policyChanged() {
    policies = core.policies();
    transaction.breakWatchOfOthers();
    core.trackers().moved(this);
  }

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

  /** The next command's reply is left out, unless none is sent anyway. */
  void skipNextReply() {
    if (replyMode != ReplyMode.OFF) {
      replyMode = ReplyMode.SKIP_NEXT;
    }
  }

  /** The command being run is the last one. */
  public void closeAfterThisReply() {
    closingAfterThis = true;
  }

  /** Whether the client sends nothing more, or is gone. */
  public boolean hasLeft() {
    return ended || forgotten;
  }

  @Override
  public boolean hasAbandoned(Pending pending) {
    return hasLeft() && pending.mayWaitForKeys();
  }

  /** Whether a command has to wait because earlier ones are not answered. */
  public boolean hasUnanswered() {
    return !replies.isEmpty();
  }

  /** Whether everything before a command of it is answered. */
  public boolean isNext(Pending pending) {
    return replies.isNext(pending);
  }

  @Override
  public void lacks(List<byte[]> keys) {
    transaction.lacks(keys);
  }

  @Override
  public void waitForAnswers() {
    waitsForAnswers = !replies.isEmpty();
  }

  @Override
  public void mayWaitAt(WaitPlace at) {
    waitsAt = at;
    waitForAnswers();
  }

  // ---- input

  /**
   * Runs the commands of a batch.
   *
   * @return false if commands are left; the batch stays with the session until they have run
   */
  public boolean run(CommandBatch of) {
    batch = of;
    if (turns != null) {
      turns.clear();
    }
    int commands = of.size();
    boolean all = runOn();
    core.replyTimes().began(commands, replies.last(), info.lastCommand, core.nowNs());
    return all;
  }

  /** Whether commands of a batch are left that have to wait. */
  public boolean isPaused() {
    return batch != null;
  }

  private boolean runOn() {
    CommandBatch of = batch;
    int size = of.size();
    if (policies != core.policies() && !closing) {
      if (!replies.isEmpty()) {
        // On another lane its next commands could overtake these.
        waitsForAnswers = true;
        return false;
      }
      policyChanged();
    }
    while (nextCommand < size && !closing && !mustPause()) {
      if (!router.start(this, of, nextCommand)) {
        waitsForAnswers = !awaitsTurn;
        break;
      }
      nextCommand++;
      if (info.tracking != null) {
        info.tracking.began(info.lastCommand, transaction.isOpen());
      }
      if (replyMode == ReplyMode.SKIP) {
        replyMode = ReplyMode.ON;
      } else if (replyMode == ReplyMode.SKIP_NEXT) {
        replyMode = ReplyMode.SKIP;
      }
      if (closingAfterThis) {
        closeAfterReplies();
      }
    }
    if (nextCommand < size && !closing) {
      return false;
    }
    batch = null;
    nextCommand = 0;
    return true;
  }

  private boolean mustPause() {
    return waitsForAnswers || awaitsTurn || replies.isFull() || !output.hasRoom();
  }

  /** See {@link PublishOrder}. */
  boolean isInTurnAt(int shard) {
    return turns != null && turns.get(shard);
  }

  /** The command that could not start waits until the client {@link #isInTurn}. */
  void awaitTurn() {
    awaitsTurn = true;
  }

  void isInTurn(int shard) {
    if (turns == null) {
      turns = new BitSet();
    }
    turns.set(shard);
    awaitsTurn = false;
    wake();
  }

  /** The client takes replies again. */
  public void onWritable() {
    wake();
  }

  private void wake() {
    if (batch != null && !resuming && !forgotten) {
      resuming = true;
      core.resumeLater(this);
    }
  }

  /** Goes on where it paused; called by the core. */
  void resume() {
    resuming = false;
    if (continuation != null) {
      Runnable task = continuation;
      continuation = null;
      task.run();
    }
    if (batch != null && !mustPause() && runOn()) {
      if (violation != null) {
        endAfterViolation();
      } else {
        output.reading(true);
      }
    }
  }

  /** Runs the rest of an EXEC at the end of this loop iteration, even if the client has left. */
  void continueLater(Runnable task) {
    continuation = task;
    core.resumeLater(this);
  }

  /** Starts a command whose reply goes to a collector, in any reply mode, and not to the client. */
  void runCaptured(Runnable command, Collector collector) {
    capture = collector;
    try {
      command.run();
    } finally {
      capture = null;
    }
    if (closingAfterThis) {
      closeAfterReplies();
    }
  }

  // ---- commands on their way

  /** A new command of this client that goes to one shard; the next in the order of replies. */
  public Pending begin(Kind kind, int requestBytes) {
    return begin(core.pool().take(this, kind), requestBytes);
  }

  /** The same of a command that has a long value. */
  public Pending begin(Kind kind, int requestBytes, PagedBytes pages, int pagesAt) {
    Pending pending = core.pool().take(this, kind);
    pending.share(pages, pagesAt);
    return begin(pending, requestBytes);
  }

  private Pending begin(Pending pending, int requestBytes) {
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
    return written;
  }

  @Override
  public byte[] preface() {
    return info.tracking == null ? null : info.tracking.preface();
  }

  // ---- replies

  /** A reply of the proxy's own, in its place; the buffer is cleared. */
  public void reply(ReplyBuffer reply) {
    if (capture != null) {
      capture.onPart(0, reply.bytes(), 0, reply.size());
    } else if (replies.isEmpty()) {
      if (!isMuted()) {
        replies.append(reply.bytes(), 0, reply.size());
      }
    } else {
      Pending place = begin(Kind.READ, 0);
      replies.hold(place, reply.bytes(), 0, reply.size());
      checkOutput();
    }
    reply.clear();
  }

  /** Whether it lives on the event loop of that core. */
  boolean isOf(ProxyCore loop) {
    return core == loop;
  }

  public boolean isSubscriber() {
    return !subscriptions.isEmpty();
  }

  /** A message, or another frame that answers nothing; at once and in any reply mode. */
  public void push(byte[] bytes, int from, int to) {
    if (!replies.isClosed()) {
      output.append(bytes, from, to);
      if (output.queuedBytes() > LoopSubscribers.MAX_UNTAKEN_BYTES) {
        output.close();
      }
    }
  }

  /** A push frame that must not overtake replies to what was asked before. */
  void pushBehindReplies(ReplyBuffer frame) {
    if (replies.isEmpty()) {
      push(frame.bytes(), 0, frame.size());
    } else {
      Pending place = core.pool().take(this, Kind.READ);
      place.length = 0;
      replies.expect(place);
      replies.hold(place, frame.bytes(), 0, frame.size());
      checkOutput();
    }
    frame.clear();
  }

  /** An error, code word first, in its place. */
  public void error(String codeAndText) {
    ReplyBuffer reply = core.scratch();
    reply.clear();
    reply.error(codeAndText);
    reply(reply);
  }

  @Override
  public void onReply(Pending pending, byte[] bytes, int from, int to) {
    if (pending.isTimed()) {
      core.replyTimes().answered(pending, core.nowNs());
    }
    replies.answer(pending, bytes, from, to);
    answered();
  }

  @Override
  public void onReply(Pending pending, PagedBytes reply) {
    if (pending.isTimed()) {
      core.replyTimes().answered(pending, core.nowNs());
    }
    replies.answer(pending, reply);
    answered();
  }

  private void answered() {
    if (replies.isEmpty()) {
      waitsForAnswers = false;
      transaction.onAllAnswered();
      if (closing) {
        endOutput();
      }
    }
    if (batch != null && !mustPause()) {
      wake();
    }
    checkOutput();
  }

  private void checkOutput() {
    if (replies.heldBytes() + output.queuedBytes() > MAX_OUTPUT_BYTES && !replies.isClosed()) {
      output.close();
    }
  }

  // ---- to another process

  /** Whether another process can be told all that matters of it, once it is at rest. */
  public boolean isMovable() {
    return !isSubscriber()
        && subscribing == null
        && !info.isMonitor()
        && !info.tracks()
        && !closing
        && !closingAfterThis
        && violation == null
        && replyMode == ReplyMode.ON;
  }

  /** Whether it is neither amid a transaction nor waits for keys. */
  public boolean isAtRest() {
    return waiting == 0 && transaction.isAtRest();
  }

  /** What another process must know to go on in this one's place. */
  public Belongings pack() {
    return new Belongings(
        info.id(),
        info.account().user().name(),
        info.authenticated(),
        info.protocol(),
        db,
        info.name(),
        info.libraryName(),
        info.libraryVersion(),
        info.isEvictable(),
        core.shards().all().filter(written::hasUnconfirmed).map(ShardState::name).toList(),
        core.shards().all().filter(written::hasLost).map(ShardState::name).toList(),
        core.nowMs() - info.connectedAtMs(),
        info.confirmedBy(),
        info.hearsOfMaintenance());
  }

  /**
   * It wrote to these shards through another process, and no WAIT has confirmed that.
   *
   * @param lost those of them where none can any more
   */
  void wroteBefore(List<String> shards, List<String> lost) {
    core.shards()
        .all()
        .filter(shard -> shards.contains(shard.name()))
        .forEach(shard -> written.inherit(shard, lost.contains(shard.name())));
  }

  // ---- end

  /** The client broke the protocol: it is told, after what it asked before, and left. */
  public void violated(String message) {
    violation = message;
    if (batch == null) {
      endAfterViolation();
    }
  }

  private void endAfterViolation() {
    error("ERR " + violation);
    closeAfterReplies();
  }

  /** Takes no more commands; the connection closes when all replies have left. */
  public void closeAfterReplies() {
    closing = true;
    if (replies.isEmpty()) {
      endOutput();
    }
  }

  private void endOutput() {
    if (!replies.isClosed()) {
      output.closeAfterOutput();
    } else if (!forgotten) {
      forget();
    }
  }

  /** Closes the connection at once. */
  public void closeNow() {
    closing = true;
    output.close();
  }

  /**
   * The client sends nothing more. What it sent before is executed, but as in Redis nobody waits
   * for the sake of a client that may be gone. A shard is told so before it can say that a command
   * waits: it would give away what comes meanwhile.
   */
  public void onEnded() {
    ended = true;
    Pending last = replies.last();
    if (waiting > 0) {
      leaveWaiting();
    } else if (last != null && last.mayWaitForKeys()) {
      waitsAt.endWait(last.waitId);
    }
  }

  private void leaveWaiting() {
    replies.close();
    forget();
    output.closeAfterOutput();
  }

  @Override
  public void beginsToWait(Pending wait, WaitPlace at) {
    if (wait.mayWaitForKeys()) {
      info.wait.begins(at, wait.waitId);
    }
    waiting++;
    if (forgotten) {
      core.forgetWaits(this);
    } else if (ended) {
      leaveWaiting();
    }
  }

  @Override
  public void waitEnded(Pending wait) {
    waiting--;
    if (wait.mayWaitForKeys()) {
      info.wait.ended();
    }
  }

  /**
   * The connection is gone: replies on their way are dropped when they come. What the client sent
   * before it left is executed all the same; if we closed the connection, what has not begun is
   * not.
   */
  public void onClosed() {
    info.gone = true;
    replies.close();
    if (!ended || batch == null && replies.isEmpty()) {
      forget();
    } else {
      wake();
    }
  }

  private void forget() {
    forgotten = true;
    closing = true;
    batch = null;
    core.forgetWaits(this);
    core.subscribers().leave(this);
    core.trackers().end(this);
    transaction.onClosed();
  }
}
