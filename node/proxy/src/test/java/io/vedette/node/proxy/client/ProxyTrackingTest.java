package io.vedette.node.proxy.client;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests client-side caching over the proxy's shared upstream connections. */
class ProxyTrackingTest {
  private static final String OF_FOO = ">2|$10|invalidate|*1|$3|foo";
  private static final String OF_ALL = ">2|$10|invalidate|_";

  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void twoShards() {
    proxy.topology(topology(2, 1, 1));
    client.send("HELLO 3");
    client.replies();
  }

  private void reads() {
    client.send("CLIENT TRACKING ON", "GET foo");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE AS 1 1 0, GET foo");
    proxy.link(1).reply("+OK", "$1|x");
    assertThat(client.replies()).isEqualTo("+OK|$1|x");
  }

  @Test
  void aChangeInvalidatesTheKeyForItsReaders() {
    ProxyHarness.FakeClient other = proxy.client();
    other.send("HELLO 3");
    other.replies();
    reads();
    other.send("SET foo 1");
    assertThat(proxy.link(1).received()).isEqualTo("SET foo 1");
    proxy.link(1).reply("+OK", ">3|$7|changed|:1|*1|$3|foo");
    assertThat(client.replies()).isEqualTo(OF_FOO);
    assertThat(other.replies()).isEqualTo("+OK");
  }

  @Test
  void anInvalidationFollowsPendingReplies() {
    reads();
    client.send("GET bar", "GET foo");
    proxy.accept();
    proxy.link(1).reply("+OK", "$1|y", ">3|$7|changed|:1|*1|$3|foo");
    assertThat(client.replies()).isEmpty();
    proxy.link(0).reply("+OK", "$1|z");
    assertThat(client.replies()).isEqualTo("$1|z|$1|y|" + OF_FOO);
  }

  @Test
  void aLostConnectionInvalidatesAllKeys() {
    reads();
    proxy.link(1).lose();
    assertThat(client.replies()).isEqualTo(OF_ALL);
  }

  @Test
  void aNewMasterInvalidatesAllKeys() {
    reads();
    proxy.topology(topology(2, 2, 2));
    assertThat(client.replies()).isEqualTo(OF_ALL);
  }

  @Test
  void prefixesAreSentToEveryShardAndAfterReconnects() {
    client.send("GET foo", "GET bar");
    proxy.accept();
    proxy.link(0).reply("$-1");
    proxy.link(1).reply("$-1");
    proxy.link(0).received();
    proxy.link(1).received();
    client.replies();
    client.send("CLIENT TRACKING ON BCAST PREFIX f");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE TRACK 1 0 0 f");
    proxy.link(0).reply("+OK");
    assertThat(client.replies()).isEmpty();
    proxy.link(1).reply("+OK");
    assertThat(client.replies()).isEqualTo("+OK");
    proxy.link(1).lose();
    client.send("GET foo");
    proxy.advance(10);
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("GET foo, VEDETTE TRACK 1 0 1 f");
  }

  @Test
  void clientCachingAppliesOnlyToTheNextCommand() {
    client.send("CLIENT TRACKING ON OPTIN", "GET foo", "CLIENT CACHING YES", "GET foo", "GET foo");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("GET foo, VEDETTE AS 1 1 0, GET foo, GET foo");
  }

  @Test
  void aBrokenRedirectIsReported() {
    ProxyHarness.FakeClient ear = proxy.client();
    ear.send("HELLO 3");
    ear.replies();
    client.send("CLIENT TRACKING ON REDIRECT 2", "GET foo");
    proxy.accept();
    proxy.link(1).reply("+OK", "$1|x", ">3|$7|changed|:1|*1|$3|foo");
    assertThat(ear.replies()).isEqualTo(OF_FOO);
    assertThat(client.replies()).isEqualTo("+OK|$1|x");
    ear.leave();
    proxy.link(1).reply(">3|$7|changed|:1|*1|$3|foo");
    assertThat(client.replies()).isEqualTo(">2|$21|tracking-redir-broken|:2");
  }
}
