package io.vedette.node.proxy.replica;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.ReplyCollector;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.reads.ReadSettings;
import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * One client's reads from the replicas of one shard. Three rules give the client read-your-writes
 * and monotonic reads:
 *
 * <ol>
 *   <li>After a command on the master, reads stay there until the master has reported its position.
 *       A replica must then have reached that position. In a later epoch, it must only have entered
 *       the epoch, which contains everything that the failover or slot migration kept.
 *   <li>The client stays on one replica connection. It changes to another only through the master
 *       or with the epoch, so replicas need not report the offset of each read.
 *   <li>When a replica refuses a read, the client's later reads in flight are repeated as well.
 * </ol>
 */
public final class ShardReads implements ReplyCollector {
  /** How long refused reads are retried on the replica before they go to the master. */
  static final long MAX_WAIT_MS = 10;

  /** After this many pipelined reads have followed a command to the master, the client pauses. */
  static final int MAX_READS_BEHIND_MASTER = 4;

  private record Read(PendingCommand pending, byte[] request) {}

  private final SessionReads session;
  private final ReplicaPool pool;
  private final ShardState shard;

  /** The unanswered reads, in the client's order. */
  private final ArrayDeque<Read> reads = new ArrayDeque<>(2);

  /** The master's replication position after the client's commands; null until it is reported. */
  private MasterPosition position;

  /** Counts invalidations of {@link #position}, so that an outdated report is ignored. */
  private long version;

  /** The connection that has served the client since {@link #position}; null if none has. */
  private ReplicaUpstream connection;

  private long requiredOffset;
  private int repliesOutstanding;

  /** Whether the replica refused the first of {@link #reads}, which voids the replies to all. */
  private boolean isRefused;

  private boolean isWaiting;
  private long waitingSinceMs;
  private int readsBehindMaster;

  /**
   * @param isUnused whether the client has neither written nor seen any of the shard's data
   */
  ShardReads(SessionReads session, ReplicaPool pool, ShardState shard, boolean isUnused) {
    this.session = session;
    this.pool = pool;
    this.shard = shard;
    this.position = isUnused ? new MasterPosition(0, 0) : null;
  }

  ShardState shard() {
    return shard;
  }

  /** Whether the settings and the topology direct the client's reads to a replica. */
  boolean prefersReplica() {
    ReadSettings settings = shard.readSettings();
    if (settings == null) {
      return false;
    }
    ReplicaSet set = pool.setOf(shard);
    return set.prefersReplica(session.client().readFrom(settings))
        && settings.allowsReplicas(session.client().policyAt(shard), set.layout());
  }

  /** Returns whether the next read goes to a replica, and if so prepares {@link #add}. */
  boolean trySelectReplica() {
    // Reads in flight might still fall back, and a read on the master must not overtake them.
    boolean mustFollow = !reads.isEmpty();
    ReadSettings settings = shard.readSettings();
    if (!prefersReplica()) {
      readsBehindMaster = 0;
      requiredOffset = mustFollow ? StalenessBound.UNKNOWN : requiredOffset;
      return mustFollow;
    }
    ReplicaSet set = pool.setOf(shard);
    long minOffset = set.staleness().minOffset(settings.maxStalenessMs());
    if (mustFollow) {
      requiredOffset = Math.max(requiredOffset, minOffset);
      return true;
    }
    if (position != null && position.epoch() < set.layout().epoch()) {
      position = new MasterPosition(set.layout().epoch(), 0);
      connection = null;
    }
    requiredOffset = position == null ? minOffset : Math.max(position.offset(), minOffset);
    SessionReads.Client client = session.client();
    ReplicaUpstream best =
        set.choose(client.readFrom(settings), client.protocol(), session.spread(), requiredOffset);
    if (position == null || requiredOffset == StalenessBound.UNKNOWN || !tryUse(best, set)) {
      readsBehindMaster = best == null ? 0 : readsBehindMaster + 1;
      pool.stats().fallbacks().increment();
      return false;
    }
    readsBehindMaster = 0;
    return true;
  }

  private boolean tryUse(ReplicaUpstream best, ReplicaSet set) {
    if (connection == null || connection == best) {
      connection = best;
      return best != null;
    }
    // Switching to another replica needs the master's position, so keep the current replica while
    // the master is unresponsive.
    return !set.isMasterResponsive()
        && !connection.isClosed()
        && connection.protocol() == session.client().protocol();
  }

  /**
   * Whether the next read should wait for the replies to earlier commands, so that a pipeline that
   * never drains returns to the replicas. The interval doubles while that does not help.
   */
  boolean shouldDrainPipeline() {
    return position == null
        && readsBehindMaster >= MAX_READS_BEHIND_MASTER
        && Integer.bitCount(readsBehindMaster) == 1;
  }

  /** Records that a command is sent to the master. */
  void onMasterCommand(boolean isRead) {
    readsBehindMaster = isRead ? readsBehindMaster : 0;
    forgetPosition();
  }

  void forgetPosition() {
    position = null;
    version++;
  }

  /** Asks the master for its replication position after the client's commands so far. */
  void requestPosition() {
    long requested = version;
    SessionReads.Client client = session.client();
    MasterPosition.request(
        pool,
        client.sharedUpstream(shard),
        client,
        client.db(),
        reported -> {
          if (requested == version) {
            position = reported;
            connection = null;
          }
        });
  }

  /** Sends a read to the replica that {@link SessionReads#select} has chosen. */
  public void add(PendingCommand pending, byte[] bytes, int offset, int length) {
    Read read = new Read(pending, Arrays.copyOfRange(bytes, offset, offset + length));
    reads.addLast(read);
    session.onReadsInFlightChanged(1);
    if (!isRefused) {
      send(read);
    }
  }

  private void send(Read read) {
    repliesOutstanding++;
    connection.send(this, read.request(), read.pending().request().db(), requiredOffset);
  }

  @Override
  public void onPart(int part, byte[] bytes, int from, int to) {
    repliesOutstanding--;
    ShardError error = ShardError.of(bytes, from, to);
    if (error.isUnavailable()) {
      connection.close();
      fallBack();
      return;
    }
    isRefused |= error == ShardError.BEHIND;
    if (!isRefused) {
      takeServed().answer(bytes, from, to);
    } else if (repliesOutstanding == 0) {
      waitOrFallBack();
    }
  }

  /** Whether the next reply goes to the client unchanged, so {@link #forward} may take it. */
  boolean canForward() {
    return !isRefused && !reads.getFirst().pending().hasCollector();
  }

  /** Passes a large value to the client without copying it. */
  void forward(PagedBytes reply) {
    repliesOutstanding--;
    takeServed().answer(reply);
  }

  private PendingCommand takeServed() {
    isWaiting = false;
    session.onReadsInFlightChanged(-1);
    pool.stats().served().increment();
    Read served = reads.removeFirst();
    served.pending().timing().describeReplicaRead(served.request(), shard.name());
    return served.pending();
  }

  private void waitOrFallBack() {
    long nowMs = pool.context().nowMs();
    if (requiredOffset == StalenessBound.UNKNOWN) {
      fallBack();
    } else if (!isWaiting) {
      // Retry at once: the replica has usually caught up during the round trip.
      isWaiting = true;
      waitingSinceMs = nowMs;
      retry();
    } else if (nowMs - waitingSinceMs < MAX_WAIT_MS) {
      connection.retryLater(this);
    } else {
      connection.onWaitExpired(requiredOffset);
      fallBack();
    }
  }

  /** Sends the refused reads to the replica again. */
  void retry() {
    isRefused = false;
    reads.forEach(this::send);
  }

  /** Sends the unanswered reads to the master. No reply from the replica may be outstanding. */
  void fallBack() {
    if (reads.isEmpty()) {
      return;
    }
    isRefused = false;
    isWaiting = false;
    repliesOutstanding = 0;
    forgetPosition();
    session.onReadsInFlightChanged(-reads.size());
    pool.stats().fallbacks().add(reads.size());
    UpstreamConnection master = session.client().sharedUpstream(shard);
    while (!reads.isEmpty()) {
      Read read = reads.removeFirst();
      read.pending().submit(master, null, read.request(), 0, read.request().length);
    }
    session.requestPosition(this);
  }
}
