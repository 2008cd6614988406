package io.vedette.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.state.LwwStore;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.SentinelGroup;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ProxyActorTest {
  private final ActorTestKit kit = ActorTestKit.create("proxy");

  @Test
  void stillAppliesTopologyUpdatesAfterAnException() throws Exception {
    ProxyConfig config = ProxyPorts.config(0, 1, "");
    Endpoint control = new Endpoint("127.0.0.1", ProxyPorts.free());
    Endpoint sentinel = new Endpoint("127.0.0.1", ProxyPorts.free());
    PeerAuthentication peers =
        PeerAuthentication.of("", Openness.YES, config.database(), config.bind());
    try (ScriptedShard shard = new ScriptedShard();
        ProxyPort port = ProxyPorts.open(0, 1);
        ControlTransport wire = ControlTransport.open(control, config.bind(), 1, peers);
        ControlTransport _ = ControlTransport.open(sentinel, config.bind(), 2, peers)) {
      wire.users().join(() -> List.of(sentinel), LwwStore.NONE);
      ActorRef<ProxyActor.Command> actor = kit.spawn(ProxyActor.create(config, port, 1, wire));
      assertThat(port.readinessProblems()).isNotEmpty();
      actor.tell(new ProxyActor.TopologyReceived(null));
      ProxyActor.Command update =
          new ProxyActor.TopologyReceived(
              new TopologyUpdate(
                  sentinel,
                  ProxyPorts.topology(List.of(shard), 1)
                      .withSentinels(SentinelGroup.NONE.withFeatureLevel(FeatureLevel.SUPPORTED))));
      // Sentinels repeat the update until the proxy announces its version.
      await()
          .until(() -> {
            actor.tell(update);
            return port.readinessProblems().isEmpty();
          });
    } finally {
      kit.shutdownTestKit();
    }
  }
}
