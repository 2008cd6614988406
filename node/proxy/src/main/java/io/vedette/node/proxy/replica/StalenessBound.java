package io.vedette.node.proxy.replica;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.queue.InternalRequester;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;

/**
 * Turns a limit on staleness into an offset, for one shard in one epoch. While clients read, it
 * samples the master's offset. A replica that has reached a sample has every write that was
 * acknowledged before the sample was requested, so only the proxy's own clock is needed.
 */
final class StalenessBound {
  /** The result of {@link #minOffset} if no replica can be shown to meet the limit. */
  static final long UNKNOWN = Long.MAX_VALUE;

  static final long MAX_SAMPLE_PERIOD_MS = 500;
  private static final int SAMPLES_PER_LIMIT = 3;

  /** The staleness limit when none is configured. It applies only while the master responds. */
  private static final long DEFAULT_LIMIT_MS = SAMPLES_PER_LIMIT * MAX_SAMPLE_PERIOD_MS;

  private static final long MASTER_TIMEOUT_MS = 200;

  private record Sample(long offset, long requestedAtMs) {}

  private final ReplicaPool pool;
  private final ShardState shard;
  private final long epoch;
  private final InternalRequester requester;
  private Sample previous;
  private Sample latest;
  private long requestedAtMs;
  private long nextRequestMs = Long.MIN_VALUE;
  private boolean isSampling;
  private boolean hasLastSampleSucceeded;

  StalenessBound(ReplicaPool pool, ShardState shard, long epoch) {
    this.pool = pool;
    this.requester = new InternalRequester(pool.context(), 2, new UnconfirmedWrites());
    this.shard = shard;
    this.epoch = epoch;
  }

  /**
   * Returns the offset that a replica must have reached, and starts a sample if one is due. Even
   * without a limit, the offset excludes a replica that has fallen behind a working master.
   *
   * @param maxStalenessMs 0 for no limit
   */
  long minOffset(long maxStalenessMs) {
    long nowMs = pool.context().nowMs();
    if (!isSampling && nowMs >= nextRequestMs) {
      long periodMs = maxStalenessMs == 0 ? Long.MAX_VALUE : maxStalenessMs / SAMPLES_PER_LIMIT;
      nextRequestMs = nowMs + Math.min(periodMs, MAX_SAMPLE_PERIOD_MS);
      requestedAtMs = nowMs;
      isSampling = true;
      MasterPosition.request(pool, shard.upstream(2), requester, 0, this::onSample);
    }
    if (maxStalenessMs == 0) {
      if (latest == null || !isMasterResponsive() || shard.awaitsMaster()) {
        return 0;
      }
      return offsetWithin(DEFAULT_LIMIT_MS, nowMs);
    }
    return offsetWithin(maxStalenessMs, nowMs);
  }

  private long offsetWithin(long maxStalenessMs, long nowMs) {
    // Prefer the older sample: replicas have most likely reached its offset, so reads need not
    // wait.
    Sample sample =
        previous != null && nowMs - previous.requestedAtMs() < maxStalenessMs ? previous : latest;
    return sample != null && nowMs - sample.requestedAtMs() < maxStalenessMs
        ? sample.offset()
        : UNKNOWN;
  }

  private void onSample(MasterPosition position) {
    isSampling = false;
    hasLastSampleSucceeded = position != null && position.epoch() == epoch;
    if (hasLastSampleSucceeded) {
      previous = latest;
      latest = new Sample(position.offset(), requestedAtMs);
    }
  }

  boolean isMasterResponsive() {
    return hasLastSampleSucceeded
        && !(isSampling && pool.context().nowMs() - requestedAtMs > MASTER_TIMEOUT_MS);
  }
}
