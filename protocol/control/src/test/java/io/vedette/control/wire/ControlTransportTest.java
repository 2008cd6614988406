package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.control.message.Role;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.protocol.topology.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the replication of users between transports, over loopback connections. */
class ControlTransportTest {
  private static final List<String> BIND = List.of("127.0.0.1");

  private final Endpoint sentinelAddress = freeAddress();
  private long incarnation;

  private static Endpoint freeAddress() {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return new Endpoint("127.0.0.1", free.getLocalPort());
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static PeerAuthentication noSecret() throws Exception {
    return PeerAuthentication.of("", Openness.UNLESS_SECRET, "db", BIND);
  }

  private ControlTransport start(Endpoint address, List<Endpoint> sentinels) throws Exception {
    ControlTransport transport = ControlTransport.open(address, BIND, ++incarnation, noSecret());
    transport.users().join(sentinels, LwwStore.NONE);
    return transport;
  }

  private ControlTransport startSentinel() throws Exception {
    ControlTransport sentinel = start(sentinelAddress, List.of());
    sentinel.receive(Role.SENTINEL, _ -> {});
    return sentinel;
  }

  private ControlTransport startProxy(Endpoint address) throws Exception {
    return start(address, List.of(sentinelAddress));
  }

  private static void awaitUsers(ControlTransport transport, Map<String, String> expected) {
    await().untilAsserted(() -> assertThat(transport.users().texts()).isEqualTo(expected));
  }

  @Test
  void aSentinelForwardsAChangeThatWasMadeBeforeItStarted() throws Exception {
    try (ControlTransport first = startProxy(freeAddress());
        ControlTransport second = startProxy(freeAddress())) {
      first.users().publish("anna", "on");
      try (ControlTransport sentinel = startSentinel()) {
        awaitUsers(sentinel, Map.of("anna", "on"));
        awaitUsers(second, Map.of("anna", "on"));
        second.users().publish("anna", "deleted");
        awaitUsers(first, Map.of("anna", "deleted"));
      }
    }
  }

  @Test
  void aChangeInAReplacedProcessReachesTheSentinelThroughItsSuccessor() throws Exception {
    Endpoint address = freeAddress();
    Process successorProcess = new ProcessBuilder("sleep", "60").start();
    try (ControlTransport sentinel = startSentinel();
        ControlTransport replaced = startProxy(address)) {
      await().until(replaced.users()::hasCompared);
      replaced.allowTakeover(_ -> {});
      TakeoverClient.replace(address, BIND, noSecret(), "", successorProcess.pid());
      try (ControlTransport successor = startProxy(address)) {
        replaced.users().publish("anna", "on");
        awaitUsers(successor, Map.of("anna", "on"));
        awaitUsers(sentinel, Map.of("anna", "on"));
      }
    } finally {
      successorProcess.destroyForcibly();
    }
  }
}
