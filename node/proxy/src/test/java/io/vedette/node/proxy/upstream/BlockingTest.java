package io.vedette.node.proxy.upstream;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Outage;
import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.service.ServiceMonitor;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests blocking commands. Key {@code bar} is on the first shard, {@code foo} on the second. */
class BlockingTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void twoShards() {
    proxy.topology(topology(2, 1, 1));
  }

  @Test
  void anImmediateResultIsReturnedWithoutBlocking() {
    client.send("BLPOP foo 0", "PING");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE BLOCK 1, BLPOP foo 0");
    proxy.link(1).reply("+OK", "*2|$3|foo|$1|a");
    assertThat(client.replies()).isEqualTo("*2|$3|foo|$1|a|+PONG");
  }

  @Test
  void aBlockedClientDoesNotDelayOthers() {
    wait("BLMPOP 5 1 foo LEFT");
    client.send("GET foo");
    ProxyHarness.FakeClient other = proxy.client().send("GET foo");
    proxy.link(1).reply("$1|1");
    assertThat(other.replies()).isEqualTo("$1|1");
    assertThat(client.replies()).isEmpty();
    proxy.link(1).reply(">3|$4|wait|:1|*2|$3|foo|*1|$1|a");
    proxy.link(1).reply("$1|2");
    assertThat(client.replies()).isEqualTo("*2|$3|foo|*1|$1|a|$1|2");
  }

  @Test
  void returnsNullOnTimeout() {
    wait("BLMOVE foo foo LEFT RIGHT 1");
    proxy.link(1).reply(">3|$4|wait|:1|*-1");
    assertThat(client.replies()).isEqualTo("*-1");
  }

  @Test
  void aBlockedClientGetsAnErrorWhenTheShardConnectionIsLost() {
    wait("BLPOP foo 0");
    proxy.link(1).lose();
    assertThat(client.replies())
        .isEqualTo(
            "-UNBLOCKED The connection to the master of shard-1 was lost while the"
                + " command was blocked: it may or may not have been executed.");
  }

  @Test
  void aRefusedCommandIsRetriedOnTheNewMaster() {
    client.send("BLPOP foo 0");
    proxy.accept();
    proxy.link(1).received();
    proxy.link(1).reply("-STALEPROXY x", "-STALEPROXY y");
    proxy.topology(topology(2, 2, 2));
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE BLOCK 1, BLPOP foo 0");
    proxy.link(1).reply("+OK", "*2|$3|foo|$1|a");
    assertThat(client.replies()).isEqualTo("*2|$3|foo|$1|a");
  }

  @Test
  void aReadInFlightIsRetriedOnTheNewMaster() {
    client.send("XREAD COUNT 1 STREAMS foo 0");
    proxy.accept();
    proxy.link(1).lose();
    proxy.topology(topology(2, 2, 2));
    proxy.accept();
    assertThat(client.replies()).isEmpty();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE BLOCK 1, XREAD COUNT 1 STREAMS foo 0");
    proxy.link(1).reply("+OK", "*-1");
    assertThat(client.replies()).isEqualTo("*-1");
  }

  @Test
  void aClientDisconnectCancelsItsWaitOnTheShard() {
    wait("BLPOP foo 0");
    client.session.onClosed();
    proxy.iterate();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 TIMEOUT");
    proxy.link(1).reply("+OK");
    proxy.link(1).reply(">3|$4|wait|:1|*-1");
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void aHalfClosedClientDoesNotBlock() {
    client.send("GET foo", "BLPOP foo 0");
    proxy.accept();
    client.session.onInputEnded();
    client.session.closeAfterReplies();
    proxy.iterate();
    assertThat(proxy.link(1).received()).endsWith("BLPOP foo 0, VEDETTE UNBLOCK 1 TIMEOUT");
    proxy.link(1).reply("$1|1", "+OK", "+WAITING", "+OK");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 TIMEOUT");
    assertThat(client.replies()).isEqualTo("$1|1");
    assertThat(client.closed).isTrue();
  }

  @Test
  void aDisconnectIsForwardedBeforeTheShardReportsBlocking() {
    client.send("BLPOP foo 0");
    proxy.accept();
    proxy.link(1).received();
    client.session.onInputEnded();
    client.leave();
    proxy.iterate();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 TIMEOUT");
    proxy.link(1).reply("+OK", "+WAITING", "+OK");
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void anExpiredPopIsNotResentForADisconnectedClient() {
    wait("BLPOP foo 0");
    client.session.onClosed();
    proxy.iterate();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 TIMEOUT");
    proxy.link(1).reply(">3|$4|wait|:1|-STALEPROXY The proxy was silent for too long.", "+OK");
    assertThat(proxy.link(1).received()).isEmpty();
    assertThat(client.session.hasUnanswered()).isFalse();
  }

  @Test
  void aBlockedClientThatHalfClosesIsDisconnected() {
    wait("BLPOP foo 0");
    client.session.onInputEnded();
    proxy.iterate();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 TIMEOUT");
    assertThat(client.replies()).isEmpty();
    assertThat(client.closed).isTrue();
  }

  @Test
  void aWaitIsCanceledIfItsClientDisconnectedBeforeItBlocked() {
    client.send("BLPOP foo 0");
    proxy.accept();
    proxy.link(1).received();
    client.session.onClosed();
    proxy.link(1).reply("+OK", "+WAITING");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 TIMEOUT");
  }

  @Test
  void theWaitOfADisconnectedClientIsCanceledOnceABusyShardResponds() {
    wait("BLPOP foo 0");
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS);
    proxy.client().send("GET foo");
    proxy.advance(UpstreamConnection.STALL_MS + 5);
    client.leave();
    ProxyHarness.FakeClient late = proxy.client().send("GET foo");
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS + 10);
    assertThat(late.replies()).startsWith("-MASTERDOWN");
    assertThat(proxy.link(1).received()).isEqualTo("GET foo");
    proxy.link(1).reply("$1|1");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 TIMEOUT");
  }

  @Test
  void aRefusedUnblockIsResentAfterTheNextHandshake() {
    wait("BLPOP foo 0");
    client.leave();
    proxy.iterate();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 TIMEOUT");
    proxy.link(1).reply("-STALEPROXY An earlier command of this connection was refused.");
    proxy.advance(50);
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 TIMEOUT");
  }

  @Test
  void theWaitOfADisconnectedClientIsNotResentAfterAReconnect() {
    wait("BLPOP foo 0");
    client.leave();
    proxy.iterate();
    proxy.link(1).lose();
    proxy.client().send("GET foo");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("GET foo");
  }

  @Test
  void clientUnblockIsForwardedToTheShard() {
    ProxyHarness.FakeClient other = proxy.client();
    long id = client.session.info().id();
    assertThat(other.send("CLIENT UNBLOCK " + id).replies()).isEqualTo(":0");
    wait("BLPOP foo 0");
    assertThat(other.send("CLIENT LIST ID " + id).replies()).contains(" flags=b ");
    assertThat(other.send("CLIENT UNBLOCK " + id, "CLIENT UNBLOCK " + id + " error").replies())
        .as("one wait is ended once")
        .isEqualTo(":1|:0");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 TIMEOUT");
    assertThat(client.replies()).isEmpty();
    proxy.link(1).reply("+OK", ">3|$4|wait|:1|*-1");
    assertThat(client.replies()).isEqualTo("*-1");
    assertThat(other.send("CLIENT LIST ID " + id).replies()).contains(" flags=N ");
    client.send("BLPOP foo 0");
    proxy.link(1).received();
    proxy.link(1).reply("+OK", "+WAITING");
    assertThat(other.send("CLIENT UNBLOCK " + id + " ERROR").replies()).isEqualTo(":1");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 2 ERROR");
  }

  @Test
  void clientUnblockRefusesWhatRedisRefuses() {
    client.send("CLIENT UNBLOCK x", "CLIENT UNBLOCK 1 x", "CLIENT UNBLOCK 1 ERROR x");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR value is not an integer or out of range"
                + "|-ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR"
                + "|-ERR unknown subcommand or wrong number of arguments for 'UNBLOCK'."
                + " Try CLIENT HELP.");
  }

  /** The element is popped only inside the cross-shard transaction. */
  @Test
  void aCrossShardMoveBlocksAtItsSource() {
    client.send("BLMOVE foo bar LEFT LEFT 0");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE AWAIT 2 LIST foo");
    proxy.link(1).reply("+WAITING");
    proxy.link(1).reply(">3|$4|wait|:2|:1");
    proxy.accept();
    assertThat(proxy.link(1).received()).startsWith("VEDETTE TRANSACT").contains("BLMOVE");
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void aBlockedMoveIsAnOutageOnlyWhileItsTransactionHangs() {
    client.send("BLMOVE foo bar LEFT LEFT 0");
    proxy.accept();
    proxy.link(1).reply("+WAITING");
    assertThat(outageAfter(2_500)).isEmpty();

    proxy.link(1).reply(">3|$4|wait|:2|:1");
    proxy.accept();
    proxy.link(1).reply("+WAITING");

    assertThat(outageAfter(2_500).map(Outage::shards)).contains(List.of("shard-1"));
  }

  private Optional<Outage> outageAfter(int delayMs) {
    proxy.advance(delayMs);
    ServiceMonitor monitor = new ServiceMonitor();
    proxy.core.traffic().flushIfDue(monitor);
    return monitor.report("proxy", 1, false, proxy.core.nowMs()).ongoing();
  }

  @Test
  void aBlockingCommandInATransactionDoesNotBlock() {
    client.send("MULTI", "BLPOP foo 0", "EXEC");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("MULTI, BLPOP foo 0, EXEC");
  }

  private void wait(String command) {
    client.send(command);
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE BLOCK 1, " + command);
    proxy.link(1).reply("+OK", "+WAITING");
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void anElementGoesBackIfTheWorkersCloseIsStillUnread() {
    ProxyHarness.FakeClient worker = proxy.client();
    worker.send("BLPOP foo 0");
    proxy.accept();
    proxy.link(1).received();
    proxy.link(1).reply("+OK", "+WAITING");
    worker.hasUnreadClose = true;
    proxy.link(1).reply(">3|$4|wait|:1|*2|$3|foo|$3|job");

    assertThat(proxy.link(1).received()).isEqualTo("LPUSH foo job");
    assertThat(worker.replies()).isEmpty();
  }

  @Test
  void aWorkerThatLeavesDuringAPausePopsNothing() {
    proxy.client().send("GET foo");
    proxy.accept();
    proxy.link(1).received();
    proxy.link(1).reply("$-1");
    proxy.client().send("CLIENT PAUSE 20 WRITE");
    ProxyHarness.FakeClient worker = proxy.client();
    worker.send("BLPOP foo 0");
    worker.hasUnreadClose = true;
    proxy.advance(40);

    assertThat(proxy.link(1).received()).doesNotContain("BLPOP");
  }
}
