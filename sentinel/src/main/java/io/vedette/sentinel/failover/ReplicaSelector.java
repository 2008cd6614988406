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
 * copies, none is selected until it has caught up; see {@link MasterSelection#catchUp}.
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
    return bestEligible(acks)
        .filter(best -> !newest(acks).orElseThrow().progress().isAheadOf(best.progress()));
  }

  static Optional<FenceAck> bestEligible(Collection<FenceAck> acks) {
    return acks.stream().filter(ack -> ack.priority() != 0).max(BEST);
  }

  static Optional<FenceAck> newest(Collection<FenceAck> acks) {
    return acks.stream().max(BEST);
  }
}
