package io.vedette.sentinel.monitor;

import io.vedette.sentinel.consensus.VoteLedger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Tracks the shards whose masters this sentinel has voted to replace. Such a master gets no lease
 * grant until a commit in the vote's epoch or a later one settles the vote.
 *
 * <p>Fences alone cannot stop the old master, because a replica forgets its fence when it restarts.
 * No timeout is safe either, because a later leader can complete an accepted failover at any time.
 */
public final class FailoverVotes {
  private final VoteLedger ledger;
  private final Map<String, NavigableSet<Long>> epochsByShard = new HashMap<>();

  /** The journal does not record a vote's shards, so a recovered vote applies to all of them. */
  private long recoveredEpoch;

  FailoverVotes(VoteLedger ledger) {
    this.ledger = ledger;
    onVoteRecovered();
  }

  /** Records that an earlier process may have cast the ledger's last vote. */
  public void onVoteRecovered() {
    recoveredEpoch = ledger.state().votedEpoch();
  }

  /** Records a vote for a peer, or this sentinel's own vote in an election that it has won. */
  public void record(List<String> shards, long epoch) {
    for (String shard : shards) {
      NavigableSet<Long> epochs = epochsByShard.computeIfAbsent(shard, _ -> new TreeSet<>());
      // A durable vote is not withdrawn any more, so it covers all earlier ones.
      epochs.descendingSet().stream()
          .filter(ledger::isVoteDurable)
          .findFirst()
          .ifPresent(newest -> epochs.headSet(newest).clear());
      epochs.add(epoch);
    }
  }

  /** Withdraws the votes that are not on disk. Their replies must have been discarded. */
  public void withdrawUnsent() {
    epochsByShard.values().forEach(epochs -> epochs.removeIf(it -> !ledger.isVoteDurable(it)));
  }

  boolean isUnsettled(String shard) {
    return isUnsettledAt(shard, ledger.committed().version().epoch());
  }

  /** Returns whether the commits after {@code epoch} have ended a suspension of the shard. */
  boolean isSettledSince(String shard, long epoch) {
    return isUnsettledAt(shard, epoch) && !isUnsettled(shard);
  }

  private boolean isUnsettledAt(String shard, long committedEpoch) {
    NavigableSet<Long> epochs = epochsByShard.get(shard);
    return recoveredEpoch > committedEpoch
        || epochs != null && epochs.higher(committedEpoch) != null;
  }
}
