package io.vedette.sentinel.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.CopyRole;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.protocol.topology.Voters;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.LeaseGrants;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailoverStateMachineTest {
  private static final long EPOCH = 2;
  private static final Endpoint ANY = new Endpoint("h", 1);
  private static final Shard SHARD =
      new Shard(
              "shard-0",
              SlotSet.even(0, 1),
              1,
              "master",
              1,
              List.of(copy("master"), copy("voter"), copy("excluded")))
          .withVoters(new Voters(Map.of("master", 1L, "voter", 1L), Set.of(), Set.of("excluded")));

  private static CopyLocation copy(String node) {
    return new CopyLocation(node, new Endpoint(node, 1), new Endpoint(node, 2));
  }

  private static FenceAck ack(String node, ReplicationProgress progress, int priority) {
    return new FenceAck(
        ANY, SHARD.name(), node, 1, EPOCH, EPOCH, CopyRole.REPLICA, progress, priority);
  }

  @Test
  void anExcludedCopyCatchesUpAlthoughTheVoterWithPriorityZeroAnswersFirst() {
    SentinelConfig config = TopologyAcceptorTest.CONFIG;
    Outbox out = new Outbox();
    HealthMonitor monitor =
        new HealthMonitor(config, new VoteLedger(LedgerState.EMPTY), new LeaseGrants(0, 1_000), 0);
    monitor.follow(new Topology(new TopologyVersion(1, 1), List.of(SHARD)), 0, out);
    FailoverStateMachine machine =
        new FailoverStateMachine(
            config,
            monitor,
            SHARD,
            EPOCH,
            FailoverStateMachine.Reason.FAILOVER,
            Optional.empty(),
            0,
            out);

    machine.onFenceAck(
        ack("voter", new ReplicationProgress("1".repeat(40), 1, 100, 100, true), 0), 1, out);
    machine.onFenceAck(ack("excluded", ReplicationProgress.EMPTY, 100), 500, out);
    machine.tick(520, out);

    Fence catchUp =
        new Fence(
            config.control(),
            SHARD.name(),
            EPOCH,
            false,
            false,
            Optional.of(new Fence.Source("voter", 1)),
            true);
    assertThat(out.drain())
        .contains(new Effect.Send(Role.NODE, copy("excluded").control(), catchUp));
  }
}
