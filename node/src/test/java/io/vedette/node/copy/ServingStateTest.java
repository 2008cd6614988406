package io.vedette.node.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.message.Fence;
import io.vedette.control.message.HealthCheck;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.CutHolds;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.aof.AofContext;
import io.vedette.node.subsystem.aof.AofDisk;
import io.vedette.node.subsystem.aof.AofListener;
import io.vedette.node.subsystem.aof.AofSettings;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.aof.BaseSnapshots;
import io.vedette.node.subsystem.control.role.ClusteredReplication;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.node.subsystem.debug.Reload;
import io.vedette.node.subsystem.recovery.LoadEvent;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.shutdown.CopyShutdown;
import io.vedette.node.subsystem.shutdown.ShutdownRequest;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.node.subsystem.snapshot.SaveSettings;
import io.vedette.node.subsystem.snapshot.SnapshotPorts;
import io.vedette.node.subsystem.snapshot.SnapshotSettings;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServingStateTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final LoadingState loading = new LoadingState(request -> {});
  private final CopyRoleController control =
      new CopyRoleController(
          new Endpoint("h1", 7000),
          "shard-0",
          "node-1",
          1,
          "r".repeat(40),
          3,
          new HeartbeatResponder(),
          new ClusteredReplication(rig.replication, ShardClock.SYSTEM));
  private CopyShutdown shutdown;
  private boolean hasUnsentMessages;
  private final ServingState state = state();

  private ServingState state() {
    FileSnapshots snapshots =
        new FileSnapshots(
            rig.snapshots, nothing(SnapshotPorts.class), () -> SnapshotSettings.DEFAULT, () -> 0);
    RdbSaver saves =
        new RdbSaver(
            snapshots,
            new SaveSettings(),
            new RdbSaver.Copy(rig.replication::identity, () -> 0, () -> 0, () -> 0, text -> {}));
    AppendOnlyFile aof =
        new AppendOnlyFile(
            new AofSettings(Path.of("appendonlydir"), "appendonly.aof"),
            rig.log,
            nothing(AofContext.class),
            nothing(BaseSnapshots.class),
            nothing(AofDisk.class),
            nothing(AofListener.class));
    shutdown =
        new CopyShutdown(
            rig.replication,
            aof,
            snapshots,
            saves,
            loading,
            () -> hasUnsentMessages,
            () -> 60_000,
            ShardClock.SYSTEM,
            text -> {});
    ServingState serving =
        new ServingState(
            rig.copy,
            rig.replication,
            control,
            rig.slotGuard,
            rig.confirm,
            loading,
            aof,
            snapshots,
            saves,
            new Reload(loading, saves, aof),
            shutdown,
            rig.memory,
            new CutHolds());
    rig.copy.bindState(serving);
    return serving;
  }

  @Test
  void aShutdownWaitsUntilPendingMessagesAreSentToProxies() {
    hasUnsentMessages = true;
    shutdown.begin(ShutdownRequest.DEFAULT, _ -> {});
    assertThat(shutdown.holdsWrites()).isTrue();
    assertThat(shutdown.holdsCommands()).isFalse();
    hasUnsentMessages = false;
    shutdown.proceed();
    assertThat(shutdown.holdsCommands()).isTrue();
  }

  @Test
  void aLoadingCopyDoesNotReplyMasterdown() {
    assertThat(state.readRefusal(null).reply()).startsWith("MASTERDOWN");
    assertThat(state.writeRefusal(null).reply()).startsWith("MASTERDOWN");
    loading.begin(null, new Nobody(), 0);
    assertThat(state.isLoading()).isTrue();
    assertThat(state.readRefusal(null)).isNull();
    assertThat(state.writeRefusal(null)).isNull();
    loading.on(new LoadEvent.Failed("no such file"));
    assertThat(state.readRefusal(null).reply()).startsWith("MASTERDOWN");
    assertThat(state.writeRefusal(null).reply()).startsWith("MASTERDOWN");
  }

  /**
   * The error is MASTERDOWN, not one about the policy, because the copy does not know its shard's
   * number of copies yet.
   */
  @Test
  void aCopyWithoutARoleRepliesMasterdownInsteadOfMisconf() throws Exception {
    rig.config.change(List.of("confirm-writes", "majority"), false);
    assertThat(state.writeRefusal(null).reply()).startsWith("MASTERDOWN");
  }

  @Test
  void aMasterThatMayNotWriteKeepsExpiredKeys() {
    CopyLocation self =
        new CopyLocation("node-1", new Endpoint("h1", 6001), new Endpoint("h1", 7000));
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), 5, "node-1", 1, List.of(self));
    control.onTopology(new Topology(new TopologyVersion(5, 1), List.of(shard)), 0);
    assertThat(state.keepsExpired()).as("no lease yet").isTrue();
    control.onHealthCheck(
        new HealthCheck(new Endpoint("s1", 9000), "shard-0", 1, 5, nowMs(), 60_000), nowMs());
    control.onHealthCheck(
        new HealthCheck(new Endpoint("s2", 9000), "shard-0", 1, 5, nowMs(), 60_000), nowMs());
    assertThat(state.keepsExpired()).isFalse();
    control.onFence(new Fence(new Endpoint("s1", 9000), "shard-0", 7, true));
    assertThat(state.keepsExpired()).as("handing over").isTrue();
  }

  @Test
  void clientsWaitForAHandoverOnlyForALimitedTime() {
    CopyLocation self =
        new CopyLocation("node-1", new Endpoint("h1", 6001), new Endpoint("h1", 7000));
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), 5, "node-1", 1, List.of(self));
    control.onTopology(new Topology(new TopologyVersion(5, 1), List.of(shard)), 0);
    control.onFence(new Fence(new Endpoint("s1", 9000), "shard-0", 7, true));
    assertThat(state.awaitsSuccessor()).as("others are refused").isFalse();
    rig.slots = guide();
    assertThat(state.awaitsSuccessor()).isTrue();
    rig.nowMs += ServingState.SUCCESSOR_MS - 100;
    assertThat(state.awaitsSuccessor()).isTrue();
    rig.nowMs += 200;
    assertThat(state.awaitsSuccessor()).isFalse();
    control.onTopology(
        new Topology(new TopologyVersion(7, 1), List.of(shard.withMaster("node-1", 1, 7))), 0);
    assertThat(state.awaitsSuccessor()).isFalse();
  }

  /** The successor is appointed at once, while the old master's lease is still running. */
  @Test
  void aFencedMasterRefusesConfirmedReads() throws Exception {
    CopyLocation self =
        new CopyLocation("node-1", new Endpoint("h1", 6001), new Endpoint("h1", 7000));
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), 5, "node-1", 1, List.of(self));
    control.onTopology(new Topology(new TopologyVersion(5, 1), List.of(shard)), 0);
    rig.config.change(List.of("confirm-writes", "majority"), false);
    assertThat(state.fencedReadRefusal(null)).isNull();
    control.onFence(new Fence(new Endpoint("s1", 9000), "shard-0", 7, true));
    assertThat(state.fencedReadRefusal(null).reply()).startsWith("MASTERDOWN");
    rig.config.change(List.of("confirm-writes", "no"), false);
    assertThat(state.fencedReadRefusal(null)).isNull();
  }

  private static SlotGuard guide() {
    return (SlotGuard)
        Proxy.newProxyInstance(
            SlotGuard.class.getClassLoader(),
            new Class<?>[] {SlotGuard.class},
            (proxy, method, arguments) -> method.getName().equals("redirectsClients"));
  }

  /** Returns a no-op implementation. */
  private static <T> T nothing(Class<T> port) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> null));
  }

  private long nowMs() {
    return rig.nowMs;
  }

  private static final class Nobody implements LoadingState.Listener {
    @Override
    public void loaded(RecoveredState recovered) {
      throw new AssertionError("nothing was loaded");
    }

    @Override
    public void failed(String reason) {
      assertThat(reason).isEqualTo("no such file");
    }

    @Override
    public void warned(String text) {
      throw new AssertionError(text);
    }
  }
}
