package io.vedette.node.proxy.client;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ReplyBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests clients with their own write confirmation policy alongside clients without one. */
class PolicyUpstreamsTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();
  private final ProxyHarness.FakeClient other = proxy.client();

  @BeforeEach
  void oneShard() {
    proxy.topology(topology(1, 1, 1));
    proxy.exchange(other, "GET a", 0, "$-1");
    other.replies();
    usual().received();
  }

  private ProxyHarness.FakeLink usual() {
    return link(null);
  }

  private ProxyHarness.FakeLink link(ConfirmPolicy policy) {
    return proxy.links.stream()
        .filter(link ->
            link.upstream instanceof UpstreamConnection upstream && upstream.policy() == policy)
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  @Test
  void clientsWithAStricterPolicyDoNotBlockOthers() {
    client.send("CLIENT CONFIRM majority", "SET a 1");
    proxy.accept();
    assertThat(link(ConfirmPolicy.MAJORITY).received()).isEqualTo("SET a 1");
    other.send("SET a 2");
    assertThat(usual().received()).isEqualTo("SET a 2");
    usual().reply("+OK");
    assertThat(other.replies()).isEqualTo("+OK");
    link(ConfirmPolicy.MAJORITY).reply("+OK");
    assertThat(client.replies()).isEqualTo("+OK|+OK");
    client.send("CLIENT CONFIRM DEFAULT", "SET a 3", "CLIENT CONFIRM");
    assertThat(usual().received()).isEqualTo("SET a 3");
  }

  @Test
  void commandsStayInOrderAcrossAPolicyChange() {
    client.send("SET a 1", "CLIENT CONFIRM majority", "SET a 2");
    proxy.accept();
    assertThat(proxy.links)
        .noneMatch(link -> ((UpstreamConnection) link.upstream).policy() != null);
    usual().reply("+OK");
    proxy.accept();
    assertThat(link(ConfirmPolicy.MAJORITY).received()).isEqualTo("SET a 2");
  }

  @Test
  void routesUsersByThePoliciesThatTheShardPushes() {
    client.send("SET a 1");
    usual().reply(">2|$7|confirm|$20|default=disk root=no");
    client.send("SET a 2");
    assertThat(usual().received()).isEqualTo("SET a 1");
    usual().reply("+OK");
    proxy.accept();
    assertThat(link(ConfirmPolicy.DISK).received()).isEqualTo("SET a 2");
    link(ConfirmPolicy.DISK).reply("+OK", ">2|$7|confirm|$0|");
    client.send("SET a 3");
    assertThat(usual().received()).isEqualTo("SET a 3");
  }

  @Test
  void aPolicyChangeAfterWatchMakesExecReturnNull() {
    client.send("WATCH a");
    proxy.accept();
    proxy.link(0).reply("+OK");
    client.send("CLIENT CONFIRM disk", "MULTI", "SET a 1", "EXEC");
    assertThat(client.replies()).isEqualTo("+OK|+OK|+OK|+QUEUED|*-1");
  }

  @Test
  void theHandshakeFailsIfTheMasterRefusesThePolicy() {
    client.send("CLIENT CONFIRM majority", "SET a 1");
    ProxyHarness.FakeLink link = link(ConfirmPolicy.MAJORITY);
    assertThat(link.upstream.writeSetup(new ReplyBuffer())).isEqualTo(9);
    assertThat(accepts(link, "+OK\r\n")).isTrue();
    assertThat(accepts(link, "$0\r\n\r\n")).isTrue();
    assertThat(accepts(link, "+OK\r\n")).isTrue();
    assertThat(accepts(link, "+OK\r\n")).isTrue();
    assertThat(accepts(link, "+OK\r\n")).isTrue();
    assertThat(accepts(link, "+OK\r\n")).isTrue();
    assertThat(accepts(link, "$0\r\n\r\n")).isTrue();
    assertThat(accepts(link, "+OK\r\n")).isTrue();
    assertThat(accepts(link, "-NOPERM no permission\r\n")).isFalse();
  }

  private static boolean accepts(ProxyHarness.FakeLink link, String reply) {
    byte[] bytes = reply.getBytes(StandardCharsets.US_ASCII);
    return link.upstream.onSetupReply(bytes, 0, bytes.length);
  }
}
