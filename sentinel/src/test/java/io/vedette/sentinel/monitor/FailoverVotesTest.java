package io.vedette.sentinel.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.consensus.VoteLedger;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailoverVotesTest {
  private static final String SHARD = "shard-0";

  private final VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
  private final FailoverVotes votes = new FailoverVotes(ledger);

  private List<LedgerEvent> vote(long epoch) {
    votes.record(List.of(SHARD), epoch);
    return ledger.vote(epoch, new Endpoint("h", 1), TopologyVersion.NONE).stream().toList();
  }

  private void commit(long epoch) {
    ledger.commit(new Topology(new TopologyVersion(epoch, 1), List.of()));
  }

  @Test
  void aCommitOfAnEarlierEpochDoesNotSettleAVote() {
    vote(5);
    commit(4);
    assertThat(votes.isUnsettled(SHARD)).isTrue();
    assertThat(votes.isUnsettled("shard-1")).isFalse();
    commit(5);
    assertThat(votes.isUnsettled(SHARD)).isFalse();
  }

  @Test
  void aWithdrawalKeepsEarlierVotes() {
    ledger.onPersisted(vote(5));
    vote(6);
    vote(7);
    votes.withdrawUnsent();
    assertThat(votes.isUnsettled(SHARD)).isTrue();
    commit(5);
    assertThat(votes.isUnsettled(SHARD)).isFalse();
  }
}
