package io.vedette.node.proxy.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UndeliveredPopsTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anElementThatWasPoppedAtOnceReturnsOnlyIfTheClientRejectsTheReply(boolean isReset) {
    ProxyHarness proxy = new ProxyHarness();
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    FakeClient worker = proxy.client().send("BRPOP q 0");
    proxy.accept();
    proxy.link(0).received();
    worker.hasUnreadClose = true;
    proxy.link(0).reply("+OK", "*2|$1|q|$3|job");
    assertThat(worker.replies()).isEqualTo("*2|$1|q|$3|job");
    worker.isReset = isReset;
    proxy.advance(200);
    assertThat(proxy.link(0).received()).isEqualTo(isReset ? "RPUSH q job" : "");
    assertThat(worker.session.hasUnanswered()).isFalse();
  }
}
