package io.vedette.node.proxy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the proxy answers or forwards every command and keeps serving other clients. */
@Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
class EveryCommandTest {
  private static final int MAX_ARGUMENTS = 7;
  private static final RouteTable ROUTES = new RouteTable(CommandTable.standard());

  private final ProxyHarness proxy = new ProxyHarness();

  @BeforeEach
  void twoShards() {
    proxy.topology(ProxyHarness.topology(2, 1, 1));
  }

  static Stream<CommandSpec> commands() {
    CommandTable table = CommandTable.standard();
    return IntStream.range(0, table.size()).mapToObj(table::byId);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void theProxyHandlesEveryCommandInsideAndOutsideMulti(CommandSpec spec) {
    String name = spec.name().replace('|', ' ');
    QueueMode mode = ROUTES.queueModeOf(spec);
    boolean isDeferred = mode == QueueMode.DEFERRED || mode == QueueMode.DEFERRED_IF_SHARDED;
    for (String filler : new String[] {" 1", " -1", " x", " STORE", " GET"}) {
      for (int arguments = 0; arguments <= MAX_ARGUMENTS; arguments++) {
        String command = name + filler.repeat(arguments);
        ProxyHarness.FakeClient client = proxy.client();
        assertThat(isTaken(client, command)).as(command).isTrue();
        client.leave();
        client = proxy.client();
        client.send("MULTI").replies();
        assertThat(isTaken(client, command)).as("MULTI, " + command).isTrue();
        if (isDeferred) {
          assertThat(isTaken(client, "EXEC")).as("MULTI, " + command + ", EXEC").isTrue();
        }
        client.leave();
      }
    }
  }

  @Test
  void noCommandReachesForAShardBeforeTheFirstTopology() {
    for (CommandSpec spec : commands().toList()) {
      ProxyHarness starting = new ProxyHarness();
      for (int arguments = 0; arguments <= MAX_ARGUMENTS; arguments++) {
        String command = spec.name().replace('|', ' ') + " 1".repeat(arguments);
        assertThat(isTaken(starting.client(), command)).as(command).isTrue();
        assertThat(isTaken(starting.client().send("MULTI"), command)).as(command).isTrue();
      }
      assertThat(starting.links).isEmpty();
    }
  }

  private static boolean isTaken(ProxyHarness.FakeClient client, String command) {
    client.send(command);
    return client.closed || client.session.hasUnanswered() || !client.replies().isEmpty();
  }
}
