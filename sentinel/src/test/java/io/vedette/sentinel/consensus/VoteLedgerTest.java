package io.vedette.sentinel.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.control.message.MalformedMessageException;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.LedgerEvent.TopologyAccepted;
import io.vedette.sentinel.consensus.LedgerEvent.TopologyCommitted;
import io.vedette.sentinel.consensus.LedgerEvent.VoteCast;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class VoteLedgerTest {
  private static final Endpoint A = new Endpoint("a", 1);
  private static final Endpoint B = new Endpoint("b", 1);

  private static Topology topology(long epoch, long revision) {
    List<CopyLocation> copies = List.of(new CopyLocation("node-1", A, B));
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), epoch, "node-1", 7, copies);
    return new Topology(new TopologyVersion(epoch, revision), List.of(shard));
  }

  @Test
  void oneVoteInAnEpochAlsoAfterARestart() {
    VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
    assertThat(ledger.rejection(1, A, TopologyVersion.NONE)).isEmpty();
    assertThat(ledger.vote(1, A, TopologyVersion.NONE)).contains(new VoteCast(1, A));
    assertThat(ledger.rejection(1, B, TopologyVersion.NONE)).contains(VoteRejection.VOTED);
    VoteLedger restarted = new VoteLedger(LedgerState.EMPTY.apply(new VoteCast(1, A)));
    assertThat(restarted.rejection(1, B, TopologyVersion.NONE)).contains(VoteRejection.VOTED);
    assertThat(restarted.rejection(1, A, TopologyVersion.NONE)).isEmpty();
    assertThat(restarted.vote(1, A, TopologyVersion.NONE)).as("nothing more to persist").isEmpty();
    assertThat(restarted.rejection(2, B, TopologyVersion.NONE)).isEmpty();
  }

  @Test
  void noVoteForACandidateThatMissedATopology() {
    VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
    ledger.accept(topology(3, 2));
    assertThat(ledger.rejection(4, A, new TopologyVersion(3, 1)))
        .contains(VoteRejection.OLD_TOPOLOGY);
    assertThat(ledger.rejection(4, A, new TopologyVersion(3, 2))).isEmpty();
  }

  @Test
  void acceptingATopologyRejectsEarlierEpochs() {
    VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
    ledger.accept(topology(3, 1));
    assertThat(ledger.rejection(3, A, new TopologyVersion(3, 1))).contains(VoteRejection.OLD_EPOCH);
    assertThat(ledger.rejection(new TopologyVersion(2, 9))).contains(VoteRejection.OLD_EPOCH);
    assertThat(ledger.rejection(new TopologyVersion(3, 2))).isEmpty();
    ledger.vote(5, A, new TopologyVersion(3, 1));
    assertThat(ledger.rejection(new TopologyVersion(4, 1))).contains(VoteRejection.OLD_EPOCH);
    assertThat(ledger.rejection(new TopologyVersion(5, 1))).isEmpty();
  }

  @Test
  void castingARejectedVoteOrAcceptanceThrows() {
    VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
    ledger.vote(3, A, TopologyVersion.NONE);
    assertThatThrownBy(() -> ledger.vote(3, B, TopologyVersion.NONE))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(VoteRejection.VOTED.toString());
    assertThatThrownBy(() -> ledger.accept(topology(2, 1)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(VoteRejection.OLD_EPOCH.toString());
  }

  @Test
  void votesAndAcceptancesAreDurableOnlyOncePersisted() {
    VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
    List<LedgerEvent> vote = ledger.vote(1, A, TopologyVersion.NONE).stream().toList();
    List<LedgerEvent> acceptance = ledger.accept(topology(1, 1)).stream().toList();
    assertThat(ledger.isVoteDurable(1)).isFalse();
    ledger.onPersisted(vote);
    assertThat(ledger.isVoteDurable(1)).isTrue();
    assertThat(ledger.isAcceptanceDurable(new TopologyVersion(1, 1))).isFalse();
    ledger.onPersisted(acceptance);
    assertThat(ledger.isAcceptanceDurable(new TopologyVersion(1, 1))).isTrue();
  }

  @Test
  void theObservedEpochNeverDecreases() {
    VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
    assertThat(ledger.observe(9)).isTrue();
    assertThat(ledger.observe(4)).isFalse();
    assertThat(ledger.epoch()).isEqualTo(9);
  }

  @Test
  void aCommittedTopologyIsAlsoAccepted() {
    VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
    assertThat(ledger.commit(topology(2, 1))).isPresent();
    assertThat(ledger.accepted()).isEqualTo(topology(2, 1));
    assertThat(ledger.commit(topology(1, 5))).isEmpty();
    ledger.accept(topology(4, 1));
    ledger.commit(topology(3, 1));
    assertThat(ledger.accepted().version()).isEqualTo(new TopologyVersion(4, 1));
    assertThat(ledger.committed().version()).isEqualTo(new TopologyVersion(3, 1));
  }

  @Test
  void zonesSurviveARestart() {
    Topology plain = topology(7, 1);
    Shard shard = plain.shards().getFirst();
    Topology zoned =
        plain.with(shard.withCopy(shard.masterCopy().withZone("a"))).at(new TopologyVersion(7, 2));
    LedgerEvent accepted = new TopologyAccepted(zoned);
    assertThat(LedgerCodec.decodeEvent(LedgerCodec.encode(accepted))).isEqualTo(accepted);
    LedgerState state = LedgerState.EMPTY.apply(new TopologyCommitted(plain)).apply(accepted);
    assertThat(LedgerCodec.decodeState(LedgerCodec.encode(state))).isEqualTo(state);
  }

  @Test
  void theSiteSurvivesARestart() {
    Topology plain = topology(7, 1);
    Topology draining =
        plain
            .withSite(new SiteState(SiteRole.DRAINING, 3, 1_000, -5))
            .at(new TopologyVersion(7, 2));
    LedgerEvent accepted = new TopologyAccepted(draining);
    assertThat(LedgerCodec.decodeEvent(LedgerCodec.encode(accepted))).isEqualTo(accepted);
    LedgerState state = LedgerState.EMPTY.apply(new TopologyCommitted(plain)).apply(accepted);
    assertThat(LedgerCodec.decodeState(LedgerCodec.encode(state))).isEqualTo(state);
  }

  @Test
  void eventsAndStatesRoundTripAndTruncatedOnesAreRejected() {
    List<LedgerEvent> events =
        List.of(
            new VoteCast(7, A),
            new TopologyAccepted(topology(7, 1)),
            new TopologyCommitted(topology(7, 1)));
    LedgerState state = LedgerState.EMPTY;
    for (LedgerEvent event : events) {
      byte[] bytes = LedgerCodec.encode(event);
      assertThat(LedgerCodec.decodeEvent(bytes)).isEqualTo(event);
      assertThatThrownBy(() -> LedgerCodec.decodeEvent(Arrays.copyOf(bytes, bytes.length - 1)))
          .isInstanceOf(MalformedMessageException.class);
      state = state.apply(event).apply(event);
    }
    assertThat(LedgerCodec.decodeState(LedgerCodec.encode(state))).isEqualTo(state);
    assertThat(LedgerCodec.decodeState(LedgerCodec.encode(LedgerState.EMPTY)))
        .isEqualTo(LedgerState.EMPTY);
    byte[] foreign = LedgerCodec.encode(state);
    foreign[0] = 9;
    assertThatThrownBy(() -> LedgerCodec.decodeState(foreign)).hasMessageContaining("level 9");
  }
}
