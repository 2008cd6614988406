package io.vedette.auth.login;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Sends push notifications when commands start and stop waiting for a master during a failover or
 * slot migration. Clients subscribe with {@code CLIENT MAINT_NOTIFICATIONS}, and their libraries
 * relax timeouts between the two notifications. Every start has a matching end, and the pairs do
 * not nest. Does no I/O; not thread-safe.
 *
 * @param <C> the client type
 */
public final class MaintenanceNotices<C extends ClientState> {
  /** The interval between calls of {@link #tick} while it returns true. */
  public static final int TICK_MS = 20;

  /**
   * The delay before the end is reported, because a new master may hold its first replies until it
   * has a lease.
   */
  static final int LINGER_MS = 250;

  /**
   * The longest time between a start and an end notification. Client libraries apply a timeout of
   * 10 s in between, even to a blocking command that had none. Ending sooner restores the timeout
   * of a blocked command, except in go-redis, which fixes the deadline when the command starts.
   */
  static final int MAX_NOTICE_DURATION_MS = 9_000;

  /**
   * Clients that have been idle this long are notified only when they are used again, because
   * connection pools do not read idle connections.
   */
  static final int IDLE_MS = 30_000;

  /** Why commands wait. Each constant is named after its push notification. */
  public enum Cause {
    FAILING_OVER("FAILED_OVER"),
    MIGRATING("MIGRATED");

    private final String end;

    Cause(String end) {
      this.end = end;
    }

    /** Infers from the topology why a shard accepts no writes. */
    public static Cause at(String shard, Topology topology) {
      boolean moves =
          topology.moves().stream()
              .anyMatch(
                  move -> move.involvesShard(shard) && move.phase() != SlotMove.Phase.PLANNED);
      return moves ? MIGRATING : FAILING_OVER;
    }
  }

  /**
   * Provides access to the client connections.
   *
   * @param <C> the client type
   */
  public interface Port<C> {
    void forEachClient(Consumer<C> action);

    /** Returns the time since the client's last input. */
    long idleMs(C client);

    /** Sends a frame ahead of the pending replies, unless the client has disconnected. */
    void push(C client, byte[] frame);
  }

  private final Port<C> port;
  private final Set<C> notified = new HashSet<>();

  /** The cause of the maintenance in progress; null if there is none. */
  private Cause cause;

  private String shard;
  private long sinceMs;
  private long lastWaitMs;
  private long nextCheckMs;
  private long sequence;
  private boolean closed;

  public MaintenanceNotices(Port<C> port) {
    this.port = port;
  }

  /** Reports that commands wait for a shard. Call it before each tick while they do. */
  public void reportWaiting(Cause why, String shardName, long nowMs) {
    lastWaitMs = nowMs;
    if (cause == null && !closed) {
      cause = why;
      shard = shardName;
      sinceMs = nowMs;
      nextCheckMs = nowMs;
      sequence++;
    }
  }

  /** Sends the notifications that are due; returns whether another tick is needed. */
  public boolean tick(long nowMs) {
    if (cause == null) {
      return false;
    }
    long leftMs = sinceMs + MAX_NOTICE_DURATION_MS - nowMs;
    if (nowMs - lastWaitMs >= LINGER_MS) {
      notifyEnd();
      cause = null;
    } else if (leftMs <= 0) {
      notifyEnd();
    } else if (nowMs >= nextCheckMs) {
      nextCheckMs = nowMs + TICK_MS;
      byte[] frame = frame(cause.name(), sequence, Math.ceilDiv(leftMs, 1000));
      port.forEachClient(client -> notifyStart(client, frame));
    }
    return cause != null;
  }

  /** Sends pending end notifications before a handoff, because the new process would not. */
  public void close() {
    notifyEnd();
    cause = null;
    closed = true;
  }

  private void notifyStart(C client, byte[] frame) {
    if (listens(client)
        && port.idleMs(client) < IDLE_MS
        && client.type().equals(ClientState.NORMAL)
        && notified.add(client)) {
      port.push(client, frame);
    }
  }

  private void notifyEnd() {
    if (!notified.isEmpty()) {
      byte[] frame = frame(cause.end, ++sequence);
      notified.stream()
          .filter(MaintenanceNotices::listens)
          .forEach(client -> port.push(client, frame));
      notified.clear();
    }
  }

  private static boolean listens(ClientState client) {
    return client.wantsMaintenanceNotices() && client.protocol() == 3;
  }

  private byte[] frame(String name, long... numbers) {
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(2 + numbers.length);
    frame.bulk(name);
    for (long number : numbers) {
      frame.integer(number);
    }
    frame.bulk("[\"" + shard + "\"]");
    return frame.toByteArray();
  }
}
