package io.vedette.node.proxy.upstream;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.node.proxy.local.ProxyHarness.FakeLink;
import io.vedette.node.proxy.upstream.link.ReconnectBackoff;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the clients that share an upstream connection with a long script. */
class CommandsBehindScriptTest {
  private static final String BUSY = "-BUSY script";
  private static final String STALE = "-STALEPROXY refused";
  private static final String EXEC_REFUSED = "-EXECABORT Transaction discarded because of: ";

  private final ProxyHarness proxy = new ProxyHarness();
  private final FakeClient scripting = proxy.client();
  private final FakeClient other = proxy.client();

  @BeforeEach
  void oneShard() {
    proxy.topology(topology(1, 1, 1));
  }

  private static String busyPush(int repliesAhead) {
    return ">3|$4|busy|:" + repliesAhead + "|" + BUSY;
  }

  private FakeLink connect() {
    proxy.accept();
    proxy.link(0).received();
    return proxy.link(0);
  }

  @Test
  void waitingAndNewCommandsAreRejectedAndNeverSent() {
    scripting.send("EVAL s 0");
    FakeLink master = connect();
    other.send("INCR a");
    proxy.advance(UpstreamConnection.STALL_MS + 5);

    master.reply(busyPush(0));
    assertThat(other.replies()).isEqualTo(BUSY);
    assertThat(other.send("BLPOP a 0").replies()).isEqualTo(BUSY);
    assertThat(other.send("MULTI", "INCR a", "EXEC").replies())
        .isEqualTo("+OK|+QUEUED|" + EXEC_REFUSED + "BUSY script");
    assertThat(proxy.core.bufferLimit().bytes()).isZero();

    master.reply(":7");
    other.send("GET a");
    proxy.advance(ReconnectBackoff.REFUSED_RETRY_MS);
    proxy.accept();
    assertThat(scripting.replies()).isEqualTo(":7");
    assertThat(master.received()).isEqualTo("GET a");
  }

  @Test
  void onlyCommandsSentBehindTheScriptAreRejected() {
    FakeClient ahead = proxy.client();
    ahead.send("MULTI", "INCR a", "EXEC").replies();
    scripting.send("SELECT 1", "EVAL s 0").replies();
    other.send("MULTI", "INCR b", "EXEC", "INCR c").replies();
    FakeLink master = connect();

    master.reply(busyPush(4));
    assertThat(ahead.replies()).isEmpty();
    assertThat(other.replies()).isEqualTo(EXEC_REFUSED + "BUSY script|" + BUSY);

    master.reply("+OK", "+QUEUED", "*1|:1", "+OK", ":7", STALE, STALE, STALE, STALE, STALE);
    proxy.advance(ReconnectBackoff.REFUSED_RETRY_MS);
    proxy.accept();
    assertThat(ahead.replies()).isEqualTo("*1|:1");
    assertThat(scripting.replies()).isEqualTo(":7");
    assertThat(other.replies()).isEmpty();
    assertThat(master.received()).isEmpty();
  }

  @Test
  void theClientOfABusyScriptHasItsLaterCommandsRunWithoutATimeout() {
    scripting.send("EVAL s 0", "INCR a");
    FakeLink master = connect();
    master.reply(busyPush(0));
    scripting.send("INCR b");
    proxy.advance(3 * ProxyHarness.PARK_TIMEOUT_MS);

    master.reply(":7", STALE);
    proxy.advance(ReconnectBackoff.REFUSED_RETRY_MS);
    proxy.accept();
    assertThat(master.received()).isEqualTo("INCR a, INCR b");
    master.reply(":1", ":2");
    assertThat(scripting.replies()).isEqualTo(":7|:1|:2");
  }

  @Test
  void aBusyReadOnlyScriptIsNotResent() {
    scripting.send("EVAL_RO s 0", "GET a");
    connect().reply(busyPush(0));
    proxy.advance(UpstreamConnection.STALL_MS + 5);

    proxy.topology(topology(1, 2, 2));
    proxy.accept();

    assertThat(proxy.link(0).received()).isEqualTo("GET a");
    assertThat(scripting.replies()).startsWith("-UNKNOWN ").contains("script was busy");
  }

  @Test
  void aNewMasterGetsNewCommandsButNoRejectedOnes() {
    scripting.send("EVAL s 0");
    other.send("GET a");
    connect().reply(busyPush(0));
    assertThat(other.replies()).isEqualTo(BUSY);
    proxy.advance(UpstreamConnection.STALL_MS + 5);

    proxy.topology(topology(1, 2, 2));
    other.send("GET b");
    proxy.accept();
    assertThat(scripting.replies()).startsWith("-UNKNOWN ");
    assertThat(proxy.link(0).received()).isEqualTo("GET b");
  }
}
