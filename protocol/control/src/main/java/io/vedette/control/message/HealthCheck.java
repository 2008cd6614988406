package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;

/**
 * A sentinel's check of one shard copy. It requests a {@link HealthReport} and renews this
 * sentinel's grant of the master's lease.
 *
 * @param seq a sequence number per sentinel and copy, incremented for each check and echoed in the
 *     report
 * @param epoch the epoch of the shard's master as accepted by the sender; the grant is valid only
 *     for a master appointed in exactly this epoch
 * @param leaseEchoMs the {@link HealthReport#clockMs} of the last report received, or -1 for no
 *     grant
 * @param leaseMs the grant lasts until leaseEchoMs + leaseMs on the copy's own clock
 * @param down the copies in the whole database that the sender considers down, for reporting to
 *     clients
 */
public record HealthCheck(
    Endpoint from,
    String shard,
    long seq,
    long epoch,
    long leaseEchoMs,
    int leaseMs,
    List<DownVote> down)
    implements ToMember {
  /**
   * The number of checks between reports of memory use and load: ten seconds at the default
   * interval.
   */
  private static final int CHECKS_PER_WEIGHT = 50;

  public HealthCheck {
    down = List.copyOf(down);
  }

  /** Creates a health check that reports no copy as down. */
  public HealthCheck(
      Endpoint from, String shard, long seq, long epoch, long leaseEchoMs, int leaseMs) {
    this(from, shard, seq, epoch, leaseEchoMs, leaseMs, List.of());
  }

  /** Returns whether the answer to the check with this number includes the {@link CopyWeight}. */
  public static boolean requestsWeight(long seq) {
    return seq % CHECKS_PER_WEIGHT == 1;
  }

  public HealthCheck with(List<DownVote> nowDown) {
    return new HealthCheck(from, shard, seq, epoch, leaseEchoMs, leaseMs, nowDown);
  }
}
