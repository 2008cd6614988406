package io.vedette.node.proxy.lane;

import io.vedette.node.proxy.lane.Pending.Kind;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.pages.PagedBytes;
import io.vedette.protocol.resp.LackedKeys;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;

/**
 * One order of commands towards the master of one shard, and the fate of each of them. Pure;
 * confined to its event loop.
 *
 * <pre>
 * state       when                                      commands
 * DOWN        no connection; retried with a delay       parked
 * CONNECTING  connecting or shaking hands               parked
 * READY       handshake accepted                        sent at the end of a loop iteration, or
 *                                                       when an earlier batch is answered
 * REFUSED     a reply said "not now" (READONLY ...)     parked; shakes hands when all is answered
 * LEAVING     another master was appointed              parked; those in flight may be answered yet
 * </pre>
 *
 * <p>A master that is appointed anew must be greeted anew: the lane is REFUSED until then, whatever
 * the master says. Where slots have left the shard, the commands that wait then {@linkplain
 * LaneStrays follow their keys}.
 *
 * <p>When a connection is lost, commands that were never sent or were refused stay, reads in flight
 * are asked again, and writes in flight are <em>unknown</em>: they get an error as soon as a master
 * is known again. A connection that has not answered anything for {@link #STALL_MS} gets no more
 * commands until it does, so that few writes are in flight if it turns out to be dead.
 */
public final class ShardLane implements SocketOwner, WaitPlace {
  enum State {
    DOWN,
    CONNECTING,
    READY,
    REFUSED,
    LEAVING
  }

  /** How long a connection may owe a reply before it gets no more commands. */
  static final long STALL_MS = 200;

  /** How long a former master that was heard a moment ago has for its last answers. */
  static final long LAST_ANSWERS_MS = 200;

  /** How long connecting and shaking hands may take. */
  public static final long CONNECT_TIMEOUT_MS = 1000;

  private final LaneHost core;
  private final ShardState shard;
  private final int protocol;

  /** What confirms its clients' writes; null: whatever the shard has for all. */
  private final ConfirmPolicy policy;

  private final PolicyGreeting greeting;
  private final SendLog log = new SendLog();
  private final LaneWaits waits;
  private final LaneFates fates;
  private final LaneParking parking;
  private final LaneStrays strays;

  /** Sent and awaited first, then {@code unsent}. */
  private PendingQueue queue = new PendingQueue();

  private int sent;

  private State state = State.DOWN;
  private ShardSocket socket;

  /** Whether the socket's first handshake was accepted: writes and waits may depend on it. */
  private boolean established;

  private int db;
  private boolean stalled;

  /** Whether something must not wait until what is in flight is answered. */
  private boolean urgent;

  private long progressMs;
  private long usedMs;
  private long connectingSinceMs;
  private long leavingSinceMs;
  private final LaneRetry retry = new LaneRetry();

  /** Whom the last handshake was with; null before the first. */
  private ShardTarget greeted;

  /** The error of what cannot be sent any more, since the shard is gone; null while it is not. */
  private String farewell;

  /** Whether this lane is in the list of those to flush; the core's business. */
  public boolean dirty;

  /** Whether the shard may remember, for this connection, what clients keep. */
  private boolean tracks;

  private boolean watchAnswered;
  private boolean watchBroken;

  ShardLane(LaneHost core, ShardState shard, int protocol, ConfirmPolicy policy) {
    this.core = core;
    this.shard = shard;
    this.protocol = protocol;
    this.policy = policy;
    this.greeting = new PolicyGreeting(shard, policy);
    this.waits = new LaneWaits(core, this);
    this.fates = new LaneFates(core, this, log);
    this.parking = new LaneParking(core.parking());
    this.strays = new LaneStrays(core, this);
  }

  @Override
  public ShardState shard() {
    return shard;
  }

  @Override
  public boolean sharesSockets() {
    return true;
  }

  @Override
  public int protocol() {
    return protocol;
  }

  /** What confirms its clients' writes; null: whatever the shard has for all. */
  public ConfirmPolicy policy() {
    return policy;
  }

  @Override
  public int greet(ReplyBuffer out) {
    return greeting.write(out);
  }

  @Override
  public boolean onGreeted(byte[] bytes, int from, int to) {
    return greeting.onReply(bytes, from, to);
  }

  State state() {
    return state;
  }

  /** Commands sent and not answered. */
  public int awaited() {
    return sent + waits.size();
  }

  /** Commands that wait to be sent. */
  public int unsent() {
    return queue.size() - sent;
  }

  private boolean blocked() {
    return state != State.READY || stalled;
  }

  /** Appends a command; it is sent at the end of the loop iteration, or parked. */
  public void add(Pending pending, byte[] bytes, int offset, int length) {
    add(pending, pending.client.preface(), bytes, offset, length);
  }

  /**
   * The same of one that is already known to need a preface.
   *
   * @param preface what the shard must hear right before it; null for nothing
   */
  public void add(Pending pending, byte[] preface, byte[] bytes, int offset, int length) {
    int all = preface == null ? length : preface.length + length;
    if (blocked() && !parking.tryEnter(all + pending.longBytes)) {
      core.fail(pending, LaneErrors.parkingFull(shard.name(), core.parking().bytes()));
      return;
    }
    if (pending.isWrite()) {
      pending.client.written().add(shard);
    }
    if (preface == null) {
      log.store(pending, bytes, offset, length);
    } else {
      log.store(pending, preface, bytes, offset, length);
      tracks = true;
    }
    usedMs = core.nowMs();
    pending.sinceMs = usedMs;
    queue.addLast(pending);
    core.dirty(this);
  }

  /** Hands a command on that waited here. */
  public void pass(Pending pending, ShardLane to) {
    log.move(pending, to.log);
    to.take(pending, tracks);
  }

  private void take(Pending pending, boolean isTracked) {
    if (pending.isWrite()) {
      pending.client.written().add(shard);
    }
    if (pending.mayWaitForKeys()) {
      pending.client.mayWaitAt(this);
    }
    tracks |= isTracked;
    takeBack(pending);
  }

  /** Goes on with a command that has waited here. */
  void takeBack(Pending pending) {
    if (blocked()) {
      parking.enter(pending.requestBytes());
    }
    queue.addLast(pending);
    core.dirty(this);
  }

  /** A command that waited for keys here is to go on, here or elsewhere. */
  void askAgain(Pending waited, byte[] request, int blockReplies) {
    Pending again = core.pool().take(waited.client, waited.kind);
    again.gather = (part, bytes, from, to) -> core.answer(waited, bytes, from, to);
    again.whole = waited;
    again.waitId = waited.waitId;
    again.db = waited.db;
    again.sinceMs = core.nowMs();
    log.store(again, request, 0, request.length);
    again.blockReplies = blockReplies;
    if (core.isAtHome(this, again.commands())) {
      takeBack(again);
    } else {
      core.sendHome(this, again);
    }
  }

  /** Forgets a command that waited here, to be answered otherwise. */
  public void release(Pending pending) {
    log.release(pending);
  }

  /** Sends what may be sent. Writes of unknown fate want a connection, too: it ends their wait. */
  public void flush() {
    if (queue.size() == sent && (state != State.DOWN || fates.isEmpty())) {
      return;
    }
    if (state == State.DOWN || state == State.REFUSED && sent == 0) {
      connectIfDue();
    } else if (state == State.READY) {
      if (sent == 0) {
        progressMs = core.nowMs();
      }
      if (core.nowMs() - progressMs > STALL_MS) {
        stall();
      } else if (urgent || LanePace.maySend(sent, unsent())) {
        sendAll();
        parking.clear();
      }
    }
    if (queue.size() > sent) {
      core.scheduleTick();
    }
  }

  private void sendAll() {
    db = LaneRequests.write(queue, sent, db, socket, shard);
    sent = queue.size();
    urgent = false;
    socket.flush();
  }

  /**
   * Asks a connection that is idle for a sign of life, see {@link LaneProbe}; returns after how
   * long to call again.
   */
  long probe() {
    long pauseMs = LaneProbe.pauseMs(core.nowMs() - usedMs);
    if (state == State.READY && queue.size() == 0 && core.nowMs() - progressMs >= pauseMs) {
      ask(Kind.PROBE, LaneProbe.PING);
    }
    return pauseMs;
  }

  /** Connects before there is a command; answers whether the connection stands. */
  boolean connect() {
    if ((state == State.DOWN || state == State.REFUSED) && queue.size() == 0) {
      ask(Kind.PROBE, LaneProbe.PING);
    }
    return state == State.READY;
  }

  /** Appends a request of the proxy's own. */
  public void ask(Kind kind, byte[] request) {
    if (kind == Kind.SCRIPT && blocked() && !parking.tryEnter(request.length)) {
      return;
    }
    Pending own = core.pool().take(null, kind);
    log.store(own, request, 0, request.length);
    own.db = db;
    own.sinceMs = core.nowMs();
    queue.addLast(own);
    urgent |= kind == Kind.UNBLOCK;
    core.dirty(this);
  }

  /** The shard is to remember something for this connection. */
  public void tracks() {
    tracks = true;
  }

  /** Appends such a request if there is a connection; without one the shard need not hear it. */
  public void tell(byte[] request) {
    if (state == State.READY) {
      ask(Kind.PROBE, request);
    }
  }

  @Override
  public void interruptWait(long id, boolean byError) {
    waits.interrupt(id, byError);
  }

  @Override
  public void endWait(long id) {
    ask(Kind.UNBLOCK, LaneWaits.request(ProxyCommands.UNBLOCK, id));
  }

  /** A client is gone. */
  void forgetWaits(Asker gone) {
    waits.forget(gone);
  }

  private void stall() {
    if (!stalled) {
      stalled = true;
      recountParking();
    }
  }

  @Override
  public void onProgress() {
    progressMs = core.nowMs();
    stalled = false;
    if (queue.size() > sent) {
      core.dirty(this);
    }
  }

  @Override
  public boolean onReply(byte[] bytes, int from, int to) {
    byte type = bytes[from];
    if (type == '>') {
      if (!core.tellOfChange(bytes, from, to) && !greeting.onPush(bytes, from, to)) {
        waits.onPush(bytes, from, to);
      }
      return true;
    }
    if (sent == 0) {
      return false;
    }
    Pending pending = queue.get(0);
    if (pending.skip > 0) {
      pending.skip--;
      pending.refused |= type == '-' && LaneErrors.isRefusal(bytes, from, to);
      return true;
    }
    queue.removeFirst();
    sent--;
    if (type == '-'
        && (LaneErrors.isRefusal(bytes, from, to)
            || pending.refused && LaneErrors.isExecAbort(bytes, from, to))) {
      refused(pending);
    } else if (type == '-' && LaneErrors.isElsewhere(bytes, from, to)) {
      strays.lacks(pending, LackedKeys.in(bytes, from, to));
      refused(pending);
    } else if (type == '-' && LaneErrors.isLocked(bytes, from, to)) {
      strays.locked(pending, LaneErrors.lockedKeys(bytes, from, to));
      refused(pending);
    } else {
      deliver(pending, bytes, from, to);
    }
    endIfAnswered();
    return true;
  }

  private void refused(Pending pending) {
    fates.refused(pending);
    state = state == State.LEAVING ? state : State.REFUSED;
  }

  /** What was in flight when the lane was refused, or its master replaced, has its answers. */
  private void endIfAnswered() {
    if (sent == 0 && state == State.REFUSED) {
      holdRefused();
    } else if (sent == 0 && state == State.LEAVING) {
      leave();
    }
  }

  @Override
  public boolean onReply(PagedBytes reply) {
    Pending pending = sent == 0 ? null : queue.get(0);
    if (pending == null || !pending.isPlain()) {
      return SocketOwner.super.onReply(reply);
    }
    queue.removeFirst();
    sent--;
    log.release(pending);
    pending.client.onReply(pending, reply);
    endIfAnswered();
    return true;
  }

  private void deliver(Pending pending, byte[] bytes, int from, int to) {
    switch (pending.kind) {
      case WAIT, TRANSACTION, BLOCKING, BLOCKING_READ -> {
        if (waits.begins(pending, bytes[from])) {
          return;
        }
      }
      case WATCH -> watchAnswered |= bytes[from] != '-';
      case READ, WRITE, WATCHED_EXEC, WATCHED_READS, PROBE, UNBLOCK, SCRIPT -> {}
    }
    log.release(pending);
    core.answer(pending, bytes, from, to);
  }

  /**
   * All replies of a connection that refused commands are there. It stays: a master without a lease
   * for a moment still has what was written to it, so a later WAIT can confirm that.
   */
  private void holdRefused() {
    boolean isSoundMaster = strays.areFromHealthyMaster();
    queue = strays.takeOut(fates.again(queue));
    if (shard.target().equals(greeted) && !isSoundMaster) {
      retry.refused(core.nowMs());
    } else {
      retry.atOnce();
      core.dirty(this);
    }
    recountParking();
    core.scheduleTick();
    fates.answerEnded();
    strays.send();
  }

  @Override
  public void onStillRefused(ShardSocket which) {
    if (which != socket || state != State.CONNECTING) {
      return;
    }
    if (!retry.stillRefused(core.nowMs())) {
      onConnectFailed(which);
      which.close();
      return;
    }
    state = State.REFUSED;
    if (!shard.target().equals(greeted)) {
      retry.atOnce();
      core.dirty(this);
    }
    core.scheduleTick();
  }

  @Override
  public void onReady(ShardSocket which) {
    if (which != socket || state != State.CONNECTING) {
      which.close();
      return;
    }
    if (!shard.target().equals(greeted)) {
      state = State.REFUSED;
      retry.atOnce();
      core.dirty(this);
      return;
    }
    state = State.READY;
    established = true;
    db = 0;
    stalled = false;
    retry.succeeded();
    progressMs = core.nowMs();
    fates.resolveUnknown();
    core.connected(this);
    core.dirty(this);
  }

  @Override
  public void onConnectFailed(ShardSocket which) {
    if (which == socket && state == State.CONNECTING) {
      if (established) {
        shard.generation++;
        lose();
      } else {
        state = State.DOWN;
        socket = null;
      }
      if (greeting.refusal() != null) {
        failAll(greeting.refusal());
      }
      retry.failed(core.nowMs());
      core.scheduleTick();
    }
  }

  @Override
  public void onSocketLost(ShardSocket which) {
    if (which == socket && socket != null) {
      shard.generation++;
      lose();
      retry.atOnce();
      core.dirty(this);
      core.scheduleTick();
    }
  }

  /** The master was appointed anew, and answers what is in flight, if only by refusing it. */
  void onNewEpoch() {
    // It may not have heard of that yet, and will in a moment.
    retry.succeeded();
    if (state == State.DOWN || state == State.CONNECTING && !established) {
      leave();
    } else if (state == State.READY) {
      state = State.REFUSED;
      recountParking();
      endIfAnswered();
    } else if (state == State.REFUSED) {
      retry.atOnce();
      core.dirty(this);
    }
  }

  /** What waits here, or is refused yet, may be for keys that another shard has now. */
  void onSlotsLeft() {
    strays.expect();
    waits.onSlotsLeft();
    fates.holdClients();
    for (int i = 0; i < queue.size(); i++) {
      LaneStrays.holdClient(queue.get(i));
    }
    if (sent == 0) {
      queue = strays.takeOut(queue);
      recountParking();
      strays.send();
    } else if (state == State.READY) {
      onNewEpoch();
    }
  }

  /** The shard is gone: the lane ends when what is in flight is answered. */
  void retire(String error) {
    farewell = error;
    onTarget();
  }

  /**
   * Another master was appointed. One that hands over has answered what it executed, but its
   * answers may still be on their way.
   */
  void onTarget() {
    boolean heard = !stalled && core.nowMs() - progressMs <= STALL_MS;
    if (sent > 0 && heard && state != State.LEAVING) {
      state = State.LEAVING;
      leavingSinceMs = core.nowMs();
      recountParking();
      core.scheduleTick();
    } else {
      leave();
    }
  }

  private void leave() {
    if (farewell != null) {
      close(farewell);
      return;
    }
    ShardSocket old = socket;
    if (state != State.DOWN) {
      lose();
    }
    if (old != null) {
      old.close();
    }
    fates.resolveUnknown();
    retry.succeeded();
    retry.atOnce();
    core.dirty(this);
    core.scheduleTick();
  }

  /** Everything that waits is refused and the connection closed: nobody will need this lane. */
  void close(String error) {
    ShardSocket old = socket;
    lose();
    if (old != null) {
      old.close();
    }
    fates.resolveUnknown();
    failAll(error);
  }

  private void failAll(String error) {
    while (queue.size() > 0) {
      fail(queue.removeFirst(), error);
    }
    recountParking();
  }

  /** Decides the fate of every command that was sent; the connection is gone. */
  private void lose() {
    queue = strays.takeOut(fates.decide(queue, sent));
    sent = 0;
    state = State.DOWN;
    socket = null;
    stalled = false;
    if (established) {
      established = false;
      waits.lost();
      if (tracks) {
        tracks = false;
        core.lost();
      }
      watchBroken |= watchAnswered;
    }
    recountParking();
    fates.answerEnded();
    strays.send();
  }

  /** Time passed: connects, gives up what waited too long. Called while {@link #needsTick}. */
  void tick() {
    long timeoutMs = core.parking().timeoutMs();
    if (state == State.CONNECTING && core.nowMs() - connectingSinceMs > CONNECT_TIMEOUT_MS) {
      ShardSocket old = socket;
      onConnectFailed(old);
      old.close();
    }
    if (state == State.LEAVING && core.nowMs() - leavingSinceMs >= LAST_ANSWERS_MS) {
      leave();
    }
    for (Pending expired = takeExpired(); expired != null; expired = takeExpired()) {
      fail(expired, LaneErrors.parkedTooLong(shard.name(), timeoutMs));
    }
    fates.expireUnknown(timeoutMs);
    flush();
  }

  private Pending takeExpired() {
    return blocked() ? parking.takeExpired(queue, sent, core.nowMs()) : null;
  }

  boolean needsTick() {
    return queue.size() > sent || !fates.isEmpty() || state == State.LEAVING;
  }

  private void fail(Pending pending, String error) {
    log.release(pending);
    core.fail(pending, error);
  }

  private void connectIfDue() {
    if (farewell != null) {
      close(farewell);
    } else if (shard.target() != null && retry.isDue(core.nowMs())) {
      connectingSinceMs = core.nowMs();
      greeted = shard.target();
      if (state == State.REFUSED) {
        socket.shakeHands();
      } else {
        socket = core.connect(this);
      }
      state = State.CONNECTING;
    }
  }

  private void recountParking() {
    if (blocked()) {
      parking.recount(queue, sent);
    } else {
      parking.clear();
    }
  }

  /** The shard may not hear of changes any more to what clients have read over this lane. */
  void forgetReads() {
    if (tracks) {
      core.lost();
    }
  }

  /** Whether keys that a client watches over this lane may have changed unseen. */
  public boolean watchBroken() {
    return watchBroken;
  }

  /** Keys that a client watches over this lane may be another shard's now. */
  void breakWatch() {
    watchBroken = true;
  }

  /** The client that watched keys is done. */
  void forgetWatch() {
    watchAnswered = false;
    watchBroken = false;
  }
}
