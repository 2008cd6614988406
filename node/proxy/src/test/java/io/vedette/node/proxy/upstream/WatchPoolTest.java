package io.vedette.node.proxy.upstream;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the reuse and closing of the upstream connections of clients that watch keys. */
class WatchPoolTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void oneShard() {
    proxy.topology(topology(1, 1, 1));
  }

  @Test
  void aRefusedTransactionIsAborted() {
    ProxyHarness.FakeLink link = transaction("SET a 1");
    link.reply("+OK", "-READONLY no", "-EXECABORT Transaction discarded because of ...");
    assertThat(client.replies()).isEqualTo("*-1");
  }

  @Test
  void aNewMasterAbortsATransaction() {
    transaction("GET a");
    proxy.topology(topology(1, 2, 2));
    proxy.advance(UpstreamConnection.DRAIN_TIMEOUT_MS);
    assertThat(client.replies()).isEqualTo("*-1");
    client.send("GET a");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("GET a");
  }

  @Test
  void connectionsAreReusedUntilTheyHaveBeenIdleForLong() {
    List<ProxyHarness.FakeClient> clients = Stream.generate(proxy::client).limit(300).toList();
    for (int round = 0; round < 3; round++) {
      clients.forEach(each -> each.send("WATCH a"));
      proxy.accept();
      proxy.links.forEach(link -> link.reply("+OK"));
      clients.forEach(each -> each.send("UNWATCH"));
      proxy.links.forEach(link -> link.reply("+OK"));
      clients.forEach(each -> assertThat(each.replies()).isEqualTo("+OK|+OK"));
    }
    assertThat(proxy.links).hasSize(300).noneMatch(link -> link.closed);
    proxy.advance(ShardState.WATCH_IDLE_MS);
    proxy.core.shards().probe();
    assertThat(proxy.links).allMatch(link -> link.closed);
  }

  /** Starts a transaction on a WATCH connection while several others are idle. */
  private ProxyHarness.FakeLink transaction(String command) {
    List<ProxyHarness.FakeClient> others = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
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

  @Test
  void theUnsentWritesOfAKilledClientDoNotMoveToTheSharedConnection() {
    client.send("WATCH k");
    proxy.accept();
    ProxyHarness.FakeLink dedicated = proxy.link(0);
    dedicated.reply("+OK");
    client.send("SET a 1");
    client.send("SET a 2");
    client.session.onClosed();
    proxy.iterate();
    proxy.accept();
    assertThat(proxy.links).noneMatch(link -> link.received().contains("SET a 2"));
  }
}
