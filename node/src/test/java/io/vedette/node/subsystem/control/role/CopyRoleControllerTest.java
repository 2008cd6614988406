package io.vedette.node.subsystem.control.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicaReport;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyRoleControllerTest {
  private static final long INCARNATION = 77;
  private static final int LEASE_MS = 1_000;
  private static final Endpoint CONTROL = new Endpoint("h1", 7000);
  private static final List<CopyLocation> COPIES = List.of(copy(1), copy(2), copy(3));

  private final List<String> told = new ArrayList<>();
  private final HeartbeatResponder responder = new HeartbeatResponder();
  private final CopyRoleController copy =
      new CopyRoleController(
          CONTROL, "shard-0", "node-1", INCARNATION, "r".repeat(40), 3, responder, new Told());
  private boolean isLinkUp = true;
  private long dataEpoch;
  private long seq;

  @Test
  void refusesCommandsUntilItHasARole() {
    assertThat(copy.role()).isEqualTo(CopyRole.NONE);
    assertThat(copy.refusal(0).reply()).startsWith("MASTERDOWN");
  }

  @Test
  void aReplicaHasItsSlotDataOnlyWhileDataAndTopologyEpochsMatch() {
    dataEpoch = 5;
    copy.onRecovered(5, List.of());
    copy.onTopology(appointing("node-2", 5), 0);
    assertThat(copy.hasDataOfOwnSlots()).as("recovered files may lack keys").isFalse();
    copy.onSynced();
    assertThat(copy.hasDataOfOwnSlots()).isTrue();
    copy.onTopology(appointing("node-2", 6), 0);
    assertThat(copy.hasDataOfOwnSlots()).as("slots may have arrived").isFalse();
    assertThat(copy.hasSynced()).isTrue();
    dataEpoch = 6;
    copy.onSynced();
    assertThat(copy.hasDataOfOwnSlots()).isTrue();
    dataEpoch = 7;
    copy.onSynced();
    assertThat(copy.hasDataOfOwnSlots()).as("slots may have left").isFalse();
  }

  @Test
  void aMasterAcknowledgesOnlyUnderTheLeaseOfAMajority() {
    assertThat(copy.onTopology(appointing("node-1", 5), 0)).isTrue();
    assertThat(told).containsExactly("master 5");
    assertThat(copy.refusal(0).reply()).startsWith("READONLY The lease");
    check(1, 5, 0, 10);
    assertThat(copy.mayAcknowledge(10)).isFalse();
    HealthReport second = check(2, 5, 0, 10);
    assertThat(second.leaseHeld()).isTrue();
    assertThat(copy.refusal(10)).isNull();
    assertThat(copy.mayAcknowledge(LEASE_MS)).isFalse();
    assertThat(copy.refusal(LEASE_MS + 50).reply()).contains("for 100 ms");
  }

  /** A write that is executed as the lease expires would end with an unknown outcome. */
  @Test
  void aMasterRefusesNewWritesShortlyBeforeItsLeaseExpires() {
    copy.onTopology(appointing("node-1", 5), 0);
    check(1, 5, 0, 10);
    check(2, 5, 0, 10);
    assertThat(copy.admissionRefusal(849)).isNull();
    assertThat(copy.admissionRefusal(850).reply()).startsWith("READONLY The lease");
    assertThat(copy.refusal(949)).isNull();
    assertThat(copy.mayAcknowledge(949)).isTrue();
    check(1, 5, 800, 900);
    check(2, 5, 800, 900);
    assertThat(copy.admissionRefusal(900)).isNull();
  }

  @Test
  void looksUpItsMasterInATopologyWithoutApplyingIt() {
    assertThat(copy.masterIn(appointing("node-2", 5))).contains(copy(2).endpoint());
    assertThat(copy.masterIn(appointing("node-1", 5))).isEmpty();
    assertThat(told).isEmpty();
  }

  @Test
  void aReplicasMasterIsCurrentWhileAMajorityKnowsNoNewerEpoch() {
    copy.onTopology(appointing("node-2", 5), 0);
    heartbeat(1, 5);
    assertThat(copy.followsCurrentMaster()).as("one sentinel of three").isFalse();
    heartbeat(2, 5);
    assertThat(copy.followsCurrentMaster()).isTrue();
    heartbeat(2, 6);
    heartbeat(3, 6);
    assertThat(copy.followsCurrentMaster()).as("the master is replaced").isFalse();
    copy.onTopology(appointing("node-3", 6), 0);
    assertThat(copy.followsCurrentMaster()).isTrue();
    isLinkUp = false;
    assertThat(copy.followsCurrentMaster()).as("the data may be the old master's").isFalse();
  }

  private void heartbeat(int from, long epoch) {
    responder.onHeartbeat(
        new HealthCheck(sentinel(from), "shard-0", ++seq, epoch, -1, LEASE_MS), 0);
  }

  @Test
  void grantsForAnotherEpochDoNotCount() {
    copy.onTopology(appointing("node-1", 5), 0);
    check(1, 4, 0, 10);
    check(2, 4, 0, 10);
    assertThat(copy.mayAcknowledge(10)).isFalse();
  }

  @Test
  void writesOfANewMasterWaitForItsFirstLeaseButNotForEver() {
    copy.onTopology(appointing("node-1", 5), 0);
    assertThat(copy.awaitsFirstLease(10)).isTrue();
    check(1, 5, 0, 20);
    check(2, 5, 0, 20);
    assertThat(copy.awaitsFirstLease(20)).isFalse();
    assertThat(copy.awaitsFirstLease(LEASE_MS + 1)).as("a lost lease is refused at once").isFalse();
    assertThat(copy.awaitsFirstLease(new Unread())).isFalse();

    copy.onTopology(appointing("node-1", 6), 5_000);
    assertThat(copy.awaitsFirstLease(5_000)).isTrue();
    assertThat(copy.awaitsFirstLease(5_000 + CopyRoleController.FIRST_LEASE_MS)).isFalse();
  }

  @Test
  void ignoresTheAppointmentOfAnEarlierIncarnation() {
    Topology topology = topology("node-1", INCARNATION - 1, 5);
    copy.onTopology(topology, 0);
    assertThat(copy.role()).isEqualTo(CopyRole.NONE);
    assertThat(copy.refusal(0).reply()).startsWith("MASTERDOWN");
    check(1, 5, 0, 1);
    check(2, 5, 0, 1);
    assertThat(copy.mayAcknowledge(1)).isFalse();
  }

  @Test
  void aReplicaFollowsAndIsIntactOnceSynced() {
    copy.onTopology(appointing("node-2", 5), 0);
    assertThat(told).containsExactly("follow h2:6002 5");
    assertThat(copy.refusal(0).reply()).startsWith("READONLY You can't write");
    assertThat(check(1, 5, -1, 1).progress().intact()).isFalse();
    dataEpoch = 5;
    copy.onSynced();
    HealthReport report = check(1, 5, -1, 2);
    assertThat(report.progress().intact()).isTrue();
    assertThat(report.progress().dataEpoch()).isEqualTo(5);
  }

  @Test
  void aFenceDisconnectsAReplicaAndRejectsOlderTopologies() {
    copy.onTopology(appointing("node-2", 5), 0);
    FenceAck sealed = copy.onFence(fence(7, false));
    assertThat(sealed.epoch()).isEqualTo(7);
    assertThat(told).containsExactly("follow h2:6002 5", "cut");
    copy.onTopology(appointing("node-3", 6), 0);
    assertThat(told).as("epoch 6 is fenced").hasSize(2);
    copy.onTopology(appointing("node-3", 7), 0);
    assertThat(told).endsWith("follow h3:6003 7");
  }

  @Test
  void aHandoverKeepsTheReplicasLinkAndStopsTheMastersWrites() {
    copy.onTopology(appointing("node-2", 5), 0);
    copy.onFence(fence(7, true));
    assertThat(told).doesNotContain("cut");

    CopyRoleController master =
        new CopyRoleController(
            CONTROL,
            "shard-0",
            "node-1",
            INCARNATION,
            "r".repeat(40),
            1,
            new HeartbeatResponder(),
            new Told());
    master.onTopology(appointing("node-1", 5), 0);
    master.onHealthCheck(new HealthCheck(sentinel(1), "shard-0", 1, 5, 0, LEASE_MS), 1);
    assertThat(master.refusal(1)).isNull();
    assertThat(master.isHandingOver()).isFalse();
    master.onFence(fence(7, true));
    assertThat(master.isHandingOver()).as("proxies shall not send it more").isTrue();
    assertThat(master.refusal(1).reply()).startsWith("READONLY").contains("handing over");
    assertThat(master.mayAcknowledge(1)).as("what it wrote before still counts").isTrue();
    master.onTopology(appointing("node-1", 7), 2);
    assertThat(master.epoch()).isEqualTo(7);
    assertThat(master.isHandingOver()).isFalse();
    assertThat(told).endsWith("master 7");
  }

  @Test
  void aFenceForAnOlderEpochIsAnsweredWithTheNewerEpoch() {
    copy.onTopology(appointing("node-2", 5), 0);
    copy.onFence(fence(9, false));
    FenceAck refused = copy.onFence(fence(8, false));
    assertThat(refused.epoch()).isEqualTo(9);
    assertThat(refused.asked()).isEqualTo(8);
  }

  /** A leader fenced the copy to remove it from its shard, whose master keeps its epoch. */
  @Test
  void aRemovedCopyResetsAndMayFollowTheSameMasterLater() {
    copy.onTopology(appointing("node-2", 5), 0);
    copy.onFence(fence(7, false));
    Shard shard = appointing("node-2", 5).shards().getFirst();
    Topology without =
        new Topology(new TopologyVersion(7, 1), List.of(shard.withoutCopy("node-1")));
    assertThat(copy.onTopology(without, 0)).isTrue();
    assertThat(told).endsWith("cut", "forget");
    assertThat(copy.refusal(0).reply()).startsWith("MASTERDOWN");
    copy.onTopology(new Topology(new TopologyVersion(8, 1), List.of(shard)), 0);
    assertThat(told).endsWith("follow " + copy(2).endpoint() + " 5");
    assertThat(check(1, 5, 0, 0).progress().intact()).as("it has no data yet").isFalse();
  }

  private HealthReport check(int sentinel, long epoch, long echoMs, long nowMs) {
    return copy.onHealthCheck(
        new HealthCheck(sentinel(sentinel), "shard-0", ++seq, epoch, echoMs, LEASE_MS), nowMs);
  }

  private static Fence fence(long epoch, boolean handover) {
    return new Fence(sentinel(1), "shard-0", epoch, handover);
  }

  private static Topology appointing(String node, long epoch) {
    return topology(node, node.equals("node-1") ? INCARNATION : 1, epoch);
  }

  private static Topology topology(String master, long incarnation, long epoch) {
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), epoch, master, incarnation, COPIES);
    return new Topology(new TopologyVersion(epoch, 1), List.of(shard));
  }

  private static Endpoint sentinel(int number) {
    return new Endpoint("s" + number, 9000);
  }

  private static CopyLocation copy(int number) {
    return new CopyLocation(
        "node-" + number,
        new Endpoint("h" + number, 6000 + number),
        new Endpoint("h" + number, 7000));
  }

  /** A fake that records its calls. */
  private final class Told implements CopyReplication {
    @Override
    public void serveCatchUp(Endpoint master) {
      told.add("serve");
    }

    @Override
    public void catchUpFrom(Endpoint source) {
      told.add("catch up from " + source);
    }

    @Override
    public boolean hasFsyncPromise() {
      return false;
    }

    @Override
    public boolean isCreatingAof() {
      return false;
    }

    @Override
    public boolean isCatchingUp() {
      return false;
    }

    @Override
    public boolean isReplicating() {
      return false;
    }

    @Override
    public void becomeMaster(long epoch) {
      told.add("master " + epoch);
    }

    @Override
    public void becomeRelay(long epoch) {
      told.add("relay " + epoch);
    }

    @Override
    public void follow(Endpoint master, long epoch) {
      told.add("follow " + master + " " + epoch);
    }

    @Override
    public void cutLink() {
      told.add("cut");
    }

    @Override
    public void discardData(boolean mayBeUnique) {
      told.add("forget");
    }

    @Override
    public String replicationId() {
      return "0".repeat(40);
    }

    @Override
    public long dataEpoch() {
      return dataEpoch;
    }

    @Override
    public long appliedOffset() {
      return 0;
    }

    @Override
    public long fsyncedOffset() {
      return 0;
    }

    @Override
    public boolean isLinkUp() {
      return isLinkUp;
    }

    @Override
    public long linkDownMs() {
      return 0;
    }

    @Override
    public List<ReplicaReport> replicas() {
      return List.of();
    }
  }

  /** A clock that fails the test if it is read. */
  private static final class Unread implements ShardClock {
    @Override
    public long wallMs() {
      throw new AssertionError("the clock was read");
    }

    @Override
    public long monotonicNs() {
      throw new AssertionError("the clock was read");
    }
  }
}
