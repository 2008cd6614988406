package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.link.ShardTarget;
import io.vedette.node.proxy.upstream.link.SocketOwner;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.state.ProtocolState;

/**
 * Answers SYNC by relaying the snapshot of the only shard from a dedicated connection, and then
 * closes the client's connection. It reads only as fast as the client does. The payload's framing
 * lets the client detect an interrupted transfer. Confined to the client's event loop.
 */
public final class SnapshotRelay implements SocketOwner {
  private static final int MAX_QUEUED_BYTES = 1 << 20;
  private static final long POLL_MS = 5;

  /** A master gives up sooner, but a connection that is not read does not show that. */
  private static final long MAX_PAUSE_MS = 60_000;

  private static final String SEVERAL_SHARDS =
      "ERR one RDB file cannot hold a database with several shards; use 'vedette backup'";

  private enum State implements ProtocolState<State> {
    WAITING,
    RELAYING_ERROR,
    RELAYING_SNAPSHOT,
    ENDED;

    @Override
    public boolean canTransitionTo(State next) {
      return this == WAITING || next == ENDED;
    }
  }

  private final ProxySession session;
  private final ProxyCore core;
  private final ShardState shard;
  private final PendingCommand place;
  private State state = State.WAITING;
  private ShardTarget master;
  private UpstreamSocket socket;
  private boolean isPaused;
  private long pausedAtMs;

  private SnapshotRelay(ProxySession session) {
    this.session = session;
    this.core = session.core();
    this.shard = core.shard(0);
    this.place = session.begin(PendingCommand.Kind.READ, 0);
  }

  /** Handles SYNC. All earlier commands of the client must be answered. */
  public static void start(ProxySession session) {
    if (session.core().routing().shards() > 1) {
      session.error(SEVERAL_SHARDS);
      return;
    }
    SnapshotRelay relay = new SnapshotRelay(session);
    // A read waits through a failover, and shows that the copy is still the master.
    relay.shard.askMaster(CommandText.of("DBSIZE"), relay::onMasterReply);
    session.pauseUntilAnswered();
  }

  private void onMasterReply(byte[] reply) {
    if (reply[0] == '-') {
      place.answer(reply);
      return;
    }
    master = shard.target();
    socket = core.connect(this);
    core.after(POLL_MS, this::poll);
  }

  private void poll() {
    if (state == State.ENDED) {
      return;
    }
    if (session.info().isGone()
        || session.socket.isReset()
        || isPaused && core.nowMs() - pausedAtMs > MAX_PAUSE_MS) {
      end("ERR the client does not read the snapshot");
      session.closeNow();
    } else if (!master.isProcessOf(shard.target())) {
      end("ERR the master has changed; try again");
    } else {
      if (isPaused) {
        applyBackpressure();
      }
      core.after(POLL_MS, this::poll);
    }
  }

  private void applyBackpressure() {
    boolean isFull = session.socket.queuedBytes() >= MAX_QUEUED_BYTES;
    if (isFull != isPaused) {
      isPaused = isFull;
      pausedAtMs = core.nowMs();
      socket.setReading(!isFull);
    }
  }

  @Override
  public ShardState shard() {
    return shard;
  }

  @Override
  public boolean wantsMaster() {
    return false;
  }

  @Override
  public boolean wantsRawInput() {
    return true;
  }

  @Override
  public int protocol() {
    return 2;
  }

  @Override
  public int writeSetup(ReplyBuffer out) {
    out.raw(session.snapshotOptions().request());
    return 1;
  }

  @Override
  public boolean onSetupReply(byte[] bytes, int from, int to) {
    return bytes[from] != '-';
  }

  @Override
  public void onReady(UpstreamSocket which) {
    byte[] request = CommandText.of("SYNC");
    which.write(request, 0, request.length);
    which.flush();
  }

  @Override
  public void onProgress() {
    // The sentinels replace a silent master, so there is no timeout to reset.
  }

  @Override
  public boolean onReply(byte[] bytes, int from, int to) {
    // Newlines keep the connection alive until the snapshot starts.
    for (int at = from; at < to && state == State.WAITING; at++) {
      if (core.routing().shards() > 1) {
        end(SEVERAL_SHARDS);
      } else if (bytes[at] != '\n') {
        transitionTo(bytes[at] == '-' ? State.RELAYING_ERROR : State.RELAYING_SNAPSHOT);
      }
    }
    if (state != State.ENDED) {
      session.socket.append(bytes, from, to);
      session.socket.countMemory();
      applyBackpressure();
    }
    if (state == State.RELAYING_ERROR && bytes[to - 1] == '\n') {
      onSocketLost(socket);
    }
    return true;
  }

  @Override
  public void onConnectFailed(UpstreamSocket which) {
    end("ERR cannot connect to the master at " + master.endpoint());
  }

  @Override
  public void onSocketLost(UpstreamSocket which) {
    end("ERR the master closed the connection before the snapshot; see its log");
  }

  /** Ends the transfer. The client gets the error only if the master's reply has not begun. */
  private void end(String error) {
    if (state == State.ENDED) {
      return;
    }
    if (state != State.WAITING) {
      place.slot().setMuted(true);
      session.closeAfterReplies();
    }
    transitionTo(State.ENDED);
    if (socket != null) {
      socket.close();
    }
    place.fail(error);
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
