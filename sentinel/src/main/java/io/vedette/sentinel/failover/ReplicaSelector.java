package io.vedette.sentinel.failover;

import io.vedette.control.message.FenceAck;
import io.vedette.control.message.ReplicationProgress;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * Selects the shard copy to promote: the one with the latest data epoch, then the highest offset,
 * whether its data stayed in memory or was loaded from files. {@code replica-priority} and then the
 * name only break ties.
 *
 * <p>A copy with priority 0 is never selected, but its data counts. If it is ahead of all other
 * copies, none is selected, because that would lose writes.
 */
public final class ReplicaSelector {
  private static final Comparator<ReplicationProgress> MAX_DATA =
      Comparator.comparingLong(ReplicationProgress::dataEpoch)
          .thenComparingLong(ReplicationProgress::appliedOffset)
          .thenComparing(ReplicationProgress::intact)
          .thenComparingLong(ReplicationProgress::fsyncedOffset);

  private static final Comparator<FenceAck> BEST =
      Comparator.comparing(FenceAck::progress, MAX_DATA)
          .thenComparing(FenceAck::priority, Comparator.reverseOrder())
          .thenComparing(FenceAck::node, Comparator.reverseOrder());

  private ReplicaSelector() {}

  public static Optional<FenceAck> select(Collection<FenceAck> acks) {
    Optional<FenceAck> best = acks.stream().filter(s -> s.priority() != 0).max(BEST);
    Optional<ReplicationProgress> maximum = acks.stream().map(FenceAck::progress).max(MAX_DATA);
    return best.filter(s -> !maximum.orElseThrow().isAheadOf(s.progress()));
  }
}
