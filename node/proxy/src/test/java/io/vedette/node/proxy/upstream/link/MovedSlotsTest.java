package io.vedette.node.proxy.upstream.link;

import static io.vedette.node.proxy.local.ProxyHarness.moved;
import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests routing when the slot of {@code foo} moves from the second shard to the first. */
class MovedSlotsTest {
  private static final String STALE = "-STALEPROXY An earlier command was refused.";
  private static final String SEALED = "-READONLY This master is handing over.";

  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();
  private final Topology before = topology(2, 1, 1);
  private final Topology after = moved(before, slotOf("foo"), 1, 0, 2);

  private static SlotSet slotOf(String key) {
    byte[] bytes = key.getBytes(StandardCharsets.US_ASCII);
    int slot = KeyPlacement.DEFAULT.slotOf(bytes, 0, bytes.length);
    return SlotSet.of(List.of(new SlotRange(slot, slot)));
  }

  @BeforeEach
  void twoShards() {
    proxy.topology(before);
  }

  /** Connects to both shards and completes one command on each. */
  private void connect() {
    client.send("GET foo", "GET bar");
    proxy.accept();
    proxy.link(1).reply("$-1");
    proxy.link(0).reply("$-1");
    proxy.link(0).received();
    proxy.link(1).received();
    client.replies();
  }

  @Test
  void refusedWritesFollowTheirKeysOverTheSameConnections() {
    connect();
    client.send("SET foo 1", "SET {foo}2 2", "GET foo");
    assertThat(proxy.link(1).received()).isEqualTo("SET foo 1, SET {foo}2 2, GET foo");
    proxy.link(1).reply("+OK", SEALED);
    proxy.topology(after);
    proxy.link(1).reply(STALE);
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SET {foo}2 2, GET foo");
    proxy.link(0).reply("+OK", "$1|1");
    assertThat(client.replies()).isEqualTo("+OK|+OK|$1|1");
    assertThat(proxy.links).hasSize(2);
    assertThat(proxy.core.bufferLimit().bytes()).isZero();
  }

  @Test
  void aWriteInFlightIsAnsweredHoweverLongItTakes() {
    connect();
    client.send("SET foo 1");
    proxy.topology(after);
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS);
    proxy.link(1).reply("+OK");
    assertThat(client.replies()).isEqualTo("+OK");
  }

  @Test
  void laterCommandsWaitUntilRefusedCommandsAreRetried() {
    connect();
    client.send("SET foo 1");
    proxy.link(1).received();
    proxy.topology(after);
    client.send("SET foo 2", "GET foo");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEmpty();
    proxy.link(1).reply(STALE);
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SET foo 1, SET foo 2, GET foo");
    proxy.link(0).reply("+OK", "+OK", "$1|2");
    assertThat(client.replies()).isEqualTo("+OK|+OK|$1|2");
  }

  @Test
  void reroutedCommandsAreSplitOrRunAsTransactions() {
    String near = near("foo");
    connect();
    client.send("MSET foo 1 " + near + " 2", "MGET " + near + " foo", "RENAME foo " + near);
    proxy.link(1).received();
    proxy.topology(after);
    proxy.link(1).reply(STALE, STALE, STALE);
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("MSET foo 1, MGET foo");
    assertThat(proxy.link(1).received()).isEqualTo("MSET " + near + " 2, MGET " + near);
    proxy.link(0).reply("+OK", "*1|$1|1");
    proxy.link(1).reply("+OK", "*1|$1|2");
    assertThat(client.replies()).isEqualTo("+OK|*2|$1|2|$1|1");
    proxy.advance(10);
    proxy.accept();
    assertThat(proxy.link(0).received()).startsWith("VEDETTE TRANSACT").contains("RENAME");
  }

  @Test
  void laterCommandsWaitForACommandThatIsRetriedAsATransaction() {
    refuseAfterMove("RENAME foo " + near("foo"), "GET foo");

    assertThat(proxy.link(0).received()).contains("RENAME").doesNotContain("GET foo");
  }

  @Test
  void aStreamReadWithoutBlockBecomesATransaction() {
    refuseAfterMove("XREAD STREAMS foo " + near("foo") + " 0 0");

    assertThat(proxy.link(0).received()).startsWith("VEDETTE TRANSACT").contains("XREAD");
  }

  @Test
  void aMalformedBlockingCommandGetsItsErrorAfterItsKeysWereSeparated() {
    refuseAfterMove("BLPOP foo " + near("foo") + " never");

    assertThat(client.replies()).startsWith("-ERR timeout is not a float");
  }

  /** Refuses two requests: two commands, or a blocking command and its preface. */
  private void refuseAfterMove(String... commands) {
    connect();
    client.send(commands);
    proxy.link(1).received();
    proxy.topology(after);
    proxy.link(1).reply(STALE, STALE);
    proxy.accept();
    proxy.advance(10);
    proxy.accept();
  }

  /** A fragment of a split command may have to be split again. */
  @Test
  void multiKeyCommandsAreSplitAgainAfterASlotMoves() {
    String near = near("foo");
    connect();
    client.send("MGET " + near + " bar foo " + near, "DEL foo bar " + near);
    assertThat(proxy.link(1).received())
        .isEqualTo("MGET " + near + " foo " + near + ", DEL foo " + near);
    assertThat(proxy.link(0).received()).isEqualTo("MGET bar, DEL bar");
    proxy.topology(after);
    proxy.link(1).reply(STALE, STALE);
    proxy.link(0).reply("*1|$1|b", ":1");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("MGET foo, DEL foo");
    proxy.link(0).reply("*1|$1|f", ":1");
    assertThat(proxy.link(1).received()).isEqualTo("MGET " + near + " " + near + ", DEL " + near);
    proxy.link(1).reply("*2|$1|n|$1|n", ":1");
    assertThat(client.replies()).isEqualTo("*4|$1|n|$1|b|$1|f|$1|n|:3");
  }

  @Test
  void sentAndQueuedTransactionsAreReroutedWhole() {
    connect();
    ProxyHarness.FakeClient other = proxy.client();
    other.send("MULTI", "SET foo 1");
    client.send("MULTI", "INCR foo", "EXEC");
    proxy.link(1).received();
    proxy.topology(after);
    proxy.link(1).reply(STALE, STALE, STALE);
    other.send("SET bar 1", "EXEC");
    proxy.accept();
    assertThat(proxy.link(0).received())
        .isEqualTo("MULTI, INCR foo, EXEC, MULTI, SET foo 1, SET bar 1, EXEC");
    proxy.link(0).reply("+OK", "+QUEUED", "*1|:1", "+OK", "+QUEUED", "+QUEUED", "*2|+OK|+OK");
    assertThat(client.replies()).isEqualTo("+OK|+QUEUED|*1|:1");
    assertThat(other.replies()).isEqualTo("+OK|+QUEUED|+QUEUED|*2|+OK|+OK");
  }

  @Test
  void execAnswersNullWhenWatchedKeysMayHaveMoved() {
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    client.replies();
    proxy.topology(after);
    client.send("WATCH bar", "MULTI", "SET foo 2", "EXEC", "SET foo 3");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SET foo 3");
    proxy.link(0).reply("+OK");
    assertThat(client.replies()).isEqualTo("+OK|+OK|+QUEUED|*-1|+OK");
  }

  /** The fenced master rejects handshakes until it learns its new epoch. */
  @Test
  void retriesAMasterThatLearnsItsEpochLate() {
    connect();
    ProxyHarness.FakeLink link = proxy.link(1);
    String near = near("foo");
    client.send("SET " + near + " 1");
    link.received();
    link.reply(SEALED);
    proxy.advance(ReconnectBackoff.REFUSED_RETRY_MS + 5);
    link.refuse();
    proxy.topology(after);
    assertThat(link.ready).isFalse();
    link.refuse();
    proxy.advance(30);
    assertThat(link.ready).isFalse();
    assertThat(link.target.epoch()).isEqualTo(2);
    link.accept();
    assertThat(link.received()).isEqualTo("SET " + near + " 1");
    link.reply("+OK");
    assertThat(client.replies()).isEqualTo("+OK");
    assertThat(proxy.links).hasSize(2);
  }

  /** Another key of the second shard. */
  private String near(String key) {
    for (int i = 0; ; i++) {
      String other = "k" + i;
      if (!slotOf(other).equals(slotOf(key))
          && before.shards().get(1).slots().intersects(slotOf(other))) {
        return other;
      }
    }
  }

  @Test
  void aWaitMovesWithItsKeyAndKeepsItsDeadline() {
    client.send("BLPOP foo 5");
    proxy.accept();
    proxy.link(1).reply("+OK", "+WAITING");
    proxy.link(1).received();
    proxy.advance(1500);
    proxy.topology(after);
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 ERROR");
    proxy.link(1).reply("+OK", ">3|$4|wait|:1|-UNBLOCKED client unblocked via CLIENT UNBLOCK");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE BLOCK 1, BLPOP foo 3.500");
    proxy.link(0).reply("+OK", "+WAITING", ">3|$4|wait|:1|*2|$3|foo|$1|a");
    assertThat(client.replies()).isEqualTo("*2|$3|foo|$1|a");
  }

  @Test
  void aClientServedBeforeTheMoveIsNotServedAgain() {
    client.send("BLPOP foo 0", "GET foo");
    proxy.accept();
    proxy.link(1).reply("+OK", "+WAITING");
    proxy.topology(after);
    proxy.link(1).reply(">3|$4|wait|:1|*2|$3|foo|$1|a");
    proxy.accept();
    proxy.link(1).reply("+OK");
    assertThat(proxy.link(0).received()).isEqualTo("GET foo");
    assertThat(client.replies()).isEqualTo("*2|$3|foo|$1|a");
  }

  @Test
  void aMovedStreamReadBlocksForItsRemainingTimeout() {
    client.send("XREAD BLOCK 700 STREAMS foo 5-0");
    proxy.accept();
    proxy.link(1).reply("+OK", "+WAITING");
    proxy.advance(200);
    proxy.link(1).reply(">3|$4|wait|:1|" + STALE);
    proxy.topology(after);
    proxy.link(1).reply(STALE, STALE);
    proxy.accept();
    assertThat(proxy.link(0).received())
        .isEqualTo("VEDETTE BLOCK 1, XREAD BLOCK 500 STREAMS foo 5-0");
  }

  @Test
  void aMovedStreamReadStartsWhereItFirstBlocked() {
    client.send("XREAD BLOCK 0 STREAMS foo $");
    proxy.accept();
    proxy.link(1).reply("+OK", "+WAITING 5 7-1");
    proxy.link(1).reply(">3|$4|wait|:1|" + STALE);
    proxy.topology(after);
    proxy.link(1).reply(STALE, STALE);
    proxy.accept();
    assertThat(proxy.link(0).received())
        .isEqualTo("VEDETTE BLOCK 1, XREAD BLOCK 0 STREAMS foo 7-1");
  }

  @Test
  void aMovedReadOfTheLastEntryMissesNoEntry() {
    client.send("XREAD BLOCK 0 STREAMS foo +");
    proxy.accept();
    proxy.link(1).reply("+OK", "+WAITING");
    proxy.link(1).reply(">3|$4|wait|:1|" + STALE);
    proxy.topology(after);
    proxy.link(1).reply(STALE, STALE);
    proxy.accept();
    assertThat(proxy.link(0).received())
        .isEqualTo("VEDETTE BLOCK 1, XREAD BLOCK 0 STREAMS foo 0-0");
  }

  @Test
  void waitAlsoQueriesTheNewOwnerOfAWrittenSlot() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    proxy.topology(after);
    client.send("WAIT 1 0");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE WAIT 1 1 0");
    assertThat(proxy.link(1).received()).endsWith("VEDETTE WAIT 2 1 0");
    proxy.link(0).reply("+OK", ">3|$4|wait|:1|:1");
    proxy.link(1).reply("+OK", ">3|$4|wait|:2|:2");
    assertThat(client.replies()).isEqualTo("+OK|:1");
  }

  @Test
  void wholeKeyspaceCommandsRestart() {
    connect();
    client.send("DBSIZE");
    proxy.link(0).reply(":3");
    proxy.topology(after);
    proxy.link(1).reply(STALE);
    proxy.accept();
    proxy.link(1).reply(":1");
    proxy.accept();
    proxy.link(0).reply(":4");
    proxy.link(1).reply(":1");
    assertThat(client.replies()).isEqualTo(":5");
  }

  @Test
  void aSlotMoveInvalidatesClientSideCaches() {
    client.send("HELLO 3", "CLIENT TRACKING ON", "GET foo");
    proxy.accept();
    proxy.link(1).reply("+OK", "$1|1");
    assertThat(client.replies()).endsWith("+OK|$1|1");
    proxy.topology(after);
    assertThat(client.replies()).isEqualTo(">2|$10|invalidate|_");
  }

  @Test
  void aShardChannelHasItsSubscriptionBeforeItsSlotArrives() {
    client.send("SSUBSCRIBE foo");
    proxy.accept();
    ProxyHarness.FakeLink former = proxy.messages(1);
    former.reply(">3|$10|ssubscribe|$3|foo|:1");
    assertThat(client.replies()).isEqualTo("*3|$10|ssubscribe|$3|foo|:1");
    former.received();
    assertThat(proxy.messages(0).received()).isEqualTo("ssubscribe foo");
    proxy.topology(after);
    former.reply(">3|$8|smessage|$3|foo|$1|1");
    proxy.accept();
    assertThat(proxy.messages(1)).isSameAs(former);

    proxy.messages(0).reply(">3|$10|ssubscribe|$3|foo|:1", ">3|$8|smessage|$3|foo|$1|2");
    assertThat(client.replies()).isEqualTo("*3|$8|smessage|$3|foo|$1|1|*3|$8|smessage|$3|foo|$1|2");
  }

  /** The connection stays open, because a reconnect could lose messages. */
  @Test
  void subscriptionsOutliveANewEpochAndAreRepeatedWhenRefused() {
    client.send("SUBSCRIBE a");
    proxy.accept();
    ProxyHarness.FakeLink link = proxy.messages(1);
    proxy.messages(0).reply(">3|$9|subscribe|$1|a|:1");
    link.reply(">3|$9|subscribe|$1|a|:1");
    ProxyHarness.FakeClient other = proxy.client().send("SUBSCRIBE b");
    link.received();
    proxy.messages(0).reply(">3|$9|subscribe|$1|b|:2");
    link.reply(STALE);
    link.reply(">3|$7|message|$1|a|$1|1");
    proxy.topology(after);
    proxy.accept();
    proxy.accept();
    assertThat(proxy.messages(1)).isSameAs(link);
    assertThat(link.received()).isEqualTo("subscribe a, subscribe b");
    assertThat(other.replies()).isEmpty();
    link.reply(">3|$9|subscribe|$1|a|:1", ">3|$9|subscribe|$1|b|:2");
    assertThat(other.replies()).isEqualTo("*3|$9|subscribe|$1|b|:1");
    assertThat(client.replies()).endsWith("*3|$7|message|$1|a|$1|1");
  }

  @Test
  void aRemovedShardsCommandsAreReroutedAndItsConnectionIsClosed() {
    connect();
    client.send("SET foo 1", "GET bar");
    proxy.link(1).received();
    proxy.topology(topology(1, 2, 1));
    assertThat(proxy.link(1).received()).isEqualTo("PING");
    proxy.link(1).reply(STALE, STALE);
    proxy.link(0).reply("$1|b");
    proxy.accept();
    assertThat(proxy.link(0).received()).endsWith("SET foo 1");
    proxy.link(0).reply("+OK");
    assertThat(client.replies()).isEqualTo("+OK|$1|b");
    assertThat(proxy.links.get(0).closed || proxy.links.get(1).closed).isTrue();
  }

  @Test
  void aRefusedWriteIsReroutedToANewlyAddedShard() {
    connect();
    Topology three =
        new Topology(
            new io.vedette.protocol.topology.TopologyVersion(2, 1),
            List.of(
                before.shards().get(0),
                before.shards().get(1),
                ProxyHarness.shard(2, SlotSet.NONE, 2, 1)));
    proxy.topology(three);
    client.send("SET foo 1");
    proxy.link(1).received();
    proxy.topology(moved(three, slotOf("foo"), 1, 2, 3));
    proxy.link(1).reply(STALE);
    proxy.accept();
    assertThat(proxy.link(2).received()).isEqualTo("SET foo 1");
    proxy.link(2).reply("+OK");
    client.send("GET foo");
    proxy.link(2).reply("$1|1");
    assertThat(client.replies()).isEqualTo("+OK|$1|1");
  }

  /** The proxy has missed the topologies with one shard. The rule puts "foo" into slot 3168. */
  @Test
  void aWaitMovesIfOnlyTheRulesDiffer() {
    client.send("BLPOP foo 0");
    proxy.accept();
    proxy.link(1).reply("+OK", "+WAITING");
    proxy.link(1).received();
    proxy.topology(before.withPlacement(KeyPlacement.parse("f")).at(after.version()));
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE UNBLOCK 1 ERROR");
    proxy.link(1).reply("+OK", ">3|$4|wait|:1|-UNBLOCKED client unblocked via CLIENT UNBLOCK");
    proxy.accept();
    assertThat(proxy.link(0).received()).startsWith("VEDETTE BLOCK 1, BLPOP foo 0");
  }
}
