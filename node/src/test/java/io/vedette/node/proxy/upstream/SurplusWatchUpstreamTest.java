package io.vedette.node.proxy.upstream;

import static io.vedette.node.proxy.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.ProxyHarness;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the closing of surplus WATCH connections. Only a limited number are kept for reuse, so the
 * reply that ends a client's transaction can also close its upstream connection.
 */
class SurplusWatchUpstreamTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void oneShard() {
    proxy.topology(topology(1, 1, 1));
  }

  @Test
  void aRefusedTransactionEndsASurplusConnection() {
    ProxyHarness.FakeLink surplus = transactionOnSurplusConnection("SET a 1");
    surplus.reply("+OK", "-READONLY no", "-EXECABORT Transaction discarded because of ...");
    assertThat(client.replies()).isEqualTo("*-1");
    assertThat(surplus.closed).isTrue();
  }

  @Test
  void aNewMasterEndsASurplusConnection() {
    transactionOnSurplusConnection("GET a");
    proxy.topology(topology(1, 2, 2));
    proxy.advance(UpstreamConnection.DRAIN_TIMEOUT_MS);
    assertThat(client.replies()).isEqualTo("*-1");
    client.send("GET a");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("GET a");
  }

  /** Begins a transaction on a connection beside as many idle ones as are kept. */
  private ProxyHarness.FakeLink transactionOnSurplusConnection(String command) {
    List<ProxyHarness.FakeClient> others = new ArrayList<>();
    for (int i = 0; i < ShardState.MAX_IDLE_WATCH_LANES; i++) {
      others.add(proxy.client());
      proxy.exchange(others.get(i), "WATCH a", 0, "+OK");
    }
    proxy.exchange(client, "WATCH a", 0, "+OK");
    for (int i = 0; i < others.size(); i++) {
      others.get(i).send("UNWATCH");
      proxy.links.get(i).reply("+OK");
    }
    client.send("MULTI", command, "EXEC");
    client.replies();
    return proxy.link(0);
  }
}
