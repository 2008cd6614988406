package io.vedette.node.proxy.blocking;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests blocking pops across two shards. Key {@code bar} is on the first, {@code foo} on the
 * second.
 */
class MultiShardWaitsTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void twoShards() {
    proxy.topology(topology(2, 1, 1));
  }

  private void wait(String command) {
    client.send(command);
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE AWAIT 2 LIST bar");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE AWAIT 3 LIST foo");
    proxy.link(0).reply("+WAITING");
    proxy.link(1).reply("+WAITING");
    assertThat(client.replies()).isEmpty();
  }

  private static SlotSet slotOfFoo() {
    int slot = KeyPlacement.DEFAULT.slotOf("foo".getBytes(StandardCharsets.US_ASCII), 0, 3);
    return SlotSet.of(List.of(new SlotRange(slot, slot)));
  }

  private boolean isMarkedBlocked() {
    return proxy
        .client()
        .send("CLIENT LIST ID " + client.session.info().id())
        .replies()
        .contains(" flags=b ");
  }

  @Test
  void popsFromTheShardThatHasAnElement() {
    wait("BLPOP foo bar 0");
    client.send("PING");
    assertThat(isMarkedBlocked()).isTrue();
    proxy.link(1).reply(">3|$4|wait|:3|:1");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE UNBLOCK 2 TIMEOUT");
    assertThat(proxy.link(1).received())
        .isEqualTo("MULTI, BLPOP foo 0, EXEC, VEDETTE UNBLOCK 3 TIMEOUT");
    proxy.link(0).reply("+OK", ">3|$4|wait|:2|*-1");
    proxy.link(1).reply("+OK", "+QUEUED", "*1|*2|$3|foo|$1|a", "+OK");
    assertThat(client.replies()).isEqualTo("*2|$3|foo|$1|a|+PONG");
    assertThat(isMarkedBlocked()).isFalse();
  }

  @Test
  void aClientThatLosesTheRaceStaysBlocked() {
    wait("BLMPOP 0 2 foo bar LEFT COUNT 2");
    proxy.link(1).reply(">3|$4|wait|:3|:1");
    assertThat(proxy.link(1).received()).startsWith("MULTI, BLMPOP 0 1 foo LEFT COUNT 2, EXEC");
    proxy.link(1).reply("+OK", "+QUEUED", "*1|*-1", "+OK");
    assertThat(client.replies()).isEmpty();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE AWAIT 5 LIST foo");
    proxy.link(0).received();
    proxy.link(0).reply("+OK", ">3|$4|wait|:2|*-1");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE AWAIT 4 LIST bar");
  }

  @Test
  void repliesInTheClientsProtocolVersion() {
    client.send("HELLO 3");
    client.replies();
    client.send("BZMPOP 0.1 2 foo bar MIN");
    proxy.accept();
    proxy.link(0).reply("+WAITING");
    proxy.link(1).reply(":1");
    proxy.link(1).reply("+OK", "+QUEUED", "*1|_", "+OK");
    proxy.link(0).reply("+OK", ">3|$4|wait|:2|_");
    proxy.link(0).reply("+WAITING");
    proxy.link(1).reply("+WAITING");
    proxy.advance(95);
    assertThat(client.replies()).isEmpty();
    proxy.advance(10);
    assertThat(client.replies()).isEqualTo("_");
  }

  @Test
  void popsFromTheFirstKeyWhenSeveralAreNonEmpty() {
    client.send("BZPOPMIN bar foo 0");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE AWAIT 3 ZSET foo");
    proxy.link(1).reply(":1");
    assertThat(proxy.link(1).received()).isEmpty();
    proxy.link(0).received();
    proxy.link(0).reply(":1");
    assertThat(proxy.link(0).received()).startsWith("MULTI, BZPOPMIN bar 0, EXEC");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 3 TIMEOUT");
  }

  @Test
  void anUnresponsiveShardDelaysPopsFromLaterKeysOnlyOnce() {
    client.send("BLPOP bar foo 0");
    proxy.accept();
    proxy.link(1).received();
    proxy.link(1).reply(":1");
    proxy.advance(MultiShardPop.SLOW_MASTER_TIMEOUT_MS - 5);
    assertThat(proxy.link(1).received()).isEmpty();
    proxy.advance(10);
    assertThat(proxy.link(1).received()).startsWith("MULTI, BLPOP foo 0, EXEC");
    proxy.link(1).reply("+OK", "+QUEUED", "*1|*2|$3|foo|$1|a", "+OK");
    assertThat(client.replies()).isEqualTo("*2|$3|foo|$1|a");
    client.send("BLPOP bar foo 0");
    proxy.link(1).received();
    proxy.link(1).reply(":1");
    assertThat(proxy.link(1).received()).startsWith("MULTI, BLPOP foo 0, EXEC");
  }

  @Test
  void aShardWithoutAMasterIsSkippedSooner() {
    client.send("BLPOP bar foo 0");
    proxy.link(1).accept();
    proxy.link(1).received();
    proxy.link(1).reply(":1");
    proxy.advance(MultiShardPop.WAIT_TIMEOUT_MS + 5);
    assertThat(proxy.link(1).received()).startsWith("MULTI, BLPOP foo 0, EXEC");
  }

  @Test
  void aWaitEndsOnTimeoutOrClientUnblock() {
    wait("BRPOP foo bar 0.5");
    proxy.advance(495);
    assertThat(client.replies()).isEmpty();
    proxy.advance(10);
    assertThat(client.replies()).isEqualTo("*-1");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE UNBLOCK 2 TIMEOUT");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 3 TIMEOUT");
    proxy.link(0).reply("+OK", ">3|$4|wait|:2|*-1");
    proxy.link(1).reply("+OK", ">3|$4|wait|:3|*-1");
    client.send("BRPOP foo bar 0");
    proxy.link(0).reply("+WAITING");
    proxy.link(1).reply("+WAITING");
    long id = client.session.info().id();
    ProxyHarness.FakeClient other = proxy.client();
    assertThat(other.send("CLIENT UNBLOCK " + id + " ERROR").replies()).isEqualTo(":1");
    assertThat(client.replies()).isEqualTo("-UNBLOCKED client unblocked via CLIENT UNBLOCK");
    assertThat(other.send("CLIENT UNBLOCK " + id).replies()).isEqualTo(":0");
  }

  @Test
  void nothingIsPoppedForADisconnectedClient() {
    wait("BLPOP foo bar 0");
    client.leave();
    proxy.iterate();
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE UNBLOCK 2 TIMEOUT");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 3 TIMEOUT");
    proxy.link(1).reply(">3|$4|wait|:3|:1");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 3 TIMEOUT");
  }

  @Test
  void aHalfClosedClientPopsWithoutBlocking() {
    client.send("BLPOP foo bar 0");
    proxy.accept();
    client.session.onInputEnded();
    client.session.closeAfterReplies();
    proxy.link(0).reply("+WAITING");
    proxy.link(1).reply(":1");
    proxy.link(1).reply("+OK", "+QUEUED", "*1|*2|$3|foo|$1|a", "+OK");
    assertThat(client.replies()).isEqualTo("*2|$3|foo|$1|a");
    proxy.link(0).reply("+OK", ">3|$4|wait|:2|*-1");
    ProxyHarness.FakeClient late = proxy.client().send("BLPOP foo bar 0");
    late.session.onInputEnded();
    late.session.closeAfterReplies();
    proxy.link(0).received();
    proxy.link(0).reply("+WAITING");
    proxy.link(1).reply("+WAITING");
    assertThat(late.closed).isTrue();
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE UNBLOCK 5 TIMEOUT");
  }

  @Test
  void aWaitIsResentToTheNewMaster() {
    wait("BLPOP foo bar 0");
    proxy.link(1).lose();
    proxy.topology(topology(2, 2, 2));
    proxy.advance(20);
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE AWAIT 4 LIST foo");
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void aPopWithAnUnknownOutcomeReturnsAnError() {
    wait("BLPOP foo bar 0");
    proxy.link(1).reply(">3|$4|wait|:3|:1");
    proxy.link(1).lose();
    proxy.topology(topology(2, 2, 2));
    proxy.accept();
    assertThat(client.replies()).startsWith("-UNKNOWN");
  }

  @Test
  void aBlockedClientFollowsItsKeys() {
    wait("BLPOP foo bar 0");
    proxy.topology(ProxyHarness.moved(topology(2, 1, 1), slotOfFoo(), 1, 0, 2));
    proxy.link(1).reply(">3|$4|wait|:3|-STALEPROXY MOVED");
    proxy.advance(20);
    proxy.accept();
    proxy.advance(20);
    assertThat(proxy.link(0).received()).endsWith("VEDETTE AWAIT 4 LIST foo");
  }

  /** {@code a} and {@code foo} are in the second shard at first. */
  @Test
  void aWaitIsSplitWhenItsKeysMoveApart() {
    client.send("BLPOP a foo 10");
    proxy.accept();
    proxy.link(1).received();
    proxy.link(1).reply("+OK", "+WAITING");
    proxy.advance(4000);
    proxy.topology(ProxyHarness.moved(topology(2, 1, 1), slotOfFoo(), 1, 0, 2));
    proxy.link(1).reply(">3|$4|wait|:1|-STALEPROXY MOVED");
    proxy.accept();
    proxy.advance(20);
    proxy.accept();
    assertThat(proxy.link(1).received())
        .isEqualTo("VEDETTE UNBLOCK 1 ERROR, VEDETTE AWAIT 3 LIST a");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE AWAIT 2 LIST foo");
    proxy.link(0).reply("+WAITING");
    proxy.link(1).reply("+OK", "+WAITING");
    assertThat(isMarkedBlocked()).isTrue();
    proxy.advance(5900);
    assertThat(client.replies()).isEmpty();
    proxy.advance(200);
    assertThat(client.replies()).isEqualTo("*-1");
    assertThat(isMarkedBlocked()).isFalse();
  }

  @Test
  void aBlockedMoveIsExecutedAfterItsDestinationMovesToAnotherShard() {
    client.send("BLMOVE a foo LEFT RIGHT 10");
    proxy.accept();
    proxy.link(1).reply("+OK", "+WAITING");
    proxy.topology(ProxyHarness.moved(topology(2, 1, 1), slotOfFoo(), 1, 0, 2));
    proxy.link(1).reply(">3|$4|wait|:1|-STALEPROXY MOVED");
    proxy.accept();
    proxy.advance(20);
    proxy.accept();
    assertThat(proxy.link(1).received()).endsWith("VEDETTE AWAIT 2 LIST a");
    proxy.link(1).reply("+OK", ":1");
    proxy.accept();
    assertThat(proxy.link(1).received()).startsWith("VEDETTE TRANSACT").contains("BLMOVE");
  }

  @Test
  void anErrorFromOneShardEndsTheWaitOnAll() {
    client.send("BLPOP foo bar 0");
    proxy.accept();
    proxy.link(0).reply("-ERR syntax error");
    assertThat(client.replies()).isEqualTo("-ERR syntax error");
    proxy.link(1).received();
    proxy.link(1).reply("+WAITING");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 3 TIMEOUT");
  }

  /** The client gets the entries from all shards. Key {@code a} is on the second shard. */
  @Test
  void aStreamReadBlocksOnAllShards() {
    client.send("XREADGROUP GROUP g c COUNT 2 BLOCK 900 STREAMS foo bar a > > 0");
    proxy.accept();
    assertThat(proxy.link(0).received())
        .isEqualTo("VEDETTE BLOCK 2, XREADGROUP GROUP g c COUNT 2 BLOCK 0 STREAMS bar >");
    assertThat(proxy.link(1).received())
        .isEqualTo("VEDETTE BLOCK 3, XREADGROUP GROUP g c COUNT 2 BLOCK 0 STREAMS foo a > 0");
    proxy.link(0).reply("+OK", "+WAITING");
    assertThat(isMarkedBlocked()).isFalse();
    proxy.link(1).reply("+OK", "+WAITING");
    assertThat(isMarkedBlocked()).isTrue();
    proxy.link(0).reply(">3|$4|wait|:2|*1|*2|$3|bar|*0");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 3 TIMEOUT");
    assertThat(client.replies()).isEmpty();
    proxy.link(1).reply("+OK", ">3|$4|wait|:3|*2|*2|$3|foo|*0|*2|$1|a|*0");
    assertThat(client.replies()).isEqualTo("*3|*2|$3|foo|*0|*2|$3|bar|*0|*2|$1|a|*0");
    assertThat(isMarkedBlocked()).isFalse();
  }

  @Test
  void aRetriedStreamReadStartsWhereItFirstBlocked() {
    client.send("XREAD BLOCK 0 STREAMS foo bar a 3-0 $ $");
    proxy.accept();
    proxy.link(0).reply("+OK", "+WAITING 5 1-1");
    proxy.link(1).reply("+OK", "+WAITING 7 2-2");
    proxy.link(1).received();
    proxy.link(1).reply(">3|$4|wait|:3|-UNBLOCKED force unblock from blocking operation");
    proxy.advance(20);
    assertThat(proxy.link(1).received()).endsWith("XREAD BLOCK 0 STREAMS foo a 3-0 2-2");
  }

  @Test
  void aRetriedReadOfTheLastEntryMissesNoEntry() {
    client.send("XREAD BLOCK 0 STREAMS foo bar a + + $");
    proxy.accept();
    proxy.link(0).reply("+OK", "+WAITING");
    proxy.link(1).reply("+OK", "+WAITING 7 2-2");
    proxy.link(1).received();
    proxy.link(1).reply(">3|$4|wait|:3|-UNBLOCKED force unblock from blocking operation");
    proxy.advance(20);
    assertThat(proxy.link(1).received()).endsWith("XREAD BLOCK 0 STREAMS foo a 0-0 2-2");
  }

  @Test
  void anUnresponsiveShardDelaysAStreamReadOnlyOnce() {
    client.send("XREAD BLOCK 0 STREAMS foo bar 0 0");
    proxy.accept();
    proxy.link(0).reply("+OK", "*1|*2|$3|bar|*0");
    proxy.advance(150);
    assertThat(client.replies()).isEmpty();
    proxy.advance(300);
    assertThat(client.replies()).isEqualTo("*1|*2|$3|bar|*0");
    proxy.link(1).reply("+OK", "+WAITING");
    assertThat(proxy.link(1).received()).endsWith("VEDETTE UNBLOCK 3 TIMEOUT");
    proxy.link(1).reply("+OK", ">3|$4|wait|:3|*-1");
  }

  @Test
  void aStreamReadTimesOutOrReturnsAShardsError() {
    client.send("XREAD BLOCK 500 STREAMS foo bar 0 0");
    proxy.accept();
    proxy.link(0).reply("+OK", "+WAITING");
    proxy.link(1).reply("+OK", "+WAITING");
    proxy.advance(510);
    assertThat(proxy.link(0).received()).endsWith("VEDETTE UNBLOCK 2 TIMEOUT");
    proxy.link(0).reply("+OK", ">3|$4|wait|:2|*-1");
    proxy.link(1).reply("+OK", ">3|$4|wait|:3|*-1");
    assertThat(client.replies()).isEqualTo("*-1");
    client.send("XREAD BLOCK 500 STREAMS foo bar 0 0");
    proxy.link(0).reply("+OK", "-WRONGTYPE no stream");
    proxy.link(1).reply("+OK", "+WAITING");
    proxy.link(1).reply("+OK", ">3|$4|wait|:6|*-1");
    assertThat(client.replies()).isEqualTo("-WRONGTYPE no stream");
  }

  @Test
  void wrongArgumentsAreRefusedAsByRedis() {
    client.send(
        "BLPOP foo bar x",
        "BLPOP foo bar -1",
        "BLMPOP 0 2 foo bar UP",
        "BZMPOP 0 2 foo bar MIN COUNT 0",
        "BLMPOP x 2 foo bar LEFT");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR timeout is not a float or out of range"
                + "|-ERR timeout is negative"
                + "|-ERR syntax error"
                + "|-ERR count should be greater than 0"
                + "|-ERR timeout is not a float or out of range");
  }

  @Test
  void aBlockingPopWaitsForEarlierCommandsOfItsClient() {
    client.send("RPUSH foo a", "BLPOP foo bar 0");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("RPUSH foo a");
    proxy.link(1).reply(":1");
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE AWAIT 3 LIST foo");
  }

  @Test
  void aConsumerGetsEntriesWhoseConfirmationIsSlow() {
    client.send("XREADGROUP GROUP g c BLOCK 100 STREAMS foo bar > >");
    proxy.accept();
    proxy.link(0).reply("+OK", "+WAITING");
    proxy.link(1).reply("+OK", "+WAITING");
    proxy.advance(150);
    proxy.link(1).reply("+OK", ">3|$4|wait|:3|*-1");
    proxy.advance(1_500);
    assertThat(client.replies()).isEmpty();

    proxy.link(0).reply(">3|$4|wait|:2|*1|*2|$3|bar|*0", "+OK");
    assertThat(client.replies()).isEqualTo("*1|*2|$3|bar|*0");
  }

  @Test
  void aConsumerDoesNotWaitForAShardThatHasNotReceivedItsRead() {
    proxy.exchange(client, "GET bar", 0, "$-1");
    client.replies();
    client.send("XREADGROUP GROUP g c BLOCK 0 STREAMS foo bar > >");
    proxy.link(0).reply("+OK", "*1|*2|$3|bar|*0");
    proxy.advance(250);
    proxy.advance(250);
    assertThat(client.replies()).isEqualTo("*1|*2|$3|bar|*0");
    proxy.accept();
    assertThat(proxy.link(1).received()).doesNotContain("XREADGROUP");
  }
}
