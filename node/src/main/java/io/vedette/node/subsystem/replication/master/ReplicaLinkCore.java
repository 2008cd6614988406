package io.vedette.node.subsystem.replication.master;

import io.vedette.node.engine.runtime.ShardInbox;
import io.vedette.node.log.LogReader;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.protocol.psync.PsyncReply;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.store.command.ClientSocket;
import java.nio.charset.StandardCharsets;

/**
 * The state machine of a {@link ReplicaLink}; {@link ReplicaLinkMessage} lists its transitions. It
 * does not depend on Akka or Netty, so the simulations run it too.
 */
public final class ReplicaLinkCore {
  private enum State implements ProtocolState<State> {
    HANDSHAKE,
    SNAPSHOT,
    CATCH_UP,
    STREAMING,
    CLOSED;

    @Override
    public boolean canTransitionTo(State next) {
      return next == CLOSED
          || switch (this) {
            case HANDSHAKE -> next == SNAPSHOT || next == CATCH_UP;
            case SNAPSHOT -> next == CATCH_UP;
            case CATCH_UP -> next == STREAMING;
            case STREAMING, CLOSED -> false;
          };
    }
  }

  private final long sessionId;
  private final ClientSocket socket;
  private final ShardInbox shard;
  private final ReplicaInput input;
  private State state = State.HANDSHAKE;
  private LogReader cursor;

  /** The payload that was written to the socket and not yet reported to the shard. */
  private long unreportedBytes;

  public ReplicaLinkCore(long sessionId, ClientSocket socket, ShardInbox shard) {
    this.sessionId = sessionId;
    this.socket = socket;
    this.shard = shard;
    this.input = new ReplicaInput(sessionId);
  }

  /**
   * Handles a message.
   *
   * @throws IllegalStateException if the message is not allowed in the current state
   */
  public void on(ReplicaLinkMessage message) {
    if (state == State.CLOSED && !(message instanceof ReplicaLinkMessage.Close)) {
      if (message instanceof ReplicaLinkMessage.Payload unsent) {
        unsent.bytes().release();
      }
      return;
    }
    switch (message) {
      case ReplicaLinkMessage.LogAppended _, ReplicaLinkMessage.Writable _ -> {}
      case ReplicaLinkMessage.Received received -> receive(received.bytes());
      case ReplicaLinkMessage.Continue partial -> {
        require(state == State.HANDSHAKE, message);
        transitionTo(State.CATCH_UP);
        send(PsyncReply.continueLine(partial.replicationId()));
      }
      case ReplicaLinkMessage.FullResync full -> {
        require(state == State.HANDSHAKE, message);
        transitionTo(State.SNAPSHOT);
        if (!full.isSync()) {
          send(PsyncReply.fullResyncLine(full.replicationId(), full.offset()));
        }
      }
      case ReplicaLinkMessage.Payload payload -> {
        require(state == State.SNAPSHOT || state == State.CATCH_UP, message);
        socket.send(payload.bytes(), 0, payload.bytes().length());
        unreportedBytes += payload.bytes().length();
        payload.bytes().release();
      }
      case ReplicaLinkMessage.SnapshotEnded _ -> {
        require(state == State.SNAPSHOT, message);
        transitionTo(State.CATCH_UP);
      }
      case ReplicaLinkMessage.StreamLog stream -> {
        require(state == State.CATCH_UP, message);
        transitionTo(State.STREAMING);
        cursor = stream.cursor();
      }
      case ReplicaLinkMessage.KeepAlive _ -> {
        require(state == State.HANDSHAKE || state == State.SNAPSHOT, message);
        send("\n");
      }
      case ReplicaLinkMessage.Finish _ -> {
        transitionTo(State.CLOSED);
        socket.close();
      }
      case ReplicaLinkMessage.Close _ -> {
        transitionTo(State.CLOSED);
        socket.abort();
      }
    }
    reportSentPayload();
    // An acknowledgment must not send the first part of a group commit.
    if (state == State.STREAMING && !(message instanceof ReplicaLinkMessage.Received)) {
      sendLog();
    }
  }

  /** Closes the connection and tells the shard why. */
  void fail(String reason) {
    transitionTo(State.CLOSED);
    shard.tell(new ReplicationMessage.ReplicaLinkDown(sessionId, reason));
    socket.abort();
  }

  private void require(boolean isAllowed, ReplicaLinkMessage message) {
    if (!isAllowed) {
      throw new IllegalStateException(message + " is not allowed in state " + state);
    }
  }

  private void receive(byte[] bytes) {
    socket.onInputHandled(bytes.length);
    ReplicationMessage.ReplicaAck ack;
    try {
      ack = input.parse(bytes);
    } catch (ProtocolException e) {
      fail(e.getMessage());
      return;
    }
    if (ack != null && state != State.HANDSHAKE && state != State.SNAPSHOT) {
      shard.tell(ack);
    }
  }

  /** Asks the shard for more payload, if the socket accepts output. */
  private void reportSentPayload() {
    if (state != State.CLOSED && unreportedBytes > 0 && socket.isWritable()) {
      shard.tell(new ReplicationMessage.PayloadSent(sessionId, unreportedBytes));
      unreportedBytes = 0;
    }
  }

  private void sendLog() {
    int bytes;
    while (!cursor.isClosed() && (bytes = cursor.readable()) > 0 && socket.isWritable()) {
      if (cursor.pages() == null) {
        socket.send(cursor.array(), cursor.from(), bytes);
      } else {
        socket.send(cursor.pages(), cursor.from(), bytes);
      }
      cursor.advance(bytes);
    }
  }

  private void send(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    socket.send(bytes, 0, bytes.length);
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
