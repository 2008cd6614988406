package io.vedette.node.proxy.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.ProcessDescriptor;
import io.vedette.node.proxy.client.shared.PeerProxies;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An operator on one proxy manages a worker on another one. */
class ProxyBroadcastTest {
  private static final Endpoint OTHER = new Endpoint("127.0.0.1", 2);

  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness other = new ProxyHarness();
  private final PeerProxies peers = proxy.registry.peers();
  private final FakeClient operator = proxy.client();
  private FakeClient worker;

  @BeforeEach
  void connectProxies() {
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    other.topology(ProxyHarness.topology(1, 1, 1));
    other.registry.idsFrom(100);
    worker = other.client();
    peers.setTransport(
        (_, request) -> CompletableFuture.completedFuture(other.local.runForPeer(request)));
    peers.onHeartbeat(
        new PeerProxies.Peer("proxy-2", OTHER, proxy.core.nowMs(), other.registry.counts()));
  }

  private String call(String... commands) {
    return operator.send(commands).replies();
  }

  @Test
  void listsAndCountsTheClientsOfBothProxies() {
    assertThat(call("CLIENT LIST")).matches("\\$\\d+\\|id=1 .*\nid=101 .*\n");
    call("HELLO 3");
    assertThat(call("CLIENT LIST")).matches("=\\d+\\|txt:id=1 .*\nid=101 .*\n");
    proxy.exchange(operator, "INFO clients", 0, "$0|");
    assertThat(operator.replies()).contains("connected_clients:2|", "proxy_clients:1|");
  }

  @Test
  void unblocksAndKillsTheWorker() {
    other.exchange(worker, "BRPOP jobs 0", 0, "+OK", "+WAITING");
    assertThat(call("CLIENT UNBLOCK 101", "CLIENT KILL 127.0.0.1:9", "CLIENT KILL a b"))
        .isEqualTo(":1|-ERR No such client|-ERR syntax error");
    assertThat(call("MULTI", "CLIENT KILL USER default", "EXEC")).endsWith("*1|:1");
    assertThat(worker.closed).isTrue();
    assertThat(operator.closed).isFalse();
  }

  @Test
  void setsClientLimits() {
    assertThat(call("CONFIG SET maxclients 5")).isEqualTo("+OK");
    assertThat(other.registry.maxClients()).isEqualTo(5);
  }

  @Test
  void aSilentProxyDoesNotFailAChangeOfClientLimits() {
    peers.setTransport((_, _) -> CompletableFuture.failedFuture(new IllegalStateException()));
    assertThat(call("CONFIG SET maxclients 5")).isEqualTo("+OK");
    assertThat(proxy.told).containsValue("5");
  }

  @Test
  void aWritePauseHoldsExecUntilUnpause() {
    worker.send("MULTI", "SET a b");
    assertThat(call("CLIENT PAUSE 9000 WRITE")).isEqualTo("+OK");
    worker.send("EXEC");
    other.exchange(other.client(), "GET a", 0, "$-1");
    other.advance(100);
    assertThat(other.link(0).received()).isEqualTo("GET a");
    assertThat(call("CLIENT UNPAUSE")).isEqualTo("+OK");
    other.advance(10);
    assertThat(other.link(0).received()).contains("SET a b");
  }

  @Test
  void aFullPauseHoldsEveryCommandUntilItExpires() {
    assertThat(call("CLIENT PAUSE 100", "PING")).isEqualTo("+OK");
    assertThat(worker.send("PING").replies()).isEmpty();
    other.advance(100);
    assertThat(worker.replies()).isEqualTo("+PONG");
  }

  @Test
  void aSilentProxyFailsChangesUntilItIsForgotten() {
    peers.setTransport((_, _) -> CompletableFuture.failedFuture(new IllegalStateException()));
    assertThat(call("CLIENT KILL USER default")).startsWith("-ERR").contains("proxy-2 (no reply)");
    assertThat(call("CLIENT LIST")).contains("id=1 ");
    assertThat(call("CLIENT KILL ID " + proxy.client().session.info().id())).isEqualTo(":1");
    proxy.advance(PeerProxies.FORGET_MS);
    assertThat(call("CLIENT UNPAUSE")).isEqualTo("+OK");

    peers.onListed(
        List.of(new ProcessDescriptor("proxy", "proxy-2", OTHER, OTHER, true)), proxy.core.nowMs());
    assertThat(call("CLIENT UNPAUSE")).as("a sentinel still hears it").startsWith("-ERR");
    peers.onListed(List.of(), proxy.core.nowMs());
    assertThat(call("CLIENT UNPAUSE")).as("it has left").isEqualTo("+OK");
  }
}
