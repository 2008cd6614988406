package io.vedette.cluster.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory.Condition;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.cluster.view.ClusterView.ProxyView;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.GroupView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
  private static final Address NODE = Address.local(1);
  private static final ProxyView SERVING = new ProxyView(Address.local(2), "PONG", false);
  private static final ProxyView GONE = new ProxyView(Address.local(3), "it is silent", true);

  /** Returns the readiness problems of a cluster with no shards and the given node. */
  private static List<String> missing(
      Condition node, Map<Address, String> copies, ProxyView... proxies) {
    return missing(0, node, copies, proxies);
  }

  private static List<String> missing(
      int shards, Condition node, Map<Address, String> copies, ProxyView... proxies) {
    Entry entry = new Entry(ProcessRole.NODE, "node-4", NODE, Optional.empty(), 7, node);
    ClusterInventory roster = new ClusterInventory(shards, 0, List.of(entry), ClientAccess.OPEN);
    return new ClusterView(
            roster,
            List.of(),
            List.of(),
            copies,
            List.of(),
            List.of(),
            List.of(proxies),
            Map.of("node node-4", new MemberView("1.2", "left", 7, "")),
            List.of(),
            List.of(),
            RecoveryView.NONE,
            GroupView.NONE,
            Optional.empty(),
            NoticeView.of(List.of()),
            List.of(),
            KeyPlacement.DEFAULT)
        .missing();
  }

  @Test
  void aRemovedProcessIsNotReported() {
    assertThat(missing(Condition.SILENT, Map.of(), SERVING, GONE)).isEmpty();
  }

  @Test
  void aMissingRequiredProcessIsReported() {
    assertThat(missing(Condition.SILENT, Map.of(NODE, "node-4"), SERVING))
        .containsExactly("node-4 is unreachable from all sentinels (it shut down cleanly)");
    assertThat(missing(Condition.ENDED, Map.of(), SERVING)).hasSize(1);
    assertThat(missing(Condition.RUNNING, Map.of(), GONE)).hasSize(1);
  }

  @Test
  void shardsThatServeWithoutSentinelsAreNotReportedAsDown() {
    assertThat(missing(3, Condition.RUNNING, Map.of(), SERVING))
        .singleElement()
        .asString()
        .contains("all shards serve");
    assertThat(missing(3, Condition.RUNNING, Map.of(), GONE))
        .anyMatch(it -> it.contains("0 of 3 shards"));
  }

  @Test
  void aReachableProxyThatDoesNotServeIsReported() {
    ProxyView waiting = new ProxyView(Address.local(4), "waiting for masters", false);
    assertThat(missing(Condition.RUNNING, Map.of(), SERVING, waiting)).hasSize(1);
  }
}
