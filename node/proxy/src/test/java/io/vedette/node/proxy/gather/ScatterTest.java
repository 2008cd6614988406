package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.topology.Topology;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Key {@code bar} is in the first of two shards, {@code foo} in the second. */
class ScatterTest {
  private static final String HANDOVER = ">2|$8|handover|:1";

  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void twoShards() {
    proxy.topology(topology(2, 1, 1));
  }

  /** On the shared connection, the kill command would be queued behind the script. */
  @Test
  void scriptKillUsesASeparateConnection() {
    ProxyHarness.FakeClient other = proxy.client();
    client.send("EVAL s 1 foo");
    proxy.accept();
    ProxyHarness.FakeLink shared = proxy.link(1);
    assertThat(shared.received()).isEqualTo("EVAL s 1 foo");
    other.send("SCRIPT KILL");
    proxy.accept();
    assertThat(shared.received()).isEmpty();
    proxy.link(0).reply("-NOTBUSY No scripts in execution right now.");
    proxy.link(1).reply("+OK");
    assertThat(other.replies()).isEqualTo("+OK");
    shared.reply("-ERR killed");
    assertThat(client.replies()).isEqualTo("-ERR killed");
  }

  @Test
  void mgetKeepsTheOrderOfKeys() {
    client.send("MGET foo bar {foo}2 {bar}2");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("MGET bar {bar}2");
    assertThat(proxy.link(1).received()).isEqualTo("MGET foo {foo}2");
    proxy.link(0).reply("*2|$1|b|$-1");
    proxy.link(1).reply("*2|$1|f|$1|F");
    assertThat(client.replies()).isEqualTo("*4|$1|f|$1|b|$1|F|$-1");
  }

  @Test
  void keysOnOneShardAreNotSplit() {
    client.send("MGET foo {foo}2");
    proxy.accept();
    assertThat(proxy.links).hasSize(1);
    proxy.link(1).reply("*2|$1|1|$1|2");
    assertThat(client.replies()).isEqualTo("*2|$1|1|$1|2");
  }

  @Test
  void msetAndDelAreSplitByShard() {
    client.send("MSET foo 1 bar 2", "DEL foo bar {foo}3");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("MSET bar 2, DEL bar");
    assertThat(proxy.link(1).received()).isEqualTo("MSET foo 1, DEL foo {foo}3");
    proxy.link(0).reply("+OK", ":1");
    proxy.link(1).reply("+OK", ":2");
    assertThat(client.replies()).isEqualTo("+OK|:3");
  }

  @Test
  void anErrorOfOneShardIsTheAnswer() {
    proxy.exchange(client, "DEL foo bar", 0, "-ERR oh");
    assertThat(client.replies()).isEmpty();
    proxy.link(1).reply(":1");
    assertThat(client.replies()).isEqualTo("-ERR oh");
  }

  @Test
  void functionStatsCoverAllShards() {
    client.send("FUNCTION STATS");
    proxy.accept();
    String running = "*4|$14|running_script|*2|$4|name|$1|f|$7|engines|*0";
    proxy.link(1).reply(running);
    proxy.link(0).reply("*4|$14|running_script|$-1|$7|engines|*0");
    assertThat(client.replies()).isEqualTo(running);
  }

  @Test
  void msetWithAMissingValueIsRejected() {
    client.send("MSET foo 1 bar");
    proxy.accept();
    assertThat(client.replies()).isEqualTo("-ERR wrong number of arguments for 'mset' command");
  }

  @Test
  void aRenameAcrossShardsUsesATransaction() {
    client.send("RENAME foo bar");
    proxy.accept();
    assertThat(proxy.link(1).received()).startsWith("VEDETTE TRANSACT").contains("RENAME");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SORT foo BY w_* GET #", "SORT_RO foo GET {bar}*", "MULTI|SORT foo BY {*}|EXEC"})
  void sortWithPatternsOnOtherShardsIsATransaction(String lines) {
    client.send(lines.split("\\|"));
    proxy.accept();
    assertThat(proxy.link(1).received()).startsWith("VEDETTE TRANSACT");
  }

  @Test
  void sortWithPatternsOnTheShardOfItsKeyIsAPlainCommand() {

    String sort = "SORT foo BY {foo}w* GET # GET {foo}* LIMIT BY GET STORE {foo}2";
    client.send(sort, "SORT foo BY nosort");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo(sort + ", SORT foo BY nosort");
    proxy.topology(topology(1, 1, 2));
    client.send("SORT foo BY w_*");
    assertThat(client.replies()).doesNotContain("denied");
  }

  @Test
  void wholeDatabaseCommandsAskAllShards() {
    client.send("DBSIZE", "KEYS *", "RANDOMKEY", "FLUSHALL");
    proxy.accept();
    String[][] replies = {
      {":3", ":4"}, {"*1|$1|a", "*2|$1|b|$1|c"}, {"$-1", "$1|c"}, {"+OK", "+OK"}, {"+OK", "+OK"}
    };
    for (String[] byShard : replies) {
      proxy.link(0).reply(byShard[0]);
      proxy.link(1).reply(byShard[1]);
    }
    assertThat(proxy.link(0).received())
        .matches("DBSIZE, KEYS \\*, RANDOMKEY, VEDETTE SLOW [^,]* VEDETTE-FLUSH, FLUSHALL");
    assertThat(client.replies()).isEqualTo(":7|*3|$1|a|$1|b|$1|c|$1|c|+OK");
  }

  @ParameterizedTest
  @CsvSource({
    "FLUSHALL async, true",
    "FLUSHDB SYNC, true",
    "FLUSHALL BOGUS, false",
    "FLUSHALL ASYNCS, false",
    "FLUSHDB SYNC SYNC, false"
  })
  void onlyAValidFlushIsAnnounced(String command, boolean isAnnounced) {
    client.send(command);
    proxy.accept();
    String received = proxy.link(0).received();
    assertThat(received).endsWith(command);
    assertThat(received.contains("VEDETTE-FLUSH")).isEqualTo(isAnnounced);
  }

  @Test
  void aRetriedCommandDoesNotSeeALaterPipelinedWrite() {
    client.send("DBSIZE", "SET bar 1");
    proxy.accept();
    proxy.link(0).reply(":3");
    proxy.link(1).reply("-" + ProxyCommands.COUNTING);
    proxy.link(0).reply(":3");
    proxy.link(1).reply(":4");
    assertThat(proxy.link(0).received()).isEqualTo("DBSIZE, DBSIZE, SET bar 1");
    assertThat(client.replies()).isEqualTo(":7");
  }

  @Test
  void databasesAreSwappedOnAllShards() {
    client.send("SWAPDB 0 1");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SWAPDB 0 1");
    assertThat(proxy.link(1).received()).isEqualTo("SWAPDB 0 1");
    proxy.link(0).reply("+OK");
    proxy.link(1).reply("+OK");
    assertThat(client.replies()).isEqualTo("+OK");
  }

  @Test
  void slowLogsOfAllShardsAreMergedByTime() {
    client.send("SLOWLOG GET 3", "SLOWLOG LEN", "SLOWLOG RESET");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("SLOWLOG GET 3, SLOWLOG LEN, SLOWLOG RESET");
    String at = "*6|:%d|:%d|:5000|*2|$4|KEYS|$1|%s|$1|a|$1|n";
    proxy
        .link(0)
        .reply(
            "*2|"
                + String.format(Locale.ROOT, at, 9, 300, "x")
                + "|"
                + String.format(Locale.ROOT, at, 8, 100, "y"));
    proxy
        .link(1)
        .reply(
            "*2|"
                + String.format(Locale.ROOT, at, 2, 400, "z")
                + "|"
                + String.format(Locale.ROOT, at, 1, 200, "*"));
    proxy.link(0).reply(":2", "+OK");
    proxy.link(1).reply(":3", "+OK");
    assertThat(client.replies())
        .isEqualTo(
            "*3|"
                + String.join(
                    "|",
                    String.format(Locale.ROOT, at, 2, 400, "z"),
                    String.format(Locale.ROOT, at, 9, 300, "x"),
                    String.format(Locale.ROOT, at, 1, 200, "*"),
                    ":5",
                    "+OK"));
  }

  @Test
  void latencyReportsTheLatestAndWorstOfAllShards() {
    client.send("LATENCY LATEST", "LATENCY HISTORY command", "LATENCY RESET");
    proxy.accept();
    proxy.link(0).reply("*2|*4|$7|command|:50|:3|:90|*4|$4|fork|:7|:8|:9");
    proxy.link(1).reply("*1|*4|$7|command|:60|:4|:5");
    proxy.link(0).reply("*2|*2|:10|:90|*2|:50|:3", ":2");
    proxy.link(1).reply("*2|*2|:20|:5|*2|:60|:4", ":1");
    assertThat(client.replies())
        .isEqualTo(
            "*2|*4|$7|command|:60|:4|:90|*4|$4|fork|:7|:8|:9"
                + "|*4|*2|:10|:90|*2|:20|:5|*2|:50|:3|*2|:60|:4"
                + "|:3");
  }

  @Test
  void latencyHistogramsOfAllShardsAreMerged() {
    client.send("LATENCY HISTOGRAM");
    proxy.accept();
    String calls = "$3|%s|*4|$5|calls|:%d|$14|histogram_usec|";
    proxy
        .link(0)
        .reply(
            "*4|"
                + String.format(Locale.ROOT, calls, "get", 9)
                + "*4|:1|:4|:8|:9|"
                + String.format(Locale.ROOT, calls, "set", 1)
                + "*2|:2|:1");
    proxy
        .link(1)
        .reply("*2|" + String.format(Locale.ROOT, calls, "get", 6) + "*6|:1|:1|:4|:3|:8|:6");
    assertThat(client.replies())
        .isEqualTo(
            "*4|"
                + String.format(Locale.ROOT, calls, "get", 15)
                + "*6|:1|:5|:4|:7|:8|:15|"
                + String.format(Locale.ROOT, calls, "set", 1)
                + "*2|:2|:1");
  }

  @Test
  void scanGoesFromShardToShard() {
    client.send("SCAN 0 COUNT 2");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SCAN 0 COUNT 2");
    proxy.link(0).reply("*2|$1|5|*1|$1|a");
    assertThat(client.replies()).isEqualTo("*2|$4|5120|*1|$1|a");
    client.send("SCAN 5120 COUNT 1");
    assertThat(proxy.link(0).received()).isEqualTo("SCAN 5 COUNT 1");
    proxy.link(0).reply("*2|$1|0|*1|$1|b");
    assertThat(client.replies()).isEqualTo("*2|$1|1|*1|$1|b");
    client.send("SCAN 1");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("SCAN 0");
    proxy.link(1).reply("*2|$1|0|*1|$1|z");
    assertThat(client.replies()).isEqualTo("*2|$1|0|*1|$1|z");
    client.send("SCAN x");
    assertThat(client.replies()).isEqualTo("-ERR invalid cursor");
  }

  @Test
  void scanUsesTheRestOfItsCountOnTheNextShardBeforeLaterCommandsRun() {
    client.send("SCAN 0 COUNT 5", "SET foo 1");
    proxy.accept();
    assertThat(proxy.links).hasSize(1);
    assertThat(proxy.link(0).received()).isEqualTo("SCAN 0 COUNT 5");
    proxy.link(0).reply("*2|$1|0|*2|$1|a|$1|b");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("SCAN 0 COUNT 5 COUNT 3");
    proxy.link(1).reply("*2|$1|0|*1|$1|z");
    assertThat(client.replies()).isEqualTo("*2|$1|0|*3|$1|a|$1|b|$1|z");
    assertThat(proxy.link(1).received()).isEqualTo("SET foo 1");
  }

  @Test
  void scanDoesNotContinueAfterAMegabyte() {
    String key = "k".repeat(1 << 20);
    client.send("SCAN 0 COUNT 1000000");
    proxy.accept();
    proxy.link(0).received();
    proxy.link(0).reply("*2|$1|0|*1|$" + key.length() + "|" + key);
    assertThat(client.replies().replace(key, "key")).isEqualTo("*2|$1|1|*1|$1048576|key");
  }

  @Test
  void aFailedMergeAnswersItsCommandAndKeepsTheConnection() {
    client.send("SCAN 0", "PING");
    proxy.accept();
    proxy.link(0).received();
    proxy.link(0).reply("*2|$1|0|*0");
    proxy.accept();
    proxy.link(1).received();
    proxy.link(1).reply(":1");
    assertThat(client.replies()).matches("-ERR the command was executed, but [^|]*\\|\\+PONG");
  }

  @Test
  void scanContinuesWhileAnotherClientsWatchConnects() {
    client.send("SCAN 0");
    proxy.accept();
    proxy.link(0).received();
    proxy.client().send("WATCH foo");
    proxy.link(0).reply("*2|$1|0|*1|$1|a");
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void scanKeepsItsKeysIfTheNextShardFails() {
    client.send("SCAN 0");
    proxy.accept();
    proxy.link(0).received();
    proxy.link(0).reply("*2|$1|0|*1|$1|a");
    proxy.accept();
    proxy.link(1).received();
    proxy.link(1).reply("-BUSY script");
    assertThat(client.replies()).isEqualTo("*2|$1|1|*1|$1|a");
  }

  @Test
  void scanCursorsFitIn53Bits() {
    // An earlier release's cursor for a segment of depth 3 in the upper half of the table.
    long ofShard = (0b101L << 27 << 5 | 3) << 9 | 77;
    client.send("SCAN 0");
    proxy.accept();
    proxy.link(0).received();
    proxy.link(0).reply("*2|$14|" + ofShard + "|*0");
    String cursor = client.replies().split("\\|")[2];
    assertThat(Long.parseLong(cursor)).isLessThan(1L << 53);
    client.send("SCAN " + cursor);
    assertThat(proxy.link(0).received()).isEqualTo("SCAN " + ofShard);
  }

  @Test
  void anArbitraryScanCursorMapsToAValidShard() {
    client.send("SCAN 77", "SCAN -1 COUNT x");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("SCAN 0, SCAN 18014398509481983 COUNT x");
    proxy.link(1).reply("*2|$1|0|*0", "-ERR value is not an integer or out of range");
    assertThat(client.replies())
        .isEqualTo("*2|$1|0|*0|-ERR value is not an integer or out of range");
  }

  @Test
  void waitReturnsTheMinimumOverTheShardsThatTheClientWroteTo() {
    proxy.topology(topology(3, 2, 1));
    client.send("SET foo 1", "SET bar 1", "WAIT 2 100");
    proxy.accept();
    assertThat(proxy.links).as("the third shard is not asked").hasSize(2);
    assertThat(proxy.link(0).received()).isEqualTo("SET bar 1, VEDETTE WAIT 1 2 100");
    assertThat(proxy.link(2).received()).isEqualTo("SET foo 1, VEDETTE WAIT 2 2 100");
    proxy.link(0).reply("+OK", "+OK", ">3|$4|wait|:1|:1");
    proxy.link(2).reply("+OK", "+OK", ">3|$4|wait|:2|:2");
    assertThat(client.replies()).isEqualTo("+OK|+OK|:1");
  }

  @Test
  void waitCompletesOnItsPushWithoutBlockingOtherClients() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    client.send("WAIT 2 100");
    assertThat(proxy.link(1).received()).isEqualTo("SET foo 1, VEDETTE WAIT 1 2 100");
    proxy.link(1).reply("+OK");
    ProxyHarness.FakeClient other = proxy.client().send("GET foo");
    proxy.link(1).reply("$1|1");
    assertThat(other.replies()).as("others go on meanwhile").isEqualTo("$1|1");
    proxy.link(1).reply(">3|$4|wait|:99|:7", ">3|$4|wait|:1|:2");
    assertThat(client.replies()).isEqualTo("+OK|:2");
  }

  @Test
  void commandsAfterWaitAreSentOnlyWhenItCompletes() {
    client.send("SET foo 1", "WAIT 1 0", "SET {foo}ready 1");
    proxy.accept();
    proxy.link(1).reply("+OK", "+OK");
    assertThat(proxy.link(1).received()).isEqualTo("SET foo 1, VEDETTE WAIT 1 1 0");
    proxy.link(1).reply(">3|$4|wait|:1|:1");
    assertThat(proxy.link(1).received()).isEqualTo("SET {foo}ready 1");
    assertThat(client.replies()).isEqualTo("+OK|:1");
  }

  @Test
  void waitDoesNotConfirmWritesFromBeforeAFailover() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    proxy.link(1).lose();
    proxy.topology(topology(2, 2, 2));
    client.send("WAIT 1 100");
    assertThat(client.replies()).isEqualTo("+OK|:0");
    proxy.exchange(client, "SET foo 2", 1, "+OK");
    client.send("WAIT 1 100");
    proxy.link(1).reply("+OK", ">3|$4|wait|:1|:1");
    assertThat(client.replies()).isEqualTo("+OK|:1");
  }

  @Test
  void aWatchingClientsDisconnectDoesNotAffectAnotherClientsWait() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    ProxyHarness.FakeLink shared = proxy.link(1);
    ProxyHarness.FakeClient other = proxy.client();
    proxy.exchange(other, "WATCH foo", 1, "+OK");
    other.leave();
    client.send("WAIT 1 0");
    shared.reply("+OK", ">3|$4|wait|:1|:1");
    assertThat(client.replies()).isEqualTo("+OK|:1");
  }

  @Test
  void waitReturnsZeroAfterAFailoverForWritesOnAClosedConnection() {
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    client.send("SET foo 1");
    proxy.link(1).reply("+OK");
    client.send("MULTI", "NOSUCH", "EXEC");
    assertThat(proxy.link(1).closed).isTrue();
    proxy.topology(topology(2, 2, 2));
    client.replies();
    client.send("WAIT 1 100");
    assertThat(client.replies()).isEqualTo(":0");
  }

  @Test
  void aWaitOnALostConnectionEndsWithZero() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    client.send("WAIT 1 0");
    proxy.link(1).reply("+OK");
    proxy.link(1).lose();
    assertThat(client.replies()).isEqualTo("+OK|:0");
  }

  @Test
  void aBlockedWaitContinuesOnTheNextMasterAfterAHandover() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    client.send("WAIT 1 500");
    proxy.link(1).reply("+OK", HANDOVER);
    proxy.advance(100);
    proxy.link(1).lose();
    finishHandover("VEDETTE WAIT 1 1 400");
  }

  @Test
  void aWaitInFlightContinuesOnTheNextMasterAfterAHandover() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    client.send("WAIT 1 500");
    proxy.link(1).reply(HANDOVER);
    proxy.link(1).lose();
    finishHandover("VEDETTE WAIT 1 1 500");
  }

  @Test
  void aWaitIssuedDuringAHandoverIsSentToTheNewMaster() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    proxy.link(1).reply(HANDOVER);
    proxy.link(1).lose();
    client.send("WAIT 1 500");
    finishHandover("VEDETTE WAIT 1 1 500");
  }

  @Test
  void waitReturnsZeroIfTheNewMasterDidNotComeFromTheHandover() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    client.send("WAIT 1 500");
    proxy.link(1).reply("+OK", HANDOVER);
    proxy.link(1).lose();
    proxy.topology(topology(2, 2, 2));
    proxy.topology(topology(2, 3, 3));
    proxy.accept();
    assertThat(client.replies()).isEqualTo("+OK|:0");
  }

  @Test
  void aHandoverDoesNotHideAFailoverThatTheProxyHasMissed() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    Topology next = topology(2, 3, 3);
    proxy.topology(next.with(next.shards().getLast().withLosslessSinceEpoch(2)));
    client.send("WAIT 1 500");
    assertThat(client.replies()).isEqualTo("+OK|:0");
  }

  @Test
  void aMasterThatHasReturnedAfterAFailoverConfirmsNoEarlierWrite() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    Topology next = topology(2, 3, 1);
    proxy.topology(next.with(next.shards().getLast().withLosslessSinceEpoch(2)));
    client.send("WAIT 1 500");
    assertThat(client.replies()).isEqualTo("+OK|:0");
  }

  @Test
  void aSlotMoveDoesNotHideAWriteThatAFailoverMayHaveLost() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    proxy.topology(topology(2, 2, 2));
    proxy.topology(topology(1, 3, 2));
    client.send("WAIT 1 500");
    assertThat(client.replies()).isEqualTo("+OK|:0");
  }

  private void finishHandover(String resent) {
    assertThat(client.replies()).isEqualTo("+OK");
    Topology next = topology(2, 2, 2);
    proxy.topology(next.with(next.shards().getLast().withLosslessSinceEpoch(1)));
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo(resent);
    proxy.link(1).reply("+OK", ">3|$4|wait|:1|:1");
    assertThat(client.replies()).isEqualTo(":1");
  }

  @Test
  void aDisconnectCancelsTheClientsWait() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    client.send("WAIT 1 0");
    ProxyHarness.FakeClient late = proxy.client().send("SET foo 2");
    proxy.link(1).reply("+OK");
    proxy.link(1).reply("+OK");
    late.send("WAIT 2 0");
    assertThat(proxy.link(1).received())
        .isEqualTo("SET foo 1, VEDETTE WAIT 1 1 0, SET foo 2, VEDETTE WAIT 2 2 0");
    client.leave();
    late.leave();
    proxy.iterate();
    proxy.link(1).reply("+OK");
    proxy.iterate();
    assertThat(proxy.link(1).received())
        .as("one began before its client left, one afterwards")
        .isEqualTo("VEDETTE UNBLOCK 1, VEDETTE UNBLOCK 2");
    ProxyHarness.FakeClient other = proxy.client().send("GET foo");
    proxy.link(1).reply("+OK", "+OK");
    proxy.iterate();
    proxy.link(1).reply("$1|2");
    assertThat(other.replies()).isEqualTo("$1|2");
  }

  @Test
  void waitWithBadNumbersIsRefused() {
    client.send("WAIT x 0", "WAIT 1 y", "WAIT 1 -1");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR value is not an integer or out of range|"
                + "-ERR timeout is not an integer or out of range|-ERR timeout is negative");
  }

  @Test
  void waitaofReturnsTheMinimumOfEachCountOverShards() {
    proxy.topology(topology(3, 2, 1));
    client.send("SET foo 1", "SET bar 1", "WAITAOF 1 2 100");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SET bar 1, VEDETTE WAITAOF 1 1 2 100");
    assertThat(proxy.link(2).received()).isEqualTo("SET foo 1, VEDETTE WAITAOF 2 1 2 100");
    proxy.link(0).reply("+OK", "+OK", ">3|$4|wait|:1|*2|:1|:1");
    proxy.link(2).reply("+OK", "+OK", ">3|$4|wait|:2|*2|:0|:2");
    assertThat(client.replies()).isEqualTo("+OK|+OK|*2|:0|:1");
  }

  @Test
  void waitaofOnALostConnectionConfirmsNothing() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    client.send("WAITAOF 0 1 0");
    proxy.link(1).reply("+OK");
    proxy.link(1).lose();
    assertThat(client.replies()).isEqualTo("+OK|*2|:0|:0");
  }

  @Test
  void waitaofForwardsAofErrorsFromTheShard() {
    proxy.exchange(client, "SET foo 1", 1, "+OK");
    client.send("WAITAOF 1 0 0", "WAITAOF 1 0 0");
    proxy.link(1).reply("-ERR no file");
    proxy.link(1).reply("+OK", ">3|$4|wait|:2|-ERR switched off");
    assertThat(client.replies()).isEqualTo("+OK|-ERR no file|-ERR switched off");
  }

  @Test
  void waitaofWithBadNumbersIsRefused() {
    client.send("WAITAOF 2 0 0", "WAITAOF x 0 0", "WAITAOF 1 -1 0", "WAITAOF 1 0 -1");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR value is out of range, value must between 0 and 1|"
                + "-ERR value is not an integer or out of range|"
                + "-ERR value is out of range, must be positive|-ERR timeout is negative");
  }

  @Test
  void aWriteFsyncedOnlyByTheMasterIsNotConfirmedAfterAFailover() {
    client.send("SET foo 1", "WAITAOF 1 0 0", "WAIT 0 0");
    proxy.accept();
    proxy.link(1).reply("+OK", "+OK", ">3|$4|wait|:1|*2|:1|:0");
    proxy.link(1).reply("+OK", ">3|$4|wait|:2|:0");
    assertThat(client.replies()).isEqualTo("+OK|*2|:1|:0|:0");
    proxy.link(1).lose();
    proxy.topology(topology(2, 2, 2));
    client.send("WAIT 1 100");
    assertThat(client.replies()).as("it went with its master").endsWith(":0");
  }

  @Test
  void overflowingTimeoutsAreRejected() {
    client.send("WAIT 1 9223372036854775807", "WAITAOF 1 0 9223372036854775807");
    assertThat(client.replies())
        .isEqualTo("-ERR timeout is out of range|-ERR timeout is out of range");
  }
}
