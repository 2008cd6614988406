package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Restarts a proxy whose clients reconnect before it has a topology. */
@ExtendWith(QuietServerLogs.class)
class StartingProxySimTest {
  private static final long TIMEOUT_MS = 20_000;

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private final SimCluster cluster =
      new SimCluster(network, new SimClusterLayout(3, 2, List.of("protected-mode", "no"), 1_000));
  private final SimProcess host = new SimProcess(network, "client");
  private final SimProxy proxy = cluster.proxies().getLast();

  @Test
  void anEarlySubscriberGetsMessagesAndProbesDoNotWait() {
    cluster.useRealHandlers();
    cluster.startAll();
    host.start();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    Bystanders bystanders = new Bystanders(cluster);
    bystanders.start();
    proxy.kill();
    cluster.sentinels().forEach(sentinel -> network.block(sentinel, proxy));
    proxy.start();

    List<Reply> received = new ArrayList<>();
    SimRespConnection subscriber = new SimRespConnection(host, proxy.address());
    subscriber.send(List.of(List.of("SUBSCRIBE", "events")), received::addAll);
    subscriber.expect(1, received::addAll);
    scheduler.runFor(1_000);
    assertThat(call("PING")).isEqualTo("PONG");
    assertThat(call("INFO persistence")).contains("loading:1");
    assertThat(received).isEmpty();

    network.heal();
    assertThat(scheduler.runUntil(() -> received.size() == 1, TIMEOUT_MS)).isTrue();
    assertThat(call("PUBLISH events hello")).isEqualTo("1");
    scheduler.runFor(1_000);
    assertThat(received)
        .map(SimRespConnection::texts)
        .containsExactly(
            List.of("subscribe", "events", "1"), List.of("message", "events", "hello"));
    bystanders.finish();
  }

  private String call(String command) {
    return new SimRespConnection(host, proxy.address())
        .call(List.of(SimRespConnection.command(command)), 300)
        .orElseThrow()
        .getFirst()
        .text();
  }
}
