package io.vedette.sentinel.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.control.message.Propose;
import io.vedette.control.message.ProposedChanges;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.consensus.VoteLedger;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PendingChangesTest {
  private static final Endpoint LEADER = new Endpoint("s1", 1);
  private static final ChangeCauses CRASH = _ -> Explanation.of("crash");

  private final VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
  private final PendingChanges changes = new PendingChanges(ledger);
  private final Topology base = topology("n1", 1);
  private final Topology failedOver = topology("n2", 2);

  @BeforeEach
  void acceptAFailover() {
    ledger.commit(base);
    receive(failedOver, TopologyDiff.between(base, failedOver, CRASH));
  }

  @Test
  void aFollowerKeepsTheCauseThatARestartedLeaderHasLost() {
    Topology adopted = failedOver.at(new TopologyVersion(3, 1));
    receive(adopted, new PendingChanges(ledger).propose(adopted, ChangeCauses.UNKNOWN, 0));
    assertCommitsTheFailover(adopted);
  }

  @Test
  void aProposalThatIsAdoptedWithAmendmentsKeepsItsVersionAndCause() {
    Topology recovered = topology("n2", 3);
    changes.propose(recovered, ChangeCauses.UNKNOWN, 0);
    assertCommitsTheFailover(recovered);
  }

  @Test
  void aCommitIncludesTheEarlierRevisionsOfItsEpoch() {
    assertCommitsTheFailover(failedOver.at(new TopologyVersion(2, 2)));
  }

  private void assertCommitsTheFailover(Topology committed) {
    assertThat(changes.commit(committed, 0))
        .extracting(it -> it.version() + " " + it.description() + " " + it.explanation().cause())
        .containsExactly("2.1 n1 -> n2 crash");
  }

  private void receive(Topology next, ProposedChanges described) {
    changes.onPropose(new Propose(LEADER, next, List.of(), described), 0);
    ledger.accept(next);
  }

  private static Topology topology(String master, long epoch) {
    List<CopyLocation> copies =
        Stream.of("n1", "n2", "n3")
            .map(it -> new CopyLocation(it, new Endpoint(it, 1), new Endpoint(it, 2)))
            .toList();
    return new Topology(
        new TopologyVersion(epoch, 1),
        List.of(new Shard("shard-0", SlotSet.even(0, 1), epoch, master, 5, copies)));
  }
}
