package io.vedette.node.proxy.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopMaintenanceNotifierTest {
  private static final String BEGIN = ">4|$12|FAILING_OVER|:1|:9|$11|[\"shard-0\"]";
  private static final String END = ">3|$11|FAILED_OVER|:2|$11|[\"shard-0\"]";

  private final ProxyHarness proxy = new ProxyHarness();

  private ProxyHarness.FakeClient listener(String... more) {
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    ProxyHarness.FakeClient client = proxy.client();
    client.send("HELLO 3", "CLIENT MAINT_NOTIFICATIONS ON moving-endpoint-type internal-ip");
    assertThat(client.replies()).endsWith("+OK");
    client.send(more).replies();
    client.session.info().markActive(proxy.core.nowMs());
    return client;
  }

  private void pass(long ms) {
    for (long passed = 0; passed < ms; passed += 10) {
      proxy.advance(10);
    }
  }

  @Test
  void theNotificationIsSentBeforeAPendingReply() {
    ProxyHarness.FakeClient client = listener().send("SET k v");
    proxy.accept();
    proxy.link(0).reply("-READONLY This master is handing over.");
    pass(500);
    assertThat(client.replies()).isEqualTo(BEGIN);
    proxy.topology(ProxyHarness.topology(1, 2, 2));
    proxy.accept();
    proxy.link(0).reply("+OK");
    pass(500);
    assertThat(client.replies()).isEqualTo("+OK|" + END);
  }

  @ParameterizedTest
  @ValueSource(strings = {"HELLO 2", "RESET", "CLIENT MAINT_NOTIFICATIONS OFF"})
  void clientsWithoutNotificationsEnabledGetNone(String command) {
    ProxyHarness.FakeClient client = listener(command);
    proxy.topology(ProxyHarness.topology(1, 2, 2));
    pass(500);
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void anIdleConnectionIsNotifiedOnceItBecomesActive() {
    ProxyHarness.FakeClient client = listener();
    proxy.advance(60_000);
    proxy.topology(ProxyHarness.topology(1, 2, 2));
    pass(50);
    assertThat(client.replies()).isEmpty();
    client.session.info().markActive(proxy.core.nowMs());
    pass(500);
    assertThat(client.replies()).isEqualTo(BEGIN + "|" + END);
  }

  @Test
  void aNotificationEndsBeforeTheClientsRelaxedTimeoutExpires() {
    ProxyHarness.FakeClient client = listener();
    ProxyHarness.FakeClient writer = proxy.client();
    for (int i = 0; i < 19; i++) {
      writer.send("SET k v");
      pass(500);
    }
    assertThat(client.replies()).isEqualTo(BEGIN + "|" + END);
  }

  @Test
  void aProxyHandoffKeepsTheOptInAndEndsAnOpenNotification() {
    ProxyHarness.FakeClient client = listener();
    proxy.topology(ProxyHarness.topology(1, 2, 2));
    pass(50);
    proxy.core.maintenance().close();
    assertThat(client.replies()).isEqualTo(BEGIN + "|" + END);
    byte[] snapshot = SessionSnapshot.capture(client.session).toBytes();
    assertThat(SessionSnapshot.of(snapshot).maintenanceNoticesEnabled()).isTrue();
  }
}
