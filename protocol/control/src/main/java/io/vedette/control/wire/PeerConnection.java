package io.vedette.control.wire;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.EventLoop;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.Published;
import io.vedette.control.message.Role;
import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.Transport;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outgoing control connection to one peer, with the queue of messages that wait for it. It
 * carries out the decisions of {@link PeerState}. Confined to the event loop.
 */
final class PeerConnection {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  /** No more wait for a connection: the oldest are dropped, since all are repeated. */
  private static final int MAX_WAITING = 128;

  /** Messages of clients that a peer has not taken yet; beyond that they are lost. */
  private static final long MAX_PUBLISHED_BYTES = 32L << 20;

  /** What has waited longer is of no use any more. */
  private static final int STALE_MS = 1_000;

  private static final int GATHER_MS = 1;

  private record Waiting(Role to, ControlMessage message, long sinceMs) {}

  private final Endpoint peer;
  private final ProcessIdentity self;
  private final PeerAuthentication peerAuth;
  private final EventLoop loop;
  private final Transport transport;
  private final PeerState state;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private Channel channel;
  private long incarnation;
  private long gatheredMs;
  private boolean isFlushDue;
  private boolean isSilenceLogged;
  private boolean isHandshakeFailureLogged;

  PeerConnection(
      Endpoint peer,
      ProcessIdentity self,
      PeerAuthentication peerAuth,
      EventLoop loop,
      Transport transport) {
    this.peer = peer;
    this.self = self;
    this.peerAuth = peerAuth;
    this.state = new PeerState(nowMs());
    this.loop = loop;
    this.transport = transport;
  }

  private static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  void send(Role to, ControlMessage message) {
    long nowMs = nowMs();
    switch (state.onMessage(nowMs)) {
      case CONNECTION -> write(to, message);
      case SOON -> {
        if (waiting.size() == MAX_WAITING) {
          waiting.removeFirst();
        }
        waiting.add(new Waiting(to, message, nowMs));
        tick();
      }
    }
  }

  /** Sends what is repeated anyhow, if there is a connection; else has one made. */
  void send(byte[] frame) {
    if (state.onMessage(nowMs()) == PeerState.Way.CONNECTION) {
      write(frame);
    }
  }

  private void write(Role to, ControlMessage message) {
    if (message instanceof HealthReport) {
      writeSoon(ControlFrames.message(to, message));
    } else if (message instanceof Published) {
      writeInFull(ControlFrames.message(to, message));
    } else {
      write(ControlFrames.message(to, message));
    }
  }

  /**
   * Those of all copies of a node come within an instant, many times a second, from several
   * threads: together they wake the peer once. The first waits for none, since it may be the only
   * one.
   */
  private void writeSoon(byte[] frame) {
    long nowMs = nowMs();
    boolean isFirst = nowMs - gatheredMs > GATHER_MS;
    gatheredMs = nowMs;
    if (isFirst) {
      write(frame);
    } else if (channel.isWritable()) {
      channel.write(FrameHandler.withLength(channel, frame));
      if (!isFlushDue) {
        isFlushDue = true;
        loop.schedule(
            () -> {
              isFlushDue = false;
              if (channel != null) {
                channel.flush();
              }
            },
            GATHER_MS,
            TimeUnit.MILLISECONDS);
      }
    }
  }

  /** These are not repeated: a burst of them must not be cut short. */
  private void writeInFull(byte[] frame) {
    ChannelOutboundBuffer pending = channel.unsafe().outboundBuffer();
    if (pending != null && pending.totalPendingWriteBytes() < MAX_PUBLISHED_BYTES) {
      FrameHandler.write(channel, frame);
    }
  }

  private void write(byte[] frame) {
    // What a peer does not take now it would take too late.
    if (channel.isWritable()) {
      FrameHandler.write(channel, frame);
    }
  }

  /** To be called every {@link PeerState#TICK_MS}, and sooner at will. */
  void tick() {
    long nowMs = nowMs();
    switch (state.tick(nowMs)) {
      case NONE -> {}
      case DIAL -> dial(nowMs);
      case ASK -> FrameHandler.write(channel, ControlFrames.ask());
      case GIVE_UP -> giveUp();
    }
    logSilence(state.silentMs(nowMs));
  }

  private void logSilence(long silentMs) {
    if (!isSilenceLogged && silentMs >= PeerState.SILENT_MS) {
      isSilenceLogged = true;
      LOG.warn("{} has not responded for {} ms; reconnecting until it does", peer, silentMs);
    } else if (isSilenceLogged && silentMs == 0) {
      isSilenceLogged = false;
      LOG.info("{} is responding again, or is no longer being contacted", peer);
    }
  }

  private void dial(long nowMs) {
    state.onDialling(nowMs);
    ChannelFuture attempt =
        transport
            .connector(loop)
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel opened) {
                    new Answers(peerAuth.offer(self)).addTo(opened.pipeline());
                  }
                })
            .connect(peer.host(), peer.port());
    channel = attempt.channel();
    attempt.addListener(done -> connected(attempt));
  }

  private void connected(ChannelFuture attempt) {
    Channel connected = attempt.channel();
    if (connected != channel) {
      connected.close();
    } else if (!attempt.isSuccess()) {
      lost(connected);
    } else {
      state.onConnected(nowMs());
      connected.closeFuture().addListener(closed -> lost(connected));
      connected.write(Unpooled.wrappedBuffer(ControlFrames.PREFACE));
      connected.pipeline().get(Answers.class).sendGreeting(connected);
    }
  }

  /** The peer closed the connection, or refused it. */
  private void lost(Channel gone) {
    if (gone == channel) {
      if (state.step() == PeerState.Step.GREETING && !peerAuth.isOpen()) {
        logHandshakeFailure("the peer closed the connection");
      }
      channel = null;
      state.onLost(true, nowMs());
    }
  }

  /** Once, until it is known again. */
  private void logHandshakeFailure(String why) {
    if (!isHandshakeFailureLogged) {
      isHandshakeFailureLogged = true;
      LOG.warn(
          "Control handshake with {} failed: {}. All processes must have the same"
              + " control-secret-file and database",
          peer,
          why);
    }
  }

  private void giveUp() {
    state.onLost(false, nowMs());
    close();
  }

  private void flush() {
    long nowMs = nowMs();
    for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
      // What clients publish is not repeated, and a first connection may take its time.
      int staleMs = next.message() instanceof Published ? PeerState.FORGOTTEN_MS : STALE_MS;
      if (nowMs - next.sinceMs() < staleMs) {
        write(next.to(), next.message());
      }
    }
  }

  /** A process has greeted from the peer's address: it is there, and can be reached. */
  void onPeerGreeting(long heardIncarnation) {
    if (state.step() == PeerState.Step.OPEN && heardIncarnation != incarnation) {
      // The host came back before the kernel noticed that it had gone.
      giveUp();
    }
    state.onPeerGreeting(nowMs());
  }

  /** For how long it has not answered; 0 if it does. */
  long silentMs() {
    return state.silentMs(nowMs());
  }

  /** Whether it has proved to be there, and the connection is open. */
  boolean isOpen() {
    return state.step() == PeerState.Step.OPEN;
  }

  /** Nobody has anything to say to it any more. */
  boolean isForgotten() {
    return state.isForgotten(nowMs());
  }

  void close() {
    Channel open = channel;
    channel = null;
    if (open != null) {
      open.close();
    }
  }

  /** What the peer says: who it is, and that it has read what came before a question. */
  private final class Answers extends FrameHandler {
    private final PeerAuthentication.Offer offer;

    /** Whether incoming frames are now encrypted, which proves that the peer knows the secret. */
    private boolean isEncrypted;

    Answers(PeerAuthentication.Offer offer) {
      this.offer = offer;
    }

    void sendGreeting(Channel to) {
      write(to, offer.greeting());
    }

    @Override
    void onFrame(Channel from, byte[] frame) {
      if (from != channel) {
        return;
      }
      switch (new WireReader(frame).readByte()) {
        case ControlFrames.GREETING -> onGreeting(from, frame);
        case ControlFrames.PROOF -> {
          if (isEncrypted) {
            greeted(from);
          }
        }
        case ControlFrames.ANSWER -> state.onAnswer();
        default -> {} // Of a later version.
      }
    }

    private void onGreeting(Channel from, byte[] frame) {
      ControlFrames.Greeting answer = ControlFrames.Greeting.of(frame);
      incarnation = answer.incarnation();
      Optional<EncryptedSession> session = PeerAuthentication.session(offer, frame);
      if (session.isPresent() && answer.control().equals(peer)) {
        isEncrypted = true;
        startEncryption(from, session.get());
        write(from, ControlFrames.proof());
      } else if (peerAuth.isEnough(answer)) {
        greeted(from);
      } else {
        logHandshakeFailure(
            "the peer identifies itself as "
                + answer.control()
                + (session.isEmpty() ? " and is not authenticated" : ""));
        from.close();
      }
    }

    private void greeted(Channel from) {
      markAuthenticated(from);
      isHandshakeFailureLogged = false;
      state.onGreeted(nowMs());
      flush();
    }
  }
}
