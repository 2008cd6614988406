package io.vedette.sentinel.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Announce;
import io.vedette.control.message.AnnouncedAddress;
import io.vedette.control.message.ClusterStatus;
import io.vedette.control.message.ClusterStatus.CopyStatus;
import io.vedette.control.message.ClusterStatus.NodeAddress;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.Outbox;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterStatusSenderTest {
  private static final Endpoint SENTINEL = new Endpoint("s", 1);
  private static final AnnouncedAddress PUBLIC = new AnnouncedAddress("192.0.2.1", "", "", 0, 0, 0);

  private final Members members = new Members();
  private final CopyFailureDetector copy =
      new CopyFailureDetector("shard-0", new CopyLocation("a", at("a"), at("a")), 0, 0);
  private final ClusterStatusSender sender =
      new ClusterStatusSender(SENTINEL, members, List.of(Map.of("a", copy)));
  private final Outbox out = new Outbox();

  @Test
  void sendsNoClusterStatusToANodeOfAnEarlierRelease() {
    assertThat(announce("old", null, 0)).isEmpty();
    assertThat(announce("a", PUBLIC, 0))
        .containsExactly(
            status("a", List.of(new NodeAddress("old", AnnouncedAddress.NONE)), List.of()));
    assertThat(report(true, 1)).containsExactly(status("a", List.of(), copies(true, 1)));
  }

  @Test
  void aChangedSyncStateIsPushedButAnOffsetWaitsForTheHeartbeat() {
    announce("b", PUBLIC, 0);
    assertThat(report(false, 1)).containsExactly(status("b", List.of(), copies(false, 1)));
    assertThat(report(true, 2)).containsExactly(status("b", List.of(), copies(true, 2)));
    assertThat(report(true, 3)).isEmpty();
    assertThat(announce("b", PUBLIC, 1)).containsExactly(status("b", nodes("b"), copies(true, 3)));
    assertThat(report(false, 0)).containsExactly(status("b", List.of(), copies(false, 0)));
  }

  @Test
  void aChangedAddressIsPushed() {
    announce("a", null, 0);
    announce("b", PUBLIC, 0);
    assertThat(announce("a", PUBLIC, 1)).contains(status("b", nodes("a"), List.of()));
  }

  @Test
  void unreachableNodesAndCopiesAreLeftOut() {
    announce("a", PUBLIC, 0);
    report(true, 1);
    copy.updateDownState(true, 1);
    assertThat(announce("b", PUBLIC, Members.FRESH_MS))
        .containsExactly(status("b", List.of(), List.of()));
  }

  private static Endpoint at(String node) {
    return new Endpoint(node, 1);
  }

  private static List<NodeAddress> nodes(String node) {
    return List.of(new NodeAddress(node, PUBLIC));
  }

  private static List<CopyStatus> copies(boolean hasSynced, long offset) {
    return List.of(new CopyStatus("shard-0", "a", hasSynced, offset));
  }

  private static Effect status(String to, List<NodeAddress> nodes, List<CopyStatus> copies) {
    return new Effect.Send(Role.NODE, at(to), new ClusterStatus(SENTINEL, nodes, copies));
  }

  private List<Effect> announce(String node, AnnouncedAddress address, long nowMs) {
    Announce announce =
        new Announce(at(node), "db", Role.NODE, node, 1, node, 1, 1, TopologyVersion.NONE)
            .withClientAddress(Optional.ofNullable(address));
    sender.onAnnounce(announce, nowMs, out);
    members.onAnnounce(announce, nowMs);
    return out.drain();
  }

  private List<Effect> report(boolean intact, long offset) {
    HealthReport report =
        new HealthReport(
            at("a"),
            "shard-0",
            "a",
            1,
            "r".repeat(40),
            copy.nextSeq(0),
            0,
            CopyRole.REPLICA,
            1,
            TopologyVersion.NONE,
            new ReplicationProgress("0".repeat(40), 1, offset, 0, intact),
            true,
            0,
            Optional.empty(),
            100,
            false,
            List.of(),
            new HealthReport.More(true, List.of(), Optional.empty()));
    Optional<HealthReport> before = copy.report();
    copy.onReport(report, 0, 0);
    sender.onReport(before, report, 0, out);
    return out.drain();
  }
}
