package io.vedette.control.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.MalformedMessageException;
import io.vedette.control.message.MessageCodec;
import io.vedette.control.message.Role;
import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.MonotonicClock;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens on the control port and dispatches each connection, by its first bytes or its TLS server
 * name, to the control protocol or to Akka remoting.
 */
final class ControlPort {
  /** Receives what admitted peers send. Called on the event loop. */
  interface Listener {
    /** A peer has connected and identified itself. */
    void onGreeting(Endpoint peer, long incarnation);

    void onMessage(Role to, ControlMessage message);

    /** A peer reports that it has received nothing from this process recently. */
    default void onPeerMissesTraffic(Endpoint peer) {}

    /** Handles a frame with users, settings, a query or a reply. */
    void onPeerFrame(int kind, Endpoint peer, WireReader in);

    /**
     * Handles a request from a process that is about to join.
     *
     * @param isEncrypted whether the caller has proven that it knows the secret, and only it can
     *     read the reply
     * @param reply must be called on the event loop
     */
    void onInquiry(String subject, boolean isEncrypted, Consumer<byte[]> reply);

    /**
     * Handles a takeover request from a new local process with the same configuration.
     *
     * @param handoffSocket the path of its socket for client connection handoff; empty if it has
     *     none
     */
    void onSuccessor(Channel successor, long pid, String handoffSocket);
  }

  private static final Logger LOG = LoggerFactory.getLogger("Control");

  /**
   * A peer counts as running if it has sent a frame within this period. Every running process sends
   * to every sentinel several times in it.
   */
  private static final int RECENT_MS = 4_000;

  private static final Role[] ROLES = Role.values();

  private final Transport transport;
  private final EventLoop loop;
  private final ProcessIdentity identity;
  private final PeerAuthentication peerAuth;
  private final Listener listener;
  private final UnauthenticatedConnections unauthenticated = new UnauthenticatedConnections();

  /** The newest connection of each peer. Confined to the event loop. */
  private final Map<Endpoint, Caller> callers = new HashMap<>();

  private final RelayedConnections relayed;

  private Channel port;
  private long acceptedCallers;

  ControlPort(
      Transport transport,
      EventLoop loop,
      ProcessIdentity identity,
      PeerAuthentication peerAuth,
      Listener listener) {
    this.transport = transport;
    this.loop = loop;
    this.identity = identity;
    this.peerAuth = peerAuth;
    this.listener = listener;
    this.relayed = new RelayedConnections(transport, loop);
  }

  /**
   * Binds the port.
   *
   * @throws IOException if the address cannot be bound
   */
  void open(String host, int number) throws IOException {
    try {
      bind(host, number).sync();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (Exception e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Binds the port asynchronously. */
  ChannelFuture bind(String host, int number) {
    ChannelFuture bound =
        transport
            .listener(loop)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel caller) {
                    accept(caller);
                  }
                })
            .bind(host, number);
    port = bound.channel();
    return bound;
  }

  /** Sets the local address of Akka remoting, to which its connections are relayed. */
  void relayTo(InetSocketAddress address, Runnable onClosed) {
    relayed.relayTo(address, onClosed);
  }

  /**
   * Returns the members that were heard from recently. An open connection alone proves nothing,
   * because a host that fails does not close its connections.
   */
  List<Endpoint> recentCallers() {
    long sinceMs = MonotonicClock.nowMs() - RECENT_MS;
    return callers.keySet().stream().filter(peer -> lastReceivedMs(peer) > sinceMs).toList();
  }

  /** Returns when the peer's connection last delivered a frame, or {@link PeerState#NEVER}. */
  long lastReceivedMs(Endpoint peer) {
    Caller caller = callers.get(peer);
    return caller == null ? PeerState.NEVER : caller.lastReceivedMs;
  }

  /** Handles a new inbound connection. */
  void accept(Channel caller) {
    unauthenticated.add(caller);
    caller.pipeline().addLast(new ProtocolDetector());
  }

  /** Starts to close the port. */
  void close() {
    if (port != null) {
      port.close();
    }
  }

  /** Closes the port and all control connections except one. */
  void closeAllExcept(Channel kept) {
    port.close();
    for (Caller caller : List.copyOf(callers.values())) {
      if (caller.channel != kept) {
        caller.channel.close();
      }
    }
  }

  static InetAddress remoteHost(Channel channel) {
    return channel.remoteAddress() instanceof InetSocketAddress from ? from.getAddress() : null;
  }

  /** Reads the first bytes, and replaces itself with the handlers of their protocol. */
  private final class ProtocolDetector extends ByteToMessageDecoder {
    private boolean isRelayed;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (isRelayed || in.readableBytes() < ControlFrames.PREFACE.length) {
        return;
      }
      byte[] preface = ByteBufUtil.getBytes(in, in.readerIndex(), ControlFrames.PREFACE.length);
      Channel channel = context.channel();
      if (Arrays.equals(preface, ControlFrames.PREFACE)) {
        in.skipBytes(preface.length);
        new Caller(channel).addTo(context.pipeline());

        context.pipeline().remove(this);
      } else if (Arrays.equals(preface, ControlFrames.REMOTING_PREFACE) && peerAuth.isOpen()) {
        relay(context, in);
      } else if (!MemberTls.isRecord(preface)) {
        refuse(context, in);
      } else if (in.readableBytes() >= MemberTls.RECORD_HEADER_BYTES) {
        int length =
            MemberTls.RECORD_HEADER_BYTES
                + in.getUnsignedShort(
                    in.readerIndex() + MemberTls.RECORD_HEADER_BYTES - Short.BYTES);
        if (length > MemberTls.MAX_RECORD_BYTES) {
          refuse(context, in);
        } else if (in.readableBytes() >= length) {
          dispatchTls(
              context, in, in.toString(in.readerIndex(), length, StandardCharsets.ISO_8859_1));
        }
      }
    }

    private void dispatchTls(ChannelHandlerContext context, ByteBuf in, String clientHello) {
      Optional<MemberTls> tls = peerAuth.controlTls();
      Optional<SslHandler> handler =
          tls.flatMap(t -> t.serverHandler(clientHello, context.alloc()));
      if (handler.isPresent()) {
        new Caller(context.channel()).addTo(context.pipeline().addLast(handler.get()));
        context.pipeline().remove(this);
      } else if (MemberTls.isControl(clientHello)) {
        TlsRefusal refusal = tls.map(t -> t.refusal(clientHello)).orElse(TlsRefusal.NO_SECRET);
        in.skipBytes(in.readableBytes());
        context.writeAndFlush(Unpooled.wrappedBuffer(refusal.alert()));
        if (peerAuth.isOpen()) {
          context.close(); // The peer may connect again without TLS.
        } else {
          refuseSecret(context.channel(), refusal.reason());
        }
      } else if (!peerAuth.isOpen() && tls.orElseThrow().isRemoting(clientHello)) {
        relay(context, in);
      } else {
        refuse(context, in);
      }
    }

    private void refuse(ChannelHandlerContext context, ByteBuf in) {
      in.skipBytes(in.readableBytes());
      unauthenticated.refuse(context.channel(), "the peer does not use the control protocol");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }

    private void relay(ChannelHandlerContext context, ByteBuf in) {
      if (relayed.hasTarget()) {
        isRelayed = true;
        unauthenticated.markAuthenticated(context.channel());
        relayed.relay(context);
      } else {
        // Akka has not started yet. The peer retries.
        in.skipBytes(in.readableBytes());
        context.close();
      }
    }
  }

  private void refuseSecret(Channel channel, String reason) {
    if (channel.remoteAddress() instanceof InetSocketAddress from) {
      identity
          .database()
          .onCallerRefused(from.getAddress().getHostAddress(), reason, MonotonicClock.nowMs());
    }
    unauthenticated.refuse(channel, reason);
  }

  /** An incoming control connection. It has no effect until the peer is admitted. */
  private final class Caller extends FrameHandler {
    private final Channel channel;
    private final long number = ++acceptedCallers;
    private final DownListDeduplication downLists = new DownListDeduplication();

    /** The peer's identity; null until the peer is admitted. */
    private ControlFrames.Greeting peer;

    /**
     * Whether the peer has sent a frame after the greeting. It sends none if it meant to reach
     * another process.
     */
    private boolean isConfirmed;

    private long lastReceivedMs = PeerState.NEVER;

    Caller(Channel channel) {
      this.channel = channel;
    }

    @Override
    void onFrame(Channel from, byte[] frame) {
      if (peer == null) {
        onGreeting(frame);
        return;
      }
      WireReader in = new WireReader(frame);
      int kind = in.readByte();
      if (kind == ControlFrames.GREETING) {
        peer = peer.inDatabaseOf(ControlFrames.Greeting.of(frame));
      }
      if (!tryAdmit()) {
        channel.close();
        return;
      }
      // An inquiry does not replace the peer's connection, because a process may have several
      // inquiries open at once.
      if (!isConfirmed && kind != ControlFrames.INQUIRY) {
        Caller current = callers.get(peer.control());
        if (current != null && current.number > number) {
          // The peer abandoned this connection, and TCP delivered its first frame late.
          channel.close();
          return;
        }
        isConfirmed = true;
        replaceFormer();
      }
      // INQUIRY and TAKEOVER frames come from a process that does not listen on its control port
      // yet.
      if (kind != ControlFrames.INQUIRY && kind != ControlFrames.TAKEOVER) {
        lastReceivedMs = MonotonicClock.nowMs();
      }
      switch (kind) {
        case ControlFrames.MESSAGE -> {
          int role = in.readByte();
          if (role < ROLES.length) {
            listener.onMessage(ROLES[role], downLists.restore(MessageCodec.decode(in.readRest())));
          }
        }
        case ControlFrames.USERS,
            ControlFrames.SETTINGS,
            ControlFrames.QUESTION,
            ControlFrames.REPLY ->
            listener.onPeerFrame(kind, peer.control(), in);
        case ControlFrames.INQUIRY ->
            listener.onInquiry(
                in.readString(), isEncrypted(channel), reply -> write(channel, reply));
        case ControlFrames.PING -> {
          write(channel, ControlFrames.pong());
          if (in.hasMore() && in.readBoolean()) {
            listener.onPeerMissesTraffic(peer.control());
          }
        }
        case ControlFrames.TAKEOVER -> {
          if (peer.control().equals(identity.control()) && isLocal()) {
            listener.onSuccessor(channel, in.readFixedLong(), in.readString());
          }
        }
        default -> {} // A later version may add frame kinds.
      }
    }

    /**
     * Whether the peer is on this machine. A connection to a local address has that same address as
     * its source.
     */
    private boolean isLocal() {
      return channel.localAddress() instanceof InetSocketAddress here
          && here.getAddress().equals(remoteHost(channel));
    }

    private void onGreeting(byte[] frame) {
      if (!channel.isActive()) {
        return;
      }
      if (!isEncrypted(channel) && !peerAuth.isOpen()) {
        refuseSecret(
            channel, "the peer does not have this database's secret (check control-secret-file)");
        return;
      }
      try {
        peer = ControlFrames.Greeting.of(frame);
      } catch (MalformedMessageException e) {
        unauthenticated.refuse(channel, "malformed handshake: " + e.getMessage());
        return;
      }
      markAuthenticated(channel);
      unauthenticated.markAuthenticated(channel);
      write(channel, ControlFrames.greeting(identity));
      // A refused peer closes the connection when it has read the reason in this greeting.
      if (tryAdmit()) {
        listener.onGreeting(peer.control(), peer.incarnation());
      }
    }

    private boolean tryAdmit() {
      return identity
          .database()
          .tryAdmit(peer.control(), peer.databaseId(), MonotonicClock.nowMs());
    }

    /**
     * Closes the peer's previous connection. After a partition, TCP would otherwise deliver its
     * stale frames much later.
     */
    private void replaceFormer() {
      Caller former = callers.put(peer.control(), this);
      channel.closeFuture().addListener(_ -> callers.remove(peer.control(), this));
      if (former != null) {
        former.channel.close();
        if (former.peer.incarnation() == peer.incarnation()
            && former.lastReceivedMs != PeerState.NEVER) {
          // The peer timed out, so its Akka connections are probably stalled in TCP backoff too.
          relayed.reset(remoteHost(channel));
        }
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (peer == null && !(cause instanceof SocketException)) {
        unauthenticated.refuse(channel, "handshake failed: " + cause.getMessage());
      } else if (cause instanceof DecoderException) {
        LOG.warn("Closed the control connection from {}: {}", peer.control(), cause.getMessage());
      }
      context.close();
    }
  }
}
