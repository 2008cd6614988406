package io.vedette.control.wire;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.Published;
import io.vedette.control.message.Role;
import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.MonotonicClock;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outgoing control connection to one peer, with the queue of messages that wait for it. It
 * carries out the decisions of {@link PeerState}. Confined to the event loop.
 */
final class PeerConnection {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  /** The queue limit while connecting. The oldest message is dropped, because senders retry. */
  private static final int MAX_WAITING = 128;

  /** Pub/Sub messages are dropped while more than this is waiting to be written. */
  private static final long MAX_PUBLISHED_BYTES = 32L << 20;

  /** A message that has waited this long for a connection is dropped. */
  private static final int STALE_MS = 1_000;

  /**
   * Messages are dropped while more than this is waiting to be written. A whole round of health
   * checks must fit, or the same copies would miss their checks in every round.
   */
  private static final WriteBufferWaterMark UNSENT_BYTES =
      new WriteBufferWaterMark(512 * 1024, 1024 * 1024);

  private static final int GATHER_MS = 1;

  private record Waiting(Runnable write, long staleAtMs) {}

  private final Endpoint peer;
  private final ProcessIdentity self;
  private final EventLoop loop;
  private final Runnable onOpen;
  private final LongSupplier lastReceivedMs;
  private final ControlDialer dialer;
  private final PeerState state = new PeerState(MonotonicClock.nowMs());
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /** The channel; null unless the connection is open. */
  private Channel channel;

  private DownListDeduplication downLists;
  private long incarnation;
  private long gatheredMs;
  private boolean isFlushDue;
  private boolean isSilenceLogged;
  private boolean isFailureLogged;

  /**
   * @param onOpen runs on the event loop after each successful handshake
   * @param lastReceivedMs supplies {@link ControlPort#lastReceivedMs} for the peer
   */
  PeerConnection(
      Endpoint peer,
      ProcessIdentity self,
      PeerAuthentication peerAuth,
      EventLoop loop,
      Transport transport,
      Runnable onOpen,
      LongSupplier lastReceivedMs) {
    this.peer = peer;
    this.self = self;
    this.loop = loop;
    this.onOpen = onOpen;
    this.lastReceivedMs = lastReceivedMs;
    Bootstrap connector = transport.connector(loop).remoteAddress(peer.host(), peer.port());
    this.dialer = new ControlDialer(connector, self, peerAuth, new Events());
  }

  /** Sends a message, or queues it until the connection opens. */
  void send(Role to, ControlMessage message) {
    long nowMs = MonotonicClock.nowMs();
    state.onSend(nowMs);
    if (isOpen()) {
      write(to, message);
      return;
    }
    // Pub/Sub messages are not retried, so they wait longer.
    int staleMs = message instanceof Published ? PeerState.IDLE_TIMEOUT_MS : STALE_MS;
    enqueue(new Waiting(() -> write(to, message), nowMs + staleMs));
  }

  /** Sends a frame that is not repeated. Like a message, it waits for the connection to open. */
  void sendWhenOpen(byte[] frame) {
    boolean wasOpen = isOpen();
    send(frame);
    if (!wasOpen) {
      enqueue(new Waiting(() -> write(frame), MonotonicClock.nowMs() + STALE_MS));
    }
  }

  private void enqueue(Waiting next) {
    if (waiting.size() == MAX_WAITING) {
      waiting.removeFirst();
    }
    waiting.add(next);
    tick();
  }

  /** Sends a frame if the connection is open. Otherwise drops it and connects on the next tick. */
  void send(byte[] frame) {
    state.onSend(MonotonicClock.nowMs());
    if (isOpen()) {
      write(frame);
    }
  }

  private void write(Role to, ControlMessage message) {
    if (message instanceof HealthReport) {
      writeSoon(ControlFrames.message(to, message));
    } else if (message instanceof Published) {
      writeInFull(ControlFrames.message(to, message));
    } else if (channel.isWritable()) {
      FrameHandler.write(channel, ControlFrames.message(to, downLists.shorten(message)));
    }
  }

  /**
   * Batches the health reports of a node's copies, which come from several threads at almost the
   * same time. The first report is sent at once, because it may be the only one.
   */
  private void writeSoon(byte[] frame) {
    long nowMs = MonotonicClock.nowMs();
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

  /** Buffers a Pub/Sub message even under backpressure, because it is not retried. */
  private void writeInFull(byte[] frame) {
    ChannelOutboundBuffer pending = channel.unsafe().outboundBuffer();
    if (pending != null && pending.totalPendingWriteBytes() < MAX_PUBLISHED_BYTES) {
      FrameHandler.write(channel, frame);
    }
  }

  private void write(byte[] frame) {
    // Under backpressure the frame would arrive too late, and its sender retries anyway.
    if (channel.isWritable()) {
      FrameHandler.write(channel, frame);
    }
  }

  /** Must be called at least every {@link PeerState#SETTLED_TICK_MS}. */
  void tick() {
    long nowMs = MonotonicClock.nowMs();
    state.onReceived(lastReceivedMs.getAsLong());
    switch (state.tick(nowMs)) {
      case NONE -> {}
      case CONNECT -> {
        state.onConnecting(nowMs);
        dialer.connect();
      }
      case PING ->
          FrameHandler.write(
              channel,
              state.isPeerSending(nowMs) ? ControlFrames.ping() : ControlFrames.pingAfterSilence());
      case DISCONNECT -> close();
    }
    logSilence(state.silentMs(nowMs));
  }

  private void logSilence(long silentMs) {
    if (!isSilenceLogged && silentMs >= PeerState.SILENT_MS) {
      isSilenceLogged = true;
      LOG.warn("{} has not responded for {} ms; reconnecting until it does", peer, silentMs);
    } else if (isSilenceLogged && silentMs == 0) {
      isSilenceLogged = false;
      LOG.info(state.isUnanswered() ? "No longer contacting {}" : "{} is responding again", peer);
    }
  }

  private void writeWaiting() {
    long nowMs = MonotonicClock.nowMs();
    for (Waiting next = waiting.poll(); next != null && isOpen(); next = waiting.poll()) {
      if (nowMs < next.staleAtMs()) {
        next.write().run();
      }
    }
  }

  /** Repeats the greeting, because the first may have preceded this process's topology. */
  void announceDatabase() {
    if (isOpen() && self.database().id() != Topology.NO_ID) {
      FrameHandler.write(channel, ControlFrames.greeting(self));
    }
  }

  /** Reports that the peer has connected to this process's control port. */
  void onPeerGreeting(long peerIncarnation) {
    if (isOpen() && peerIncarnation != incarnation) {
      // The peer's host restarted before the kernel noticed that the connection was dead.
      close();
    }
    state.onPeerGreeting(MonotonicClock.nowMs());
  }

  /** Reports that the peer has received nothing from this process recently. */
  void onPeerMissesTraffic() {
    state.onPeerMissesTraffic();
  }

  /** Returns for how long the peer has not responded; 0 if it responds. */
  long silentMs() {
    return state.silentMs(MonotonicClock.nowMs());
  }

  boolean isOpen() {
    return channel != null;
  }

  /** Returns whether the connection is no longer needed. */
  boolean isForgotten() {
    return state.isIdle(MonotonicClock.nowMs());
  }

  void close() {
    channel = null;
    dialer.close();
    state.onClosed(false, MonotonicClock.nowMs());
  }

  private final class Events implements ControlDialer.Listener {
    @Override
    public void onConnected() {
      state.onConnected(MonotonicClock.nowMs());
    }

    @Override
    public void onOpen(Channel opened, ControlFrames.Greeting greeting) {
      if (!self.database().tryAdmit(peer, greeting.databaseId(), MonotonicClock.nowMs())) {
        dialer.close();
        onClosed(new IOException("the peer belongs to another database"));
        return;
      }
      if (FrameHandler.isEncrypted(opened) && !greeting.control().equals(peer)) {
        dialer.close();
        onClosed(new IOException("the peer identifies itself as " + greeting.control()));
        return;
      }
      channel = opened;
      channel.config().setWriteBufferWaterMark(UNSENT_BYTES);
      downLists = new DownListDeduplication();
      incarnation = greeting.incarnation();
      isFailureLogged = false;
      state.onOpen(MonotonicClock.nowMs());
      // The first frame makes the peer close this process's previous connection.
      FrameHandler.write(opened, ControlFrames.ping());
      announceDatabase();
      writeWaiting();
      onOpen.run();
    }

    @Override
    public void onFrame(byte[] frame) {
      if (new WireReader(frame).readByte() == ControlFrames.PONG) {
        state.onPong();
      }
    }

    @Override
    public void onClosed(IOException cause) {
      if (cause instanceof ControlDialer.RefusedException refused && refused.isStated) {
        self.database().onRefusedBy(peer, cause.getMessage(), MonotonicClock.nowMs());
      }
      if (state.phase() == PeerState.Phase.HANDSHAKING && !isFailureLogged) {
        isFailureLogged = true;
        LOG.warn("Control handshake with {} failed: {}", peer, cause.getMessage());
      }
      channel = null;
      state.onClosed(true, MonotonicClock.nowMs());
    }
  }
}
