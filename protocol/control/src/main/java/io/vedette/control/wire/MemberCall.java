package io.vedette.control.wire;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.Transport;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A blocking, short-lived connection to another process's control port, for one request. */
final class MemberCall implements AutoCloseable {
  private static final int TIMEOUT_MS = 3_000;

  private final EventLoopGroup loop = Transport.NIO.newEventLoops(1, "control-call");

  /** The channel when it opens, then frames, and finally an {@link IOException}. */
  private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

  private Channel channel;
  private volatile boolean isEncrypted;

  private MemberCall() {}

  /**
   * Connects and completes the handshake.
   *
   * @param self the control address that the caller has, or will have
   * @throws ControlDialer.RefusedException if the peer is not a member of the same database
   */
  static MemberCall open(InetSocketAddress to, Endpoint self, PeerAuthentication peerAuth)
      throws IOException {
    // Loading the TLS library must not count toward the timeout.
    peerAuth.controlTls().ifPresent(MemberTls::prepare);
    MemberCall call = new MemberCall();
    try {
      call.loop.execute(
          new ControlDialer(
                  Transport.NIO.connector(call.loop).remoteAddress(to),
                  new ProcessIdentity(self, 0),
                  peerAuth,
                  call.new Events())
              ::connect);
      call.channel = (Channel) call.nextEvent();
      return call;
    } catch (IOException | RuntimeException e) {
      call.close();
      throw e;
    }
  }

  boolean isEncrypted() {
    return isEncrypted;
  }

  /** Sends a frame and returns the reply. */
  byte[] request(byte[] frame) throws IOException {
    FrameHandler.write(channel, frame);
    return (byte[]) nextEvent();
  }

  /** Returns when the peer has closed the connection. */
  void awaitClose() throws IOException {
    try {
      while (true) {
        nextEvent();
      }
    } catch (EOFException _) {
      // The peer has closed the connection, as expected.
    }
  }

  private Object nextEvent() throws IOException {
    try {
      return switch (events.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        case null -> throw new SocketTimeoutException("no reply within " + TIMEOUT_MS + " ms");
        case IOException failure -> throw failure;
        case Object event -> event;
      };
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  private final class Events implements ControlDialer.Listener {
    @Override
    public void onOpen(Channel opened, ControlFrames.Greeting peer) {
      isEncrypted = FrameHandler.isEncrypted(opened);
      events.add(opened);
    }

    @Override
    public void onFrame(byte[] frame) {
      events.add(frame);
    }

    @Override
    public void onClosed(IOException cause) {
      events.add(cause);
    }
  }
}
