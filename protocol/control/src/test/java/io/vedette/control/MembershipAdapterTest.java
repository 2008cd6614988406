package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.vedette.control.message.Role;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.process.EmbeddedContext;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MembershipAdapterTest {
  private static final List<String> BIND = List.of("127.0.0.1");

  /** An embedded member never joins, like a process with a small CPU quota. */
  @Test
  void aSentinelThatNeverJoinsDoesNotMakeTheOthersWait() throws Exception {
    Endpoint control;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      control = new Endpoint("127.0.0.1", free.getLocalPort());
    }
    PeerAuthentication open = PeerAuthentication.of("", Openness.UNLESS_SECRET, "db", BIND);
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(), "process", ConfigFactory.parseString("akka.actor.provider = local"));
    try (ControlTransport wire = ControlTransport.open(control, BIND, 1, open)) {
      SentinelDirectory sentinels = new SentinelDirectory(List.of(control));
      new EmbeddedContext("sentinel-1", Map.of())
          .call(() ->
              MembershipAdapter.join(
                  system, wire, "sentinel-1", List.of(Role.SENTINEL), "", sentinels));

      assertThat(wire.queries().queryLocally("membership", "127.0.0.1:1 7").get())
          .isEqualTo(JoinPlan.Answer.NO_ANSWER.wireText);
      assertThat(wire.queries().queryLocally("membership permit", "").get()).isEmpty();
    } finally {
      system.terminate();
    }
  }
}
