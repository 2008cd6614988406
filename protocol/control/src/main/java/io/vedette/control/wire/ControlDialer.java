package io.vedette.control.wire;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.vedette.control.message.WireReader;
import io.vedette.control.wire.ControlFrames.Greeting;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * Opens one outgoing control connection: connects, authenticates the peer and exchanges greetings.
 *
 * <p>A process with a secret always tries TLS first. It connects a second time, without TLS, only
 * if the peer refuses the secret and {@code control-open yes} is set. The owner enforces timeouts.
 * Confined to the event loop.
 */
final class ControlDialer {
  /** Receives the events of the connection, until the dialer is closed. */
  interface Listener {
    /** The TCP connection is established, and a handshake starts. */
    default void onConnected() {}

    /** The peer is admitted. */
    void onOpen(Channel channel, Greeting peer);

    void onFrame(byte[] frame);

    /** The connection has failed or ended. This is the last event. */
    void onClosed(IOException cause);
  }

  /** The two processes do not accept each other, so a retry does not help. */
  static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    /** Whether the peer has sent the reason. A peer that only closes may be shutting down. */
    final boolean isStated;

    RefusedException(String reason, boolean isStated) {
      super(reason);
      this.isStated = isStated;
    }
  }

  private final Bootstrap connector;
  private final ProcessIdentity self;
  private final PeerAuthentication peerAuth;
  private final Listener listener;
  private Channel channel;

  /**
   * @param connector the bootstrap, configured with the peer's address
   */
  ControlDialer(
      Bootstrap connector, ProcessIdentity self, PeerAuthentication peerAuth, Listener listener) {
    this.connector = connector;
    this.self = self;
    this.peerAuth = peerAuth;
    this.listener = listener;
  }

  void connect() {
    connect(peerAuth.controlTls());
  }

  private void connect(Optional<MemberTls> tls) {
    ChannelFuture attempt = connector.handler(new ChannelInboundHandlerAdapter()).connect();
    channel = attempt.channel();
    attempt.addListener(_ -> {
      if (attempt.channel() != channel) {
        attempt.channel().close();
      } else if (attempt.isSuccess()) {
        listener.onConnected();
        new Attempt().start(tls);
      } else {
        Throwable cause = attempt.cause();
        fail(cause instanceof IOException known ? known : new IOException(cause));
      }
    });
  }

  /** Closes the connection without notifying the listener. */
  void close() {
    Channel open = channel;
    channel = null;
    if (open != null) {
      open.close();
    }
  }

  private void fail(IOException cause) {
    close();
    listener.onClosed(cause);
  }

  /** Handles one TCP connection. */
  private final class Attempt extends FrameHandler {

    private boolean isOpen;

    void start(Optional<MemberTls> tls) {
      Channel connected = channel;
      if (tls.isPresent()) {

        // Adding the TLS handler starts the handshake, whose failure this handler has to see.
        addTo(connected.pipeline());
        connected
            .pipeline()
            .addFirst(new AlertReader(), tls.get().clientHandler(connected.alloc()));
      } else {
        connected.write(Unpooled.wrappedBuffer(ControlFrames.PREFACE));
        addTo(connected.pipeline());
      }
      write(connected, ControlFrames.greeting(self));
    }

    @Override
    void onFrame(Channel from, byte[] frame) {
      if (from != channel) {
        return;
      }
      if (isOpen) {
        listener.onFrame(frame);

      } else if (new WireReader(frame).readByte() == ControlFrames.GREETING) {
        Greeting peer = Greeting.of(frame);
        isOpen = true;
        markAuthenticated(from);
        listener.onOpen(from, peer);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      onEnd(
          context.channel(),
          isOpen || peerAuth.controlTls().isPresent()
              ? new EOFException("the peer closed the connection")
              : new RefusedException(
                  "the peer requires a secret (set control-secret-file)", false));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      Throwable reason = cause.getCause() instanceof SSLException tls ? tls : cause;
      onEnd(
          context.channel(), reason instanceof IOException known ? known : new IOException(cause));
    }

    private void onEnd(Channel ended, IOException cause) {
      if (ended == channel) {
        fail(cause);
      }
    }

    private void onTlsRefused(Channel refused, TlsRefusal refusal) {
      if (refused == channel && peerAuth.isOpen()) {
        close();
        connect(Optional.empty());
      } else {
        onEnd(refused, new RefusedException(refusal.reason(), true));
      }
    }

    /** Checks whether the peer's first TLS record is a refusal, and then removes itself. */
    private final class AlertReader extends ByteToMessageDecoder {
      @Override
      protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < TlsRefusal.ALERT_BYTES) {
          return;
        }
        Optional<TlsRefusal> refusal =
            TlsRefusal.ofAlert(ByteBufUtil.getBytes(in, in.readerIndex(), TlsRefusal.ALERT_BYTES));
        if (refusal.isPresent()) {
          in.skipBytes(in.readableBytes());
          onTlsRefused(context.channel(), refusal.get());
        } else {

          context.pipeline().remove(this);
        }
      }
    }
  }
}
