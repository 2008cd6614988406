package io.vedette.node.proxy.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopologyGateTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET a",
        "SUBSCRIBE a",
        "WATCH a",
        "LASTSAVE",
        "REPLCONF rdb-only 1",
        "CONFIG GET save",
        "CONFIG REWRITE",
        "XINFO HELP",
        "ACL DELUSER a"
      })
  void aConnectionWaitsForOneTimeout(String command) {
    proxy.advance(2 * ProxyHarness.PARK_TIMEOUT_MS);
    client.send(command);
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS - 10);
    assertThat(client.replies()).isEmpty();
    proxy.advance(10);
    assertThat(client.replies()).startsWith("-LOADING");
    assertThat(client.send(command).replies()).startsWith("-LOADING");
    assertThat(proxy.client().send(command).replies()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"PING", "INFO", "ROLE", "HELLO 3", "SELECT 1", "UNSUBSCRIBE", "UNWATCH", "QUIT"})
  void localCommandsDoNotWait(String command) {
    assertThat(client.send(command).replies()).isNotEmpty().doesNotStartWith("-");
  }

  @Test
  void aHeldPipelineRunsOnceAndInOrder() {
    client.send("PING", "INCR a", "ECHO x", "INCR b");
    assertThat(client.replies()).isEqualTo("+PONG");
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("INCR a, INCR b");
    proxy.link(0).reply(":1", ":2");
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS);
    assertThat(client.replies()).isEqualTo(":1|$1|x|:2");
  }

  @Test
  void aClosedConnectionRunsNothing() {
    client.send("INCR a").session.onInputEnded();
    client.leave();
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    proxy.accept();
    assertThat(proxy.links).allMatch(link -> link.received().isEmpty());
    assertThat(client.session.state()).isEqualTo(SessionState.CLOSED);
  }
}
