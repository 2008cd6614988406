package io.vedette.tests.simulation.server;

import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.link.ShardTarget;
import io.vedette.node.proxy.upstream.link.SocketOwner;
import io.vedette.node.proxy.upstream.link.UpstreamHandshake;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.tests.simulation.world.ReplyReader;
import io.vedette.tests.simulation.world.SimSocket;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * A proxy's connection to a copy, with the real handshake. Replaces {@code UpstreamChannelHandler}.
 */
final class SimUpstreamConnection implements UpstreamSocket, SimSocket.Handler {
  private final SimProxy proxy;
  private final SocketOwner execContext;
  private final UpstreamHandshake handshake;
  private final ShardTarget firstTarget;
  private final SimSocket socket;
  private final ReplyReader reader = new ReplyReader();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private int handshakeReplies;

  /** The number of trailing handshake replies that answer the upstream connection's greeting. */
  private int greetings;

  private boolean isRepeatedHandshake;
  private boolean isRefused;
  private boolean isReady;
  private boolean isClosed;

  SimUpstreamConnection(SimProxy proxy, SocketOwner execContext) {
    this.proxy = proxy;
    this.execContext = execContext;
    this.handshake = new UpstreamHandshake(proxy.host(), () -> "", true);
    this.firstTarget = execContext.target();
    this.socket = proxy.network().connect(proxy, firstTarget.endpoint(), this);
  }

  @Override
  public void onOpen() {
    ReplyBuffer lines = new ReplyBuffer();
    handshakeReplies = handshake.write(lines, firstTarget, execContext, proxy.topology());
    greet(lines);
  }

  @Override
  public void repeatHandshake() {
    isReady = false;
    isRepeatedHandshake = true;
    isRefused = false;
    ReplyBuffer lines = new ReplyBuffer();
    handshakeReplies = handshake.writeAgain(lines, execContext.target());
    greet(lines);
  }

  private void greet(ReplyBuffer lines) {
    greetings = execContext.writeSetup(lines);
    handshakeReplies += greetings;
    write(lines.bytes(), 0, lines.size());
    flush();
  }

  @Override
  public void onBytes(byte[] bytes) {
    if (isReady) {
      execContext.onProgress();
    }
    for (byte[] reply : reader.read(bytes)) {
      if (isClosed) {
        return;
      }
      if (!isReady && reply[0] != '>') {
        onHandshakeReply(reply);
      } else if (!execContext.onReply(reply, 0, reply.length)) {
        throw new IllegalStateException(
            "A reply without a request: " + new String(reply, StandardCharsets.ISO_8859_1));
      }
    }
  }

  private void onHandshakeReply(byte[] reply) {
    boolean isAccepted =
        handshakeReplies > greetings
            ? reply[0] != '-'
            : execContext.onSetupReply(reply, 0, reply.length);
    if (!isAccepted
        && !(isRepeatedHandshake && ShardError.of(reply, 0, reply.length).isUnavailable())) {
      execContext.onRejected(reply, 0, reply.length);
      close();
      return;
    }
    isRefused |= !isAccepted;
    if (--handshakeReplies == 0) {
      isReady = true;
      if (isRefused) {
        execContext.onStillRefused(this);
      } else {
        execContext.onReady(this);
      }
    }
  }

  @Override
  public void onEnd(SimSocket.End end) {
    close();
  }

  @Override
  public void write(byte[] bytes, int from, int to) {
    output.write(bytes, from, to - from);
  }

  @Override
  public void flush() {
    socket.send(output.toByteArray());
    output.reset();
  }

  /** As with Netty, the owner is also notified of a close that it requested. */
  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      socket.close();
      proxy.execute(() -> {
        if (isReady) {
          execContext.onSocketLost(this);
        } else {
          execContext.onConnectFailed(this);
        }
      });
    }
  }
}
