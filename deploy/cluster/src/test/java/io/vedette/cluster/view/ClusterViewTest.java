package io.vedette.cluster.view;

import static io.vedette.cluster.view.Replies.array;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory.Condition;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.cluster.view.ClusterView.FailedWrite;
import io.vedette.cluster.view.ClusterView.ProxyView;
import io.vedette.cluster.view.SentinelReport.Outcome;
import io.vedette.protocol.status.ClusterDocument;
import io.vedette.protocol.topology.SiteRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
  private static final Address NODE = Address.local(1);
  private static final Address SENTINEL = Address.local(5);
  private static final ProxyView SERVING = new ProxyView(Address.local(2), "PONG", false);
  private static final ProxyView GONE = new ProxyView(Address.local(3), "it is silent", true);

  /** Returns the readiness problems of a cluster with no probed shards and the given node. */
  private static List<String> missing(Condition node, String master, ProxyView... proxies) {
    return missing(0, node, master, proxies);
  }

  private static List<String> missing(
      int shards, Condition node, String master, ProxyView... proxies) {
    Entry entry = new Entry(ProcessRole.NODE, "node-4", NODE, Optional.empty(), 7, node);
    ClusterInventory roster = new ClusterInventory(shards, 0, List.of(entry), ClientAccess.OPEN);
    Reply shard = array("master", array("node", master));
    Reply member = array("roles", array("node"), "name", "node-4", "membership", "left");
    Reply process = array("name", "node-4", "alive", 1);
    Reply topology =
        array(
            "epoch",
            1,
            "shards",
            array(shard),
            "processes",
            array(process),
            "members",
            array(member),
            "upgrade",
            array("feature-level", 5));
    ClusterDocument document = DocumentReader.read(topology, ClusterDocument.class);
    var sentinel = new SentinelReport(SENTINEL, Outcome.ANSWERED, "", document, Map.of());
    return new ClusterView(roster, List.of(sentinel), List.of(), List.of(), List.of(proxies))
        .missing();
  }

  @Test
  void aRemovedProcessIsNotReported() {
    assertThat(missing(Condition.SILENT, "node-1", SERVING, GONE)).isEmpty();
  }

  @Test
  void aMissingRequiredProcessIsReported() {
    assertThat(missing(Condition.SILENT, "node-4", SERVING))
        .containsExactly("node-4 is unreachable from all sentinels (it shut down cleanly)");
    assertThat(missing(Condition.ENDED, "node-1", SERVING)).hasSize(1);
    assertThat(missing(Condition.RUNNING, "node-1", GONE)).hasSize(1);
  }

  @Test
  void shardsThatServeWithoutSentinelsAreNotReportedAsDown() {
    assertThat(missing(3, Condition.RUNNING, "node-1", SERVING))
        .singleElement()
        .asString()
        .contains("all shards serve");
    assertThat(missing(3, Condition.RUNNING, "node-1", GONE))
        .anyMatch(it -> it.contains("0 of 3 shards"));
  }

  @Test
  void aReachableProxyThatDoesNotServeIsReported() {
    ProxyView waiting = new ProxyView(Address.local(4), "waiting for masters", false);
    assertThat(missing(Condition.RUNNING, "node-1", SERVING, waiting)).hasSize(1);
  }

  @Test
  void sentinelsAtMaxclientsCanStillFailOver() {
    ClusterInventory roster = new ClusterInventory(3, 0, List.of(), ClientAccess.OPEN);
    var full =
        new SentinelReport(SENTINEL, Outcome.AT_MAXCLIENTS, "", SentinelReport.EMPTY, Map.of());
    assertThat(
            new ClusterView(roster, List.of(full), List.of(), List.of(), List.of(SERVING))
                .missing())
        .singleElement()
        .asString()
        .contains("has reached maxclients");
  }

  @Test
  void aStartWaitsForALoadingStandbyButNotForAFencedSite() {
    assertThat(refusingAs(SiteRole.STANDBY).missing()).isEmpty();
    assertThat(refusingAs(SiteRole.SYNCING).missingForStart()).hasSize(1);
    assertThat(refusingAs(SiteRole.FENCED).missingForStart()).isEmpty();
    assertThat(refusingAs(SiteRole.FENCED).missing()).hasSize(1);
  }

  private static ClusterView refusingAs(SiteRole role) {
    ClusterInventory roster = new ClusterInventory(0, 0, List.of(), ClientAccess.OPEN);
    Reply.Failure reply = new Reply.Failure(role.writeRefusal().reply());
    List<FailedWrite> failed = FailedWrite.of("shard-0", reply.refusal()).stream().toList();
    return new ClusterView(roster, List.of(), List.of(), failed, List.of());
  }
}
