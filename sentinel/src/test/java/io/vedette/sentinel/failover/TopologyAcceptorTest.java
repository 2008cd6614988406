package io.vedette.sentinel.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Accepted;
import io.vedette.control.message.ExternalAddress;
import io.vedette.control.message.Propose;
import io.vedette.control.message.Role;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.consensus.VoteRejection;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.LeaseGrants;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TopologyAcceptorTest {
  private static final int DOWN_AFTER_MS = 1_000;
  private static final Endpoint OWN = new Endpoint("h", 1);
  private static final Endpoint LEADER = new Endpoint("h", 2);
  static final SentinelConfig CONFIG =
      new SentinelConfig(
          "s",
          "db",
          "id",
          1,
          1,
          OWN,
          OWN,
          ExternalAddress.NONE,
          List.of(OWN, LEADER),
          1,
          2,
          1,
          1,
          DOWN_AFTER_MS,
          9_000,
          0,
          0,
          0,
          0,
          0,
          "",
          false,
          KeyPlacement.DEFAULT);

  /** The shard as committed in epoch 6. */
  private static final Shard BEFORE =
      new Shard("shard-0", SlotSet.even(0, 1), 6, "a", 1, List.of(copy("a", 11), copy("b", 12)));

  /** The unfinished change of epoch 7, which the leader of epoch 8 proposes again. */
  private static final Shard AFTER = BEFORE.withMaster("b", 2, 7);

  private static final Propose PROPOSAL =
      new Propose(LEADER, new Topology(new TopologyVersion(8, 1), List.of(AFTER)), List.of());

  private final VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
  private final LeaseGrants promises = new LeaseGrants(0, DOWN_AFTER_MS);
  private final TopologyAcceptor acceptor =
      new TopologyAcceptor(
          CONFIG, ledger, new HealthMonitor(CONFIG, ledger, promises, 0), promises);
  private final Outbox out = new Outbox();

  TopologyAcceptorTest() {
    ledger.accept(new Topology(new TopologyVersion(6, 1), List.of(BEFORE)));
    ledger.commit(ledger.accepted());
  }

  private static CopyLocation copy(String node, int port) {
    return new CopyLocation(node, new Endpoint("h", port), new Endpoint("h", 100 + port));
  }

  private boolean accepts(Optional<VoteRejection> unfit, long nowMs) {
    boolean accepted = acceptor.onPropose(PROPOSAL, unfit, nowMs, out);
    assertThat(out.drain())
        .contains(
            new Effect.Send(
                Role.SENTINEL, LEADER, new Accepted(OWN, new TopologyVersion(8, 1), accepted, 8)));
    return accepted;
  }

  @Test
  void aGrantThatBlocksAProposalIsNotRenewed() {
    promises.recordGrant(BEFORE, 10_500, 10_000);
    assertThat(accepts(Optional.empty(), 10_000)).isFalse();
    assertThat(promises.mayGrant(BEFORE, 10_499)).isFalse();
    assertThat(accepts(Optional.empty(), 10_500)).isTrue();
  }

  @Test
  void grantsResumeAfterAProposalIsAbandoned() {
    promises.recordGrant(BEFORE, 10_500, 10_000);
    assertThat(accepts(Optional.empty(), 10_000)).isFalse();
    assertThat(promises.mayGrant(BEFORE, 11_999)).isFalse();
    assertThat(promises.mayGrant(BEFORE, 12_000)).isTrue();
    assertThat(promises.mayGrant(BEFORE.withMaster("a", 1, 9), 10_001)).isTrue();
  }

  @Test
  void theNextMasterGetsGrantsAtOnce() {
    promises.recordGrant(BEFORE, 10_500, 10_000);
    assertThat(accepts(Optional.empty(), 10_499)).isFalse();
    assertThat(promises.mayGrant(AFTER, 10_501)).isTrue();
  }

  @Test
  void aRejectedProposalDoesNotSuspendLeaseGrants() {
    promises.recordGrant(BEFORE, 10_500, 10_000);
    assertThat(accepts(Optional.of(VoteRejection.TILTED), 10_000)).isFalse();
    assertThat(promises.mayGrant(BEFORE, 10_001)).isTrue();
    ledger.vote(9, OWN, new TopologyVersion(6, 1));
    assertThat(acceptor.onPropose(PROPOSAL, Optional.empty(), 10_000, out)).isFalse();
    assertThat(promises.mayGrant(BEFORE, 10_001)).isTrue();
  }
}
