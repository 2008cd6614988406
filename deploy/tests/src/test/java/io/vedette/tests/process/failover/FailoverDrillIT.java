package io.vedette.tests.process.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.RespClient;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.drill.Drill;
import io.vedette.drill.fault.FaultInjector;
import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.report.DrillOptions;
import io.vedette.drill.report.DrillReport;
import io.vedette.drill.report.DrillText;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that no confirmed write is lost when a master crashes or hangs under load. */
@BorrowsCluster(ClusterKind.THREE_ZONES)
class FailoverDrillIT {
  private static final int WRITES_PER_SECOND = 500;

  /** The shortest drill. It restores a killed or paused master only after the failover. */
  private static final int SECONDS = 6;

  /** For faults that end by themselves, after a third of this time. */
  private static final int TIMED_FAULT_SECONDS = 9;

  private static TestDeployment cluster;

  @BeforeAll
  static void start(TestDeployment borrowed) {
    cluster = borrowed;
  }

  @Test
  @Tag("quick")
  void aKilledMasterIsReplacedWithoutLoss() {
    assertGreen(
        new Drill(cluster.cluster(), options(MasterFault.KILL_MASTER), System.out::println));
  }

  @Test
  void aKilledMasterIsReplacedWithoutLossUnderTheMajorityPolicy() {
    DrillOptions options =
        new DrillOptions(MasterFault.KILL_MASTER, 0, WRITES_PER_SECOND, SECONDS, "majority");
    assertGreen(new Drill(cluster.cluster(), options, System.out::println));
  }

  @Test
  void aSilentMasterIsReplacedWithoutLoss() {
    assertGreen(
        new Drill(cluster.cluster(), options(MasterFault.PAUSE_MASTER), System.out::println));
  }

  @Test
  void aLostZoneIsReplacedWithoutLoss() {
    DrillOptions options =
        new DrillOptions(MasterFault.LOSE_ZONE, 0, WRITES_PER_SECOND, SECONDS, "majority");
    assertGreen(new Drill(cluster.cluster(), options, System.out::println));
  }

  @Test
  void nodesAndProxiesReportTheirZone() throws IOException {
    cluster.awaitReady();
    ClusterView view = cluster.view();
    Address master = view.shards().getFirst().master().address();
    assertZone(master, view.nodes().get(master).replace("node", "zone"));
    assertZone(cluster.proxy(), "zone-1");
    assertThat(view.document().zones().getLast().processes())
        .containsExactly("node-3", "sentinel-3");
  }

  private static void assertZone(Address server, String zone) throws IOException {
    try (RespClient client = RespClient.connect(server, 10_000, ClientAccess.OPEN)) {
      assertThat(client.call("HELLO", "2").fields().get("availability_zone").text())
          .isEqualTo(zone);
      assertThat(client.call("INFO", "server").text())
          .contains("availability_zone:" + zone + "\r\n");
    }
  }

  /** The old master resumes after the failover, with a lease that its clock considers valid. */
  @Test
  void aSuspendedMasterLosesNoAcknowledgedWrite() {
    DrillOptions options =
        new DrillOptions(
            MasterFault.SUSPEND_MASTER, 0, WRITES_PER_SECOND, TIMED_FAULT_SECONDS, "majority");
    assertGreen(new Drill(cluster.cluster(), options, System.out::println));
  }

  /** The drill knows only one sentinel's address. */
  @Test
  void aMasterHandsOverWithoutLoss() {
    List<Address> sentinel = List.of(cluster.sentinels().getLast());
    Supplier<ClusterInventory> anywhere = () -> ClusterInventory.of(sentinel, ClientAccess.OPEN);
    assertGreen(
        new Drill(
            anywhere,
            FaultInjector.on(Optional.empty()),
            options(MasterFault.HANDOVER),
            System.out::println));
  }

  /** Injects the fault by a command, as on a remote cluster. */
  @Test
  void aMasterThatIsCutOffIsReplacedWithoutLoss() throws Exception {
    Path secret = cluster.cluster().dir().resolve("config/control.secret");
    PeerAuthentication members =
        PeerAuthentication.of(secret.toString(), Openness.NO, "vedette", List.of("127.0.0.1"));
    ClientAccess member = ClientAccess.password(members.loginPassword(""));
    Supplier<ClusterInventory> anywhere = () -> ClusterInventory.of(cluster.sentinels(), member);
    assertGreen(
        new Drill(
            anywhere,
            FaultInjector.on(Optional.empty()),
            new DrillOptions(MasterFault.CUT_MASTER, 0, WRITES_PER_SECOND, TIMED_FAULT_SECONDS),
            System.out::println));
  }

  private static DrillOptions options(MasterFault fault) {
    return new DrillOptions(fault, 0, WRITES_PER_SECOND, SECONDS);
  }

  private static void assertGreen(Drill drill) {
    // The previous drill's old master has only just returned.
    cluster.awaitReady();
    DrillReport report = drill.run();
    System.out.println(DrillText.of(report));
    assertThat(report.failures()).as(() -> DrillText.of(report)).isEmpty();
  }
}
