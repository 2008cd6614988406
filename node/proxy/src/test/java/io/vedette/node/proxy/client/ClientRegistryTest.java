package io.vedette.node.proxy.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import org.junit.jupiter.api.Test;

class ClientRegistryTest {
  @Test
  void aDisconnectedClientIsListedUntilItsCommandsHaveFinished() {
    ProxyHarness proxy = new ProxyHarness();
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    FakeClient writer = proxy.client().send("INCR a");
    proxy.accept();
    FakeClient idle = proxy.client();

    writer.session.onClosed(proxy.registry);
    idle.session.onClosed(proxy.registry);
    assertThat(proxy.registry.all()).containsExactly(writer.session.info());
    assertThat(proxy.registry.count()).isZero();

    proxy.link(0).reply(":1");
    assertThat(proxy.registry.all()).isEmpty();
    assertThat(proxy.registry.count()).isZero();
  }
}
