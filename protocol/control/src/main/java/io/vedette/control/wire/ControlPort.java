package io.vedette.control.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.MalformedMessageException;
import io.vedette.control.message.MessageCodec;
import io.vedette.control.message.Role;
import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Listens on the control port and dispatches each connection, by its first bytes, to the control
 * protocol or to Akka remoting.
 */
final class ControlPort {
  /** What arrives at the port. Called on the event loop. */
  interface Listener {
    /** A peer has connected and said who it is. */
    void onGreeting(Endpoint peer, long incarnation);

    void onMessage(Role to, ControlMessage message);

    /**
     * A peer says what it knows of users or settings, or asks or answers something, as the kind of
     * its frame tells.
     */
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
     * @param door the path of its socket for client connection handoff; empty if it has none
     */
    void onSuccessor(Channel successor, long pid, String door);
  }

  /** Every process compares its users with every sentinel twice in this time. */
  private static final long RECENT_NS =
      TimeUnit.MILLISECONDS.toNanos(2L * SettingsReplication.COMPARE_MS);

  private final Transport transport;
  private final EventLoop loop;
  private final ProcessIdentity identity;
  private final PeerAuthentication peerAuth;
  private final Listener listener;
  private final UnauthenticatedConnections unauthenticated = new UnauthenticatedConnections();

  /** The newest connection of each peer. Belongs to the event loop. */
  private final Map<Endpoint, Channel> callers = new HashMap<>();

  private Channel port;
  private volatile Optional<InetSocketAddress> remoting = Optional.empty();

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
  }

  /**
   * Listens.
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

  /** The same, without waiting for the outcome. */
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

  /**
   * Says where Akka's remoting listens in this process. Members who ask for it are led there: in
   * the clear where everybody may take part, else by {@link MemberTls}.
   */
  void relayTo(InetSocketAddress address) {
    remoting = Optional.of(address);
  }

  /**
   * Returns the members that were heard from recently. An open connection alone proves nothing,
   * because a host that fails does not close its connections.
   */
  List<Endpoint> recentCallers() {
    return callers.keySet().stream().filter(this::isRecent).toList();
  }

  private boolean isRecent(Endpoint peer) {
    Caller caller = callers.get(peer).pipeline().get(Caller.class);
    return caller != null && System.nanoTime() - caller.lastHeardNs < RECENT_NS;
  }

  /** Handles a new inbound connection. */
  void accept(Channel caller) {
    unauthenticated.add(caller);
    caller.pipeline().addLast(new Preface());
  }

  void close() {
    port.close().syncUninterruptibly();
  }

  /** Closes the port and all connections but one, in time for what is written to that. */
  void closeBut(Channel last) {
    port.close();
    List.copyOf(callers.values()).stream().filter(each -> each != last).forEach(Channel::close);
  }

  /** Reads the first bytes, and makes place for what they ask for. */
  private final class Preface extends ByteToMessageDecoder {
    private boolean isRelayed;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (in.readableBytes() < ControlFrames.PREFACE.length) {
        return;
      }
      byte[] preface = new byte[ControlFrames.PREFACE.length];
      in.getBytes(in.readerIndex(), preface);
      if (Arrays.equals(preface, ControlFrames.PREFACE)) {
        in.skipBytes(preface.length);
        new Caller().addTo(context.pipeline());
        context.pipeline().remove(this);
      } else if (peerAuth.tls().isEmpty()
          ? Arrays.equals(preface, ControlFrames.REMOTING_PREFACE)
          : MemberTls.isRecord(preface)) {
        onRemoting(context, in);
      } else {
        refuse(context, in);
      }
    }

    private void refuse(ChannelHandlerContext context, ByteBuf in) {
      in.skipBytes(in.readableBytes());
      unauthenticated.refuse(context.channel(), "the peer does not use the control protocol");
    }

    private void onRemoting(ChannelHandlerContext context, ByteBuf in) {
      if (peerAuth.tls().isPresent() && !isRelayed) {
        if (in.readableBytes() < MemberTls.RECORD_HEADER_BYTES) {
          return;
        }
        int lengthAt = in.readerIndex() + MemberTls.RECORD_HEADER_BYTES - Short.BYTES;
        int length = MemberTls.RECORD_HEADER_BYTES + in.getUnsignedShort(lengthAt);
        if (length <= MemberTls.MAX_RECORD_BYTES && in.readableBytes() < length) {
          return;
        }
        byte[] record = new byte[Math.min(length, MemberTls.MAX_RECORD_BYTES)];
        in.getBytes(in.readerIndex(), record, 0, Math.min(record.length, in.readableBytes()));
        if (!peerAuth.tls().get().isMembers(record)) {
          refuse(context, in);
          return;
        }
      }
      if (remoting.isPresent()) {
        relay(context, remoting.get());
      } else {
        // It has only begun to start.
        in.skipBytes(in.readableBytes());
        context.close();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }

    /** What has been read waits here until the remoting of this process can take it. */
    private void relay(ChannelHandlerContext context, InetSocketAddress to) {
      if (isRelayed) {
        return;
      }
      isRelayed = true;
      Channel caller = context.channel();
      unauthenticated.markAuthenticated(caller);
      caller.config().setAutoRead(false);
      transport
          .connector(loop)
          .handler(new RemotingRelay(caller))
          .connect(to)
          .addListener(
              (ChannelFuture attempt) -> {
                if (attempt.isSuccess() && caller.isActive()) {
                  context.pipeline().addLast(new RemotingRelay(attempt.channel()));
                  context.pipeline().remove(this);
                  caller.config().setAutoRead(true);
                } else {
                  attempt.channel().close();
                  caller.close();
                }
              });
    }
  }

  /** An inbound connection that uses the control protocol. Has no effect until authenticated. */
  private final class Caller extends FrameHandler {
    private ControlFrames.Greeting peer;
    private boolean isMember;
    private boolean isEncrypted;
    private long lastHeardNs = System.nanoTime() - RECENT_NS;

    @Override
    void onFrame(Channel channel, byte[] frame) {
      if (peer == null) {
        greet(channel, frame);
        return;
      }
      if (!isMember) {
        // The frame was decrypted successfully, so the peer knows the secret.
        join(channel);
      }
      WireReader in = new WireReader(frame);
      int kind = in.readByte();
      // A process that only asks how to join sends neither, and has no open control port yet.
      if (kind == ControlFrames.MESSAGE || kind == ControlFrames.USERS) {
        lastHeardNs = System.nanoTime();
      }
      switch (kind) {
        case ControlFrames.MESSAGE -> {
          int role = in.readByte();
          if (role < Role.values().length) {
            listener.onMessage(Role.values()[role], MessageCodec.decode(in.readRest()));
          }
        }
        case ControlFrames.USERS,
            ControlFrames.SETTINGS,
            ControlFrames.QUESTION,
            ControlFrames.REPLY ->
            listener.onPeerFrame(kind, peer.control(), in);
        case ControlFrames.INQUIRY ->
            listener.onInquiry(in.readString(), isEncrypted, reply -> write(channel, reply));
        case ControlFrames.ASK -> write(channel, ControlFrames.answer());
        case ControlFrames.SUCCEED -> {
          if (peer.control().equals(identity.control()) && isOfThisMachine(channel)) {
            listener.onSuccessor(channel, in.readFixedLong(), in.readString());
          }
        }
        default -> {} // A proof, or of a later version: not for us.
      }
    }

    /** A connection to a local address has that same address as its source. */
    private static boolean isOfThisMachine(Channel channel) {
      return channel.remoteAddress() instanceof InetSocketAddress there
          && channel.localAddress() instanceof InetSocketAddress here
          && there.getAddress().equals(here.getAddress());
    }

    private void greet(Channel channel, byte[] frame) {
      Optional<PeerAuthentication.Answer> answer;
      try {
        answer = peerAuth.answer(frame, identity);
      } catch (MalformedMessageException e) {
        unauthenticated.refuse(channel, "malformed handshake: " + e.getMessage());
        return;
      }
      if (answer.isEmpty()) {
        peerAuth.refusal(frame).ifPresent(reason -> write(channel, ControlFrames.refused(reason)));
        unauthenticated.refuse(
            channel, "the peer does not have this database's secret (check control-secret-file)");
        return;
      }
      peer = ControlFrames.Greeting.of(frame);
      write(channel, answer.get().greeting());
      if (answer.get().session() == null) {
        join(channel);
      } else {
        isEncrypted = true;
        startEncryption(channel, answer.get().session());
        write(channel, ControlFrames.proof());
      }
    }

    private void join(Channel channel) {
      isMember = true;
      markAuthenticated(channel);
      unauthenticated.markAuthenticated(channel);
      replaceFormer(peer.control(), channel);
      listener.onGreeting(peer.control(), peer.incarnation());
    }

    /**
     * After a cut the kernel would still bring what the peer had said before it gave the former
     * connection up, half a minute late.
     */
    private void replaceFormer(Endpoint control, Channel channel) {
      Channel former = callers.put(control, channel);
      channel.closeFuture().addListener(closed -> callers.remove(control, channel));
      if (former != null && former != channel) {
        former.close();
      }
    }
  }
}
