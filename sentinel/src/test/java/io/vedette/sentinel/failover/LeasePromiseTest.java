package io.vedette.sentinel.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.CopyRole;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.control.message.RequestVote;
import io.vedette.control.message.Vote;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.SentinelCore;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.election.Election;
import io.vedette.sentinel.history.PendingChanges;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.LeaseGrants;
import io.vedette.sentinel.monitor.LivenessEnd;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a sentinel does not help to replace a master that may still hold its lease. */
class LeasePromiseTest {
  private static final SentinelConfig CONFIG = TopologyAcceptorTest.CONFIG;
  private static final Endpoint PEER = CONFIG.sentinels().getLast();
  private static final Shard SOURCE = shard(0);

  private final VoteLedger ledger = new VoteLedger(LedgerState.EMPTY);
  private final LeaseGrants grants = new LeaseGrants(0, CONFIG.downAfterMs());
  private final HealthMonitor monitor = new HealthMonitor(CONFIG, ledger, grants, 0);
  private final Outbox out = new Outbox();

  private static Shard shard(int index) {
    List<CopyLocation> copies =
        Stream.of("a", "b")
            .map(it -> new CopyLocation(it, new Endpoint(it, 10 + index), new Endpoint(it, 1)))
            .toList();
    return new Shard("shard-" + index, SlotSet.even(index, 2), 1, "a", 1, copies);
  }

  private void commit(Shard source) {
    ledger.accept(new Topology(new TopologyVersion(source.epoch(), 1), List.of(source, shard(1))));
    ledger.commit(ledger.accepted());
    monitor.follow(ledger.committed(), 0, out);
  }

  private <T> List<T> sent(Class<T> type) {
    return out.drain().stream()
        .map(effect -> effect instanceof Effect.Send send ? send.message() : effect)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  @Test
  void anEmptySentinelVotesForAFailoverOnlyWhenItsLostGrantsHaveExpired() {
    Election election = new Election(CONFIG, ledger, monitor, new SplittableRandom(1));
    RequestVote request = new RequestVote(PEER, 2, new TopologyVersion(1, 1), List.of("shard-0"));

    election.onRequestVote(request, Optional.empty(), CONFIG.downAfterMs() - 1, out);
    election.onRequestVote(request, Optional.empty(), CONFIG.downAfterMs(), out);

    assertThat(sent(Vote.class)).extracting(Vote::granted).containsExactly(false, true);
  }

  @Test
  void aSentinelThatRestartsWithAShorterTimeoutHonorsItsLongerGrants() {
    SentinelGroup group =
        SentinelGroup.NONE.withServingLevel().withSetting("down-after-milliseconds", 3_000);
    ledger.accept(
        new Topology(new TopologyVersion(1, 1), List.of(SOURCE, shard(1))).withSentinels(group));
    ledger.commit(ledger.accepted());
    SentinelCore core = new SentinelCore(CONFIG, new SplittableRandom(1), ledger.state(), 0);
    for (long nowMs = 0; nowMs < 2_000; nowMs += 100) {
      core.tick(nowMs);
    }
    RequestVote request = new RequestVote(PEER, 2, new TopologyVersion(1, 1), List.of("shard-0"));

    core.onMessage(request, 2_000).forEach(out::add);

    assertThat(sent(Vote.class)).extracting(Vote::granted).containsExactly(false);
  }

  @Test
  void aRefusalFromBeforeAnAppointmentDoesNotProveTheNewMasterDead() {
    Endpoint port = SOURCE.masterCopy().endpoint();
    commit(SOURCE);
    monitor.onLivenessConnectionOpened(port);
    monitor.onLivenessConnectionClosed(port, LivenessEnd.FIN, 0, 0, out);
    monitor.onLivenessConnectionRefused(port, 0);
    assertThat(monitor.isMasterDead(SOURCE)).isTrue();

    Shard restarted = SOURCE.withMaster("a", 2, 2);
    commit(restarted);
    assertThat(monitor.isMasterDead(restarted)).isFalse();
    monitor.onLivenessConnectionRefused(port, 0);
    assertThat(monitor.isMasterDead(restarted)).as("an attempt that was in flight").isFalse();

    monitor.onLivenessConnectionRefused(port, 0);
    assertThat(monitor.isMasterDead(restarted)).as("the FIN of the earlier process").isFalse();

    monitor.onLivenessConnectionOpened(port);
    monitor.onLivenessConnectionClosed(port, LivenessEnd.FIN, 0, 0, out);
    monitor.onLivenessConnectionRefused(port, 0);
    assertThat(monitor.isMasterDead(restarted)).isTrue();
  }

  @Test
  void theAnswerToASlotHandoverDoesNotLetTheLeaderFenceReplicas() {
    commit(SOURCE);
    Leader leader =
        new Leader(
            CONFIG,
            ledger,
            monitor,
            new TopologyAcceptor(CONFIG, ledger, monitor, grants),
            new Reconciler(CONFIG, ledger, monitor, 0),
            new PendingChanges(ledger),
            2,
            List.of(),
            0);

    leader.advance(slotHandover(List.of()), 0, out);
    leader.advance(slotHandover(List.of(SOURCE)), 1, out);
    leader.onFenceAck(
        new FenceAck(PEER, "shard-0", "a", 1, 2, 2, CopyRole.MASTER, ReplicationProgress.EMPTY, 1),
        2,
        out);

    assertThat(sent(Fence.class)).isNotEmpty().allMatch(Fence::handover);
  }

  private static LeaderPlan slotHandover(List<Shard> isolated) {
    SlotMove move =
        new SlotMove(
            new TopologyVersion(1, 1),
            SOURCE.slots(),
            "shard-0",
            "shard-1",
            SlotMove.Phase.COPYING);
    return new LeaderPlan(
        List.of(),
        List.of(),
        isolated,
        List.of(),
        false,
        false,
        false,
        List.of(move),
        List.of(),
        Optional.empty(),
        false);
  }
}
