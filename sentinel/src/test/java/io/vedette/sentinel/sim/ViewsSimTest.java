package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Announce;
import io.vedette.control.message.ExternalAddress;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.Release;
import io.vedette.sentinel.api.FailoverResult;
import io.vedette.sentinel.effect.SentinelEvent;
import io.vedette.sentinel.view.CoreViews;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import io.vedette.sentinel.view.SentinelViews.MasterView;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the state and events that a sentinel reports to clients before, during and after a
 * failover.
 */
class ViewsSimTest {
  private final Cluster cluster = new Cluster(5, 3, 3, 3, 2);

  private SimSentinel sentinel() {
    return cluster.sentinels.values().iterator().next();
  }

  private SentinelViews views() {
    return live().snapshot();
  }

  private MasterView master(String name) {
    return views().master(name).orElseThrow();
  }

  private CoreViews live() {
    return sentinel().core.views(sentinel().clockMs());
  }

  private void start() {
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    cluster.world.runFor(1_500);
  }

  @Test
  void everyProcessReportsItsVersionEvenIfMembershipIsUnavailable() {
    cluster.membership.isBlocked = true;
    start();
    assertThat(views().processes())
        .hasSize(6)
        .extracting(ProcessView::release)
        .containsOnly(Release.VERSION);
  }

  @Test
  void stateMapsHaveRedisFieldsInRedisOrder() {
    start();
    assertThat(master("shard-0").state().keySet())
        .containsExactly(
            "name",
            "ip",
            "port",
            "runid",
            "flags",
            "link-pending-commands",
            "link-refcount",
            "last-ping-sent",
            "last-ok-ping-reply",
            "last-ping-reply",
            "down-after-milliseconds",
            "info-refresh",
            "role-reported",
            "role-reported-time",
            "config-epoch",
            "num-slaves",
            "num-other-sentinels",
            "quorum",
            "failover-timeout",
            "parallel-syncs");
    assertThat(master("shard-0").state())
        .containsEntry("flags", "master")
        .containsEntry("num-slaves", "2")
        .containsEntry("num-other-sentinels", "2");
    assertThat(master("shard-0").replicas())
        .hasSize(2)
        .allSatisfy(replica ->
            assertThat(replica)
                .containsEntry("flags", "slave")
                .containsEntry("master-link-status", "ok")
                .containsKeys("slave-repl-offset", "replica-announced", "slave-priority"));
    assertThat(views().peers())
        .hasSize(2)
        .allSatisfy(peer -> assertThat(peer).containsKeys("last-hello-message", "voted-leader"));
    assertThat(views().quorum().text()).startsWith("OK 3 usable Sentinels.");
    assertThat(views().infoLines().getFirst())
        .isEqualTo("name=shard-0,status=ok,address=node:10100,slaves=2,sentinels=3");
    assertThat(views().master("nobody")).isEmpty();
  }

  @Test
  void failoverEventsHaveTheOrderThatClientsExpect() {
    start();
    sentinel().events.clear();
    cluster.masterNode("shard-1").crash();
    cluster.world.runFor(2_000);
    List<String> names =
        sentinel().events.stream()
            .filter(e -> e.payload().contains("shard-1") || e.payload().matches("\\d+"))
            .map(SentinelEvent::name)
            .toList();
    assertThat(names)
        .containsSubsequence(
            "+sdown",
            "+odown",
            "+new-epoch",
            "+try-failover",
            "+elected-leader",
            "+failover-state-select-slave",
            "+selected-slave",
            "+failover-state-send-slaveof-noone",
            "+failover-state-wait-promotion",
            "+promoted-slave",
            "+failover-state-reconf-slaves",
            "+slave-reconf-sent",
            "+switch-master",
            "+slave",
            "+slave-reconf-inprog",
            "+slave-reconf-done",
            "+failover-end");
    assertThat(sentinel().events)
        .anySatisfy(event -> {
          assertThat(event.name()).isEqualTo("+switch-master");
          assertThat(event.payload()).matches("shard-1 node 10201 node 10[13]01");
        });
    assertThat(live().masterAddress("shard-1").orElseThrow())
        .isNotEqualTo(new Endpoint("node", 10_201));
    assertThat(master("shard-1").replicas())
        .anySatisfy(replica -> assertThat(replica.get("flags")).contains("s_down,slave"));
  }

  private void announceProxy(String name, int port) {
    announceProxy(sentinel(), name, port, 0);
  }

  private void announceProxy(SimSentinel to, String name, int port, int replicaPort) {
    announceProxy(to, name, port, replicaPort, ExternalAddress.NONE);
  }

  private void announceProxy(
      SimSentinel to, String name, int port, int replicaPort, ExternalAddress external) {
    to.receive(
        new Announce(
                new Endpoint("proxy", port + 1),
                Cluster.DATABASE,
                Role.PROXY,
                name,
                port,
                "proxy",
                port,
                1,
                cluster.topology().version())
            .withReplicaPort(replicaPort)
            .withExternal(external));
  }

  @Test
  void clientsReceiveTheExternalAddressOfAProxyAndToolsTheInternalOne() {
    start();
    announceProxy(sentinel(), "proxy-1", 6001, 7001, new ExternalAddress("", 30_001, 31_001));
    cluster.world.runFor(2_000);
    assertThat(live().masterAddress(Cluster.DATABASE)).contains(new Endpoint("proxy", 30_001));
    assertThat(replicaPorts()).containsExactly("31001");
    assertThat(views().processes())
        .extracting(ProcessView::endpoint)
        .contains(new Endpoint("proxy", 6001));
    announceProxy(sentinel(), "proxy-2", 6002, 7002, new ExternalAddress("::1", 30_002, 0));
    cluster.world.runFor(2_000);
    assertThat(sentinel().events)
        .contains(
            new SentinelEvent("+switch-master", "sim proxy 30001 ::1 30002"),
            new SentinelEvent("+slave", "slave [::1]:7002 ::1 7002 @ sim proxy 30001"));
    assertThat(views().infoLines().getLast()).contains(",address=::1:30002,");
  }

  @Test
  void theAdvertisedAddressSwitchesToALiveProxyWhenAProxyDies() {
    start();
    announceProxy("proxy-2", 6002);
    cluster.world.runFor(500);
    announceProxy("proxy-1", 6001);
    cluster.world.runFor(2_000);
    assertThat(live().masterAddress(Cluster.DATABASE)).contains(new Endpoint("proxy", 6002));
    sentinel().events.clear();
    announceProxy("proxy-1", 6001);
    cluster.world.runFor(2_000);
    assertThat(live().masterAddress(Cluster.DATABASE)).contains(new Endpoint("proxy", 6001));
    assertThat(sentinel().events)
        .containsOnlyOnce(new SentinelEvent("+switch-master", "sim proxy 6002 proxy 6001"));
    announceProxy("proxy-2", 6002);
    cluster.world.runFor(500);
    assertThat(live().masterAddress(Cluster.DATABASE)).contains(new Endpoint("proxy", 6001));
  }

  @Test
  void withoutReplicaPortsTheDatabaseListsTheOtherProxiesOrTheOnlyOne() {
    start();
    announceProxy("proxy-1", 6001);
    cluster.world.runFor(500);
    assertThat(replicaPorts()).containsExactly("6001");
    announceProxy("proxy-2", 6002);
    announceProxy("proxy-3", 6003);
    assertThat(replicaPorts()).containsExactly("6002", "6003");
    assertThat(master(Cluster.DATABASE).state()).containsEntry("num-slaves", "2");
  }

  @Test
  void theDatabaseListsOnlyReadOnlyPortsOnceOneIsConfigured() {
    start();
    announceProxy(sentinel(), "proxy-1", 6001, Announce.REPLICA_PORT_UNAVAILABLE);
    cluster.world.runFor(500);
    assertThat(replicaPorts()).isEmpty();
    announceProxy(sentinel(), "proxy-1", 6001, 7001);
    announceProxy("proxy-2", 6002);
    announceProxy(sentinel(), "proxy-3", 6003, 7003);
    cluster.world.runFor(500);
    assertThat(replicaPorts()).containsExactly("7001", "7003");
    assertThat(master(Cluster.DATABASE).state()).containsEntry("num-slaves", "2");
    assertThat(views().infoLines().getLast())
        .isEqualTo("name=sim,status=ok,address=proxy:6001,slaves=2,sentinels=3");
    cluster.world.runFor(4_000);
    announceProxy("proxy-2", 6002);
    assertThat(replicaPorts()).isEmpty();
    assertThat(sentinel().events)
        .filteredOn(it -> it.payload().equals("slave proxy:7003 proxy 7003 @ sim proxy 6001"))
        .extracting(SentinelEvent::name)
        .containsExactly("+slave", "+sdown");
  }

  /** Runs for five seconds, in which the first sentinel and the others hear these proxies. */
  private void runWithProxies(List<Integer> atFirst, List<Integer> atOthers) {
    for (int second = 0; second < 5; second++) {
      for (SimSentinel each : cluster.sentinels.values()) {
        for (int port : each == sentinel() ? atFirst : atOthers) {
          announceProxy(each, "proxy-" + port, port, 0);
        }
      }
      cluster.world.runFor(1_000);
    }
  }

  private List<Integer> advertisedPorts() {
    return cluster.sentinels.values().stream()
        .map(it -> it.core.views(it.clockMs()).masterAddress(Cluster.DATABASE).orElseThrow().port())
        .toList();
  }

  @Test
  void sentinelsThatFirstHearDifferentProxiesAgree() {
    start();
    runWithProxies(List.of(6001), List.of(6002));
    assertThat(advertisedPorts()).containsOnly(6002);
    assertThat(master(Cluster.DATABASE).state()).containsEntry("flags", "master");
  }

  @Test
  void aRestartedSentinelAwaitsTheProxyForALimitedTime() {
    start();
    for (boolean hasProxy : List.of(false, true)) {
      sentinel().crash();
      sentinel().start();
      cluster.world.runFor(1_000);
      assertThat(sentinel().core.isDiscovering(Cluster.DATABASE)).isTrue();
      assertThat(sentinel().core.isDiscovering("shard-0")).isFalse();
      if (hasProxy) {
        announceProxy("proxy-1", 6001);
      }
      cluster.world.runFor(hasProxy ? 700 : 3_000);
      assertThat(sentinel().core.isDiscovering(Cluster.DATABASE)).isFalse();
    }
  }

  @Test
  void returningProxiesAndSentinelsCauseNoSwitch() {
    List<Integer> both = List.of(6001, 6002);
    start();
    runWithProxies(both, both);
    assertThat(advertisedPorts()).containsOnly(6001);
    runWithProxies(List.of(6002), List.of(6002));
    cluster.sentinels.values().forEach(it -> it.events.clear());
    for (SimSentinel each : cluster.sentinels.values()) {
      each.crash();
      each.start();
      runWithProxies(both, both);
      assertThat(advertisedPorts()).containsOnly(6002);
    }
    runWithProxies(List.of(6001), both);
    assertThat(cluster.sentinels.values())
        .flatExtracting(it -> it.events)
        .noneMatch(it -> it.name().equals("+switch-master") && it.payload().startsWith("sim "));
  }

  @Test
  void aFailoverOfTheDatabaseHandsOverEveryShard() {
    start();
    Topology before = cluster.topology();
    assertThat(sentinel().core.requestFailover(Cluster.DATABASE, sentinel().clockMs()))
        .isEqualTo(FailoverResult.STARTED);
    assertThat(sentinel().core.requestFailover(Cluster.DATABASE, sentinel().clockMs()))
        .isEqualTo(FailoverResult.IN_PROGRESS);
    cluster.world.runFor(2_000);
    assertThat(before.shards())
        .hasSize(3)
        .noneMatch(it -> cluster.topology().masterOf(it.name()).equals(before.masterOf(it.name())));
  }

  @Test
  void aSnapshotHasTheRequestedMastersAndDoesNotChange() {
    start();
    SentinelViews snapshot = views();
    assertThat(snapshot.masters()).hasSize(3);
    assertThat(live().snapshot(List.of("shard-1", "unknown")).masters())
        .containsExactly(master("shard-1").state());
    String before = snapshot.toString();
    cluster.masterNode("shard-0").crash();
    cluster.world.runFor(2_000);
    assertThat(snapshot).hasToString(before);
  }

  private List<String> replicaPorts() {
    return master(Cluster.DATABASE).replicas().stream()
        .map(replica -> replica.get("port"))
        .toList();
  }

  @Test
  void aReplicaThatIsNotAnnouncedIsNotShown() {
    start();
    cluster.node("node-2").announced = false;
    cluster.world.runFor(500);
    assertThat(master("shard-0").replicas())
        .singleElement()
        .satisfies(replica -> assertThat(replica).containsEntry("port", "10300"));
  }

  @Test
  void withoutAMajorityTheQuorumIsMissing() {
    start();
    cluster.sentinels.values().stream().skip(1).forEach(Process::crash);
    cluster.world.runFor(2_000);
    assertThat(views().quorum().text()).startsWith("NOQUORUM 1 usable Sentinels.");
    cluster.masterNode("shard-0").crash();
    cluster.world.runFor(3_000);
    assertThat(views().topology().shard("shard-0").orElseThrow().master())
        .as("no failover without a majority")
        .isEqualTo("node-1");
    assertThat(views().infoLines().getFirst()).contains("status=sdown");
  }
}
