package io.vedette.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.control.ProcessDescriptor;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ProxyDiscoveryTest {
  private static final List<String> BIND = List.of("127.0.0.1");

  @Test
  void aNewProxyIntroducesItselfAndAcceptsCommands() throws Exception {
    try (ScriptedShard shard = new ScriptedShard();
        ControlTransport sentinel = transport();
        ControlTransport firstWire = transport();
        ControlTransport secondWire = transport();
        ProxyPort first = proxy(firstWire, sentinel);
        ProxyPort second = proxy(secondWire, sentinel);
        SocketClient operator = new SocketClient(first.port());
        SocketClient worker = new SocketClient(second.port())) {
      first.onTopology(ProxyPorts.topology(List.of(shard), 1));
      ProcessDescriptor listed =
          new ProcessDescriptor("proxy", "proxy-1", firstWire.control(), firstWire.control(), true);
      ProcessDescriptor.registerQuery(
          sentinel.queries(), () -> CompletableFuture.completedFuture(List.of(listed)));
      long id = Long.parseLong(worker.ask("CLIENT ID").substring(1));
      assertThat(id).isBetween(1L, 1L << 53);
      assertThat(operator.ask("CLIENT ID")).isNotEqualTo(":" + id);
      firstWire.users().publish("anna", "off");

      await()
          .until(() -> {
            second.announceToPeers();
            return !operator.ask("CLIENT KILL ID " + id).equals(":0");
          });

      assertThat(worker.reply()).isNull();
      assertThat(secondWire.users().texts()).as("sent before CLIENT KILL").containsKey("anna");
    }
  }

  private static ControlTransport transport() throws Exception {
    Endpoint control = new Endpoint("127.0.0.1", ProxyPorts.free());
    return ControlTransport.open(
        control, BIND, control.port(), PeerAuthentication.of("", Openness.YES, "vedette", BIND));
  }

  private static ProxyPort proxy(ControlTransport wire, ControlTransport sentinel)
      throws Exception {
    ProxyPort port =
        ProxyGuardian.open(
            ProxyPorts.config(BIND, 0, 1, "", false, wire.control(), List.of(sentinel.control())),
            Map.of());
    port.join(wire);
    return port;
  }
}
