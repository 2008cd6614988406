package io.vedette.sentinel.redis.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.testkit.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

class HelloVerifierTest {
  private final RedisSimulation world = new RedisSimulation(Seeds.one(0), 2, 3, 2);
  private final RedisSimulation.Process sentinel = world.sentinels.get(26_000);

  private List<Integer> portsAfterHello(String hello) {
    world.runFor(5_000);
    world.nodes.get(6000).answer(List.of("PUBLISH", Hello.CHANNEL, hello));
    world.runFor(1_000);
    return sentinel.links.values().stream().map(link -> link.order.endpoint().port()).toList();
  }

  @Test
  void doesNotConnectToAMasterThatOnlyAHelloNames() {
    String hello = "::1,26001," + world.sentinels.get(26_001).id + ",9,mymaster,::1,7777,9";
    assertThat(portsAfterHello(hello)).doesNotContain(7777);
    assertThat(world.history()).contains("-hello-refused");
    world.tellAll("config set allowed-peers ::1");
    assertThat(portsAfterHello(hello)).doesNotContain(7777);
  }

  @Test
  void connectsOnlyToAllowedPeers() {
    String hello = "127.0.0.9,7777,other,0,mymaster,::1,6000,0";
    assertThat(portsAfterHello(hello)).contains(7777);
    world.tellAll("config set allowed-peers ::1");
    assertThat(portsAfterHello(hello)).contains(26_001, 26_002).doesNotContain(7777);
  }

  private void missFailoverToANewServer() {
    world.runFor(5_000);
    sentinel.isCutOff = true;
    world.nodes.put(6002, world.new Node(6002, new Endpoint("::1", 6000)));
    world.nodes.get(6002).priority = 1;
    world.runFor(5_000);
    world.kill(6000);
    world.runFor(15_000);
    sentinel.isCutOff = false;
    sentinel.restart();
  }

  @Test
  void learnsAMissedFailoverFromAKnownReplica() {
    missFailoverToANewServer();
    world.runFor(20_000);
    assertThat(world.settledMaster()).as(world::history).isEqualTo(6002);
  }

  @Test
  void learnsAMissedFailoverFromAPeerIfAllKnownServersAreGone() {
    missFailoverToANewServer();
    world.kill(6001);
    world.runFor(20_000);
    assertThat(world.settledMaster()).as(world::history).isEqualTo(6002);
  }

  @Test
  void matchesAddressesNetworksAndNames() {
    AllowedPeers peers = new AllowedPeers("127.0.1.0/25 ::1 One.test *.svc.test");
    assertThat(List.of("127.0.1.127", "0:0:0:0:0:0:0:1", "one.test", "a.svc.test"))
        .allMatch(host -> peers.allows(new Endpoint(host, 1)));
    assertThat(List.of("127.0.1.128", "::2", "asvc.test", "127.0.1.1.test", "999.0.0.1"))
        .noneMatch(host -> peers.allows(new Endpoint(host, 1)));
    for (String entry : List.of("127.0.0.1/33", "127.0.0.1:65536", "127.0.1", "*")) {
      assertThatThrownBy(() -> new AllowedPeers(entry)).hasMessageContaining(entry);
    }
  }

  @Test
  void anEntryWithAPortAllowsOnlyThatPort() {
    AllowedPeers peers = new AllowedPeers("127.0.1.0/25:1 [::1]:1 one.test:1");
    assertThat(List.of("127.0.1.2", "::1", "one.test"))
        .allMatch(host -> peers.listsWithPort(new Endpoint(host, 1)))
        .noneMatch(host -> peers.allows(new Endpoint(host, 2)));
  }

  @Test
  void aSenderConfirmsItsOwnMessageOnlyIfItIsListedWithItsPort() {
    world.tellAll("config set allowed-peers ::1");
    RedisSimulation.Process stranger = world.new Process(26_009);
    world.sentinels.put(stranger.port, stranger);
    stranger.start(List.of(List.of("monitor", "mymaster", "::1", "7777", "2")));
    Runnable announce =
        () -> {
          for (int i = 0; i < 5; i++) {
            world.runFor(1_000);
            sentinel.watch.onHello(
                "::1,26009," + stranger.id + ",9,mymaster,::1,7777,9", world.nowMs);
            sentinel.obey();
          }
        };
    announce.run();
    world.kill(6001);
    world.kill(6000);
    announce.run();
    assertThat(sentinel.master()).endsWith("6000");
    sentinel.ask("config set allowed-peers [::1]:26009");
    announce.run();
    assertThat(sentinel.master()).endsWith("7777");
  }

  @Test
  void learnsAMissedFailoverIfAStaleAddressOnlyAcceptsConnections() {
    missFailoverToANewServer();
    world.nodes.get(6001).pausedUntilMs = world.nowMs + 60_000;
    world.runFor(10_000);
    assertThat(sentinel.master()).as(world::history).endsWith("6002");
  }
}
