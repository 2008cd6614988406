package io.vedette.node.proxy.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import org.junit.jupiter.api.Test;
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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExceptionDuringTheReplyPutsTheElementBackAndClosesOnlyItsClient(boolean isInAppend) {
    ProxyHarness proxy = new ProxyHarness();
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    FakeClient worker = proxy.client().send("BRPOP q 0");
    FakeClient other = proxy.client().send("GET k");
    proxy.accept();
    proxy.link(0).received();
    worker.failsToAppend = isInAppend;
    worker.failsToProbe = !isInAppend;
    proxy.link(0).reply("+OK", "*2|$1|q|$3|job", "$1|v");
    assertThat(worker.replies()).isEmpty();
    assertThat(worker.closed).isTrue();
    assertThat(worker.session.hasUnanswered()).isFalse();
    assertThat(proxy.link(0).received()).isEqualTo("RPUSH q job");
    assertThat(other.replies()).isEqualTo("$1|v");
    assertThat(other.closed).isFalse();
  }

  @Test
  void anExceptionDuringAnEarlierReplyPutsBackTheElementThatWaitsBehindIt() {
    ProxyHarness proxy = new ProxyHarness();
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    FakeClient worker = proxy.client().send("GET k", "BRPOP q 0");
    proxy.accept();
    proxy.link(0).received();
    worker.failsToAppend = true;
    proxy.link(0).reply("$1|v", "+OK", "*2|$1|q|$3|job");
    assertThat(worker.closed).isTrue();
    assertThat(proxy.link(0).received()).isEqualTo("RPUSH q job");
  }
}
