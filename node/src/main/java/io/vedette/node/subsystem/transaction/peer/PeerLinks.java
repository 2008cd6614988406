package io.vedette.node.subsystem.transaction.peer;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages to the masters of other shards, over one connection to each.
 *
 * <p>All messages that are queued between two flushes leave in one write, as {@link
 * ProxyCommands#PEER} commands. A connection sends heartbeats while it is in use. When it fails,
 * its messages are dropped and the failure is reported.
 *
 * <p>An unanswered heartbeat means only that the peer is busy, as long as the sentinels consider it
 * alive. The heartbeats continue, so that the transport notices a network path that has failed.
 * Confined to the shard's thread.
 */
public final class PeerLinks {
  public static final String HELLO = "HELLO";
  static final String MORE = "MORE";
  public static final String LAST = "LAST";

  /** The reply to {@link #HELLO} ends with this version. */
  public static final char VERSION = '2';

  /** Timeouts allow for large messages to travel and to be applied at this rate. */
  public static final long MIN_BYTES_PER_MS = 10_000;

  /**
   * The size of the chunks in which messages are sent; below the smallest {@code
   * proto-max-bulk-len}.
   */
  private static final int CHUNK_BYTES = 512 * 1024;

  private static final long MAX_UNSENT_BYTES = 2 * TransactionErrors.MAX_SHIPPED_BYTES;
  private static final long BACKLOGGED_BYTES = 16L << 20;
  private static final long RECONNECT_MS = 10;
  private static final long HEARTBEAT_MS = 500;
  private static final long BUSY_AFTER_MS = 1_000;

  /** The timeout for a peer that the sentinels do not consider alive. */
  private static final long REPLY_TIMEOUT_MS = 2_000;

  /**
   * The limit for failures that the transport misses. The sentinels allow a command as much time.
   */
  private static final long MAX_BUSY_MS = HeartbeatResponder.MAX_RUNNING_MS;

  private static final int MAX_OVERDUE_TICKS = 2;
  private static final long IDLE_TIMEOUT_MS = 30_000;
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final String self;
  private final PeerConnector connector;
  private final Predicate<Shard> isMasterUp;
  private final Supplier<List<byte[]>> login;
  private final LongSupplier nowMs;
  private final Runnable flushWanted;
  private final Consumer<String> failed;
  private final Map<String, Link> links = new LinkedHashMap<>();
  private final List<Link> dirty = new ArrayList<>();
  private Topology topology = Topology.none();

  /**
   * Creates the links of one shard.
   *
   * @param login supplies the commands that open a connection
   * @param flushWanted asks for a call of {@link #flush}
   * @param failed gets the name of a shard to which messages may have been lost
   */
  public PeerLinks(
      String self,
      PeerConnector connector,
      Predicate<Shard> isMasterUp,
      Supplier<List<byte[]>> login,
      LongSupplier nowMs,
      Runnable flushWanted,
      Consumer<String> failed) {
    this.self = self;
    this.connector = connector;
    this.isMasterUp = isMasterUp;
    this.login = login;
    this.nowMs = nowMs;
    this.flushWanted = flushWanted;
    this.failed = failed;
  }

  /** Queues a message for the next flush. */
  public void send(String shard, PeerMessage message) {
    markDirty(queue(shard, message));
  }

  /** Queues a message that can wait for other messages to the shard, or for the next tick. */
  public void sendLazily(String shard, PeerMessage message) {
    queue(shard, message);
  }

  private Link queue(String shard, PeerMessage message) {
    Link link = links.computeIfAbsent(shard, Link::new);
    link.queued.writeBytes(message.encode());
    if (message.isReply()) {
      // Reconnect at once to send a reply. The coordinator that awaits it is alive, and would hold
      // its locks until a timeout if the reply were dropped.
      link.reconnectAtMs = Long.MIN_VALUE;
    }
    return link;
  }

  private void markDirty(Link link) {
    if (!link.isDirty) {
      link.isDirty = true;
      dirty.add(link);
      flushWanted.run();
    }
  }

  public void flush() {
    for (int i = 0; i < dirty.size(); i++) {
      dirty.get(i).isDirty = false;
      dirty.get(i).flush();
    }
    dirty.clear();
  }

  /** Drops the connections to masters that were replaced. */
  public void onTopology(Topology topology) {
    this.topology = topology;
    for (Link link : links.values()) {
      if (link.connection != null
          && !link.endpoint.equals(topology.masterOf(link.shard).orElse(null))) {
        link.fail();
      }
      link.reconnectAtMs = Long.MIN_VALUE;
    }
  }

  public void tick() {
    for (Link link : links.values()) {
      link.tick();
    }
  }

  /** Whether no connection is open and no message waits. */
  public boolean isIdle() {
    return links.values().stream()
        .allMatch(link -> link.connection == null && link.queued.size() == 0);
  }

  /**
   * Requests a heartbeat to a shard, so that {@link #isBusy} stays current while no message is
   * sent.
   */
  public void probe(String shard) {
    Link link = links.get(shard);
    if (link != null) {
      link.needsHeartbeat = true;
      link.usedAtMs = nowMs.getAsLong();
    }
  }

  /** Whether a shard is connected but does not read its messages. Repeating one only adds work. */
  public boolean isBusy(String shard) {
    Link link = links.get(shard);
    return link != null
        && link.awaitedReplies > 0
        && nowMs.getAsLong() - link.silentSinceMs >= BUSY_AFTER_MS;
  }

  /** Whether so much waits to be sent to a shard that large messages should be held back. */
  public boolean isBacklogged(String shard) {
    Link link = links.get(shard);
    return link != null && link.backlogBytes() > BACKLOGGED_BYTES;
  }

  /**
   * Returns the round-trip time to the most distant master, rounded down. It uses each link's
   * shortest round trip, because longer ones include queueing time.
   */
  public long maxRoundTripMs() {
    long longest = 0;
    for (Link link : links.values()) {
      longest = Math.max(longest, link.minRoundTripMs == Long.MAX_VALUE ? 0 : link.minRoundTripMs);
    }
    return longest;
  }

  /** Drops all connections and messages. */
  public void close() {
    links.values().forEach(Link::disconnect);
    links.clear();
    dirty.clear();
  }

  private byte[] command(String type, byte[] argument) {
    RespArrayBuilder words =
        new RespArrayBuilder().add(ProxyCommands.VEDETTE).add(ProxyCommands.PEER);
    return words.add(self).add(type).add(argument).toBytes();
  }

  private final class Link {
    private final String shard;
    private ByteArrayOutputStream queued = new ByteArrayOutputStream();
    private PeerConnector.Connection connection;
    private Endpoint endpoint;

    /** Counts connections, so that events of an earlier one are recognized. */
    private int generation;

    /**
     * Whether the handshake is complete. No message is sent earlier, because request size limits
     * are low before AUTH.
     */
    private boolean isOpen;

    private int awaitedReplies;
    private long helloAtMs;
    private boolean needsHeartbeat;

    /** The start of the wait for the next reply. */
    private long silentSinceMs;

    /** The bytes that were sent since the peer last had no heartbeat to answer. */
    private long unconfirmedBytes;

    private long bytesSinceHello;
    private int overdueTicks;

    private long usedAtMs;
    private long reconnectAtMs = Long.MIN_VALUE;
    private boolean isDirty;
    private long minRoundTripMs = Long.MAX_VALUE;
    private String lastError = "";

    Link(String shard) {
      this.shard = shard;
    }

    void flush() {
      if (queued.size() == 0) {
        return;
      }
      if (connection == null) {
        connect();
      } else if (backlogBytes() > MAX_UNSENT_BYTES) {
        fail();
      } else if (isOpen) {
        write();
      }
    }

    long backlogBytes() {
      return queued.size() + (connection == null ? 0 : connection.unsentBytes());
    }

    private void write() {
      byte[] bytes = queued.toByteArray();
      clearQueue();
      usedAtMs = nowMs.getAsLong();
      bytesSinceHello += bytes.length;
      needsHeartbeat = true;
      PeerConnector.Connection open = connection;
      for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
        int to = Math.min(bytes.length, from + CHUNK_BYTES);
        open.send(command(to == bytes.length ? LAST : MORE, Arrays.copyOfRange(bytes, from, to)));
      }
    }

    private void clearQueue() {
      if (queued.size() > CHUNK_BYTES) {
        queued = new ByteArrayOutputStream();
      }
      queued.reset();
    }

    private void connect() {
      endpoint = topology.masterOf(shard).orElse(null);
      usedAtMs = nowMs.getAsLong();
      if (endpoint == null || usedAtMs < reconnectAtMs) {
        clearQueue();
        failed.accept(shard);
        return;
      }
      connection = connector.connect(endpoint, new Events(generation));
      beginSilence();
      for (byte[] command : login.get()) {
        awaitedReplies++;
        connection.send(command);
      }
      sendHello();
    }

    private void beginSilence() {
      silentSinceMs = nowMs.getAsLong();
      overdueTicks = 0;
    }

    private void sendHello() {
      if (awaitedReplies == 0) {
        beginSilence();
      }
      helloAtMs = nowMs.getAsLong();
      unconfirmedBytes += bytesSinceHello;
      bytesSinceHello = 0;
      needsHeartbeat = false;
      awaitedReplies++;
      connection.send(command(HELLO, RespArrayBuilder.bytes(shard)));
    }

    /** Handles the peer's replies, which are always a status or an error. */
    private void onReceived(String text) {
      int error = text.indexOf('-');
      if (error >= 0) {
        String reason = text.substring(error + 1).lines().findFirst().orElse("");
        if (!reason.equals(lastError)) {
          lastError = reason;
          LOG.info("{} at {} refused cross-shard transactions: {}", shard, endpoint, reason);
        }
        fail();
        return;
      }
      awaitedReplies -= (int) text.chars().filter(c -> c == '\n').count();
      beginSilence();
      if (awaitedReplies == 0) {
        unconfirmedBytes = 0;
        minRoundTripMs = Math.min(minRoundTripMs, nowMs.getAsLong() - helloAtMs);
      }
      if (!isOpen && awaitedReplies == 0) {
        isOpen = true;
        markDirty(this);
      }
    }

    void tick() {
      long currentMs = nowMs.getAsLong();
      // Allow a few more ticks after the deadline: if this thread has stalled, the reply may be
      // waiting unread.
      if (awaitedReplies > 0
          && currentMs - silentSinceMs > replyTimeoutMs()
          && ++overdueTicks > MAX_OVERDUE_TICKS) {
        fail();
      } else if ((isOpen && needsHeartbeat || awaitedReplies > 0)
          && currentMs - helloAtMs >= (isOpen ? HEARTBEAT_MS : REPLY_TIMEOUT_MS)) {
        sendHello();
      } else if (isOpen
          && awaitedReplies == 0
          && queued.size() == 0
          && currentMs - usedAtMs > IDLE_TIMEOUT_MS) {
        disconnect();
      }
      if (queued.size() > 0) {
        markDirty(this);
      }
    }

    private long replyTimeoutMs() {
      boolean isAlive = topology.shard(shard).filter(isMasterUp).isPresent();
      return (isAlive ? MAX_BUSY_MS : REPLY_TIMEOUT_MS) + unconfirmedBytes / MIN_BYTES_PER_MS;
    }

    void fail() {
      disconnect();
      reconnectAtMs = nowMs.getAsLong() + RECONNECT_MS;
      failed.accept(shard);
    }

    void disconnect() {
      generation++;
      isOpen = false;
      minRoundTripMs = Long.MAX_VALUE;
      awaitedReplies = 0;
      bytesSinceHello = 0;
      unconfirmedBytes = 0;
      clearQueue();
      PeerConnector.Connection open = connection;
      connection = null;
      if (open != null) {
        open.close();
      }
    }

    private final class Events implements PeerConnector.Listener {
      private final int ofGeneration;

      Events(int ofGeneration) {
        this.ofGeneration = ofGeneration;
      }

      @Override
      public void onReceived(byte[] bytes) {
        if (ofGeneration == generation) {
          Link.this.onReceived(RespArrayBuilder.text(bytes));
        }
      }

      @Override
      public void onClosed() {
        if (ofGeneration == generation) {
          fail();
        }
      }
    }
  }
}
