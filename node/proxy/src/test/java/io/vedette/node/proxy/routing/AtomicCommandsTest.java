package io.vedette.node.proxy.routing;

import static io.vedette.node.proxy.local.ProxyHarness.moved;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.client.AtomicCommandsMode;
import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stops the default mode at each step. The key b belongs to shard 0, and a to shard 1. */
class AtomicCommandsTest {
  private static final String OLD = ":60000000";
  private static final String NEW = ":0";

  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void connect() {
    proxy.core.atomicity().setMode(AtomicCommandsMode.AUTO);
    proxy.topology(atLevel(ProxyHarness.topology(2, 1, 1), FeatureLevel.SUPPORTED));
    proxy.exchange(client, "GET b", 0, "$-1");
    proxy.exchange(client, "GET a", 1, "$-1");
    client.replies();
    received();
  }

  private static Topology atLevel(Topology topology, FeatureLevel level) {
    return topology.withSentinels(SentinelGroup.NONE.withFeatureLevel(level));
  }

  /** Returns what each shard has received, without the arguments of internal commands. */
  private List<String> received() {
    return IntStream.range(0, 2)
        .mapToObj(shard -> proxy.link(shard).received())
        .map(text -> text.replaceFirst("VEDETTE SLOW [^,]* VEDETTE-FLUSH, ", ""))
        .map(text -> text.replaceAll("(?s)VEDETTE (AGE|TRANSACT).*", "$1"))
        .toList();
  }

  private void reply(int shard, String... replies) {
    proxy.link(shard).reply(replies);
  }

  private static String[] alternating(int count, String template) {
    return IntStream.range(0, count)
        .mapToObj(i -> template.replace("@", i % 2 == 0 ? "b" : "a"))
        .toArray(String[]::new);
  }

  private static String[] repeated(int count, String text) {
    return Collections.nCopies(count, text).toArray(String[]::new);
  }

  @Test
  void readsGoToAllShardsAtOnceAndLaterCommandsWaitForTheirValidation() {
    client.send("GET b", "MGET a b", "SET b 1");
    assertThat(received()).containsExactly("GET b, MGET b, AGE", "MGET a, AGE");
    reply(0, "$1|x", "*1|$1|x", OLD);
    reply(1, "*1|$1|y");
    assertThat(client.replies()).isEmpty();
    assertThat(received()).containsExactly("", "");
    reply(1, OLD);
    assertThat(client.replies()).isEqualTo("$1|x|*2|$1|y|$1|x");
    assertThat(received()).containsExactly("SET b 1", "");
  }

  @Test
  void aWriteWithTooManyKeysForATransactionIsSplitAndReportsAPartialEffect() {
    client.send("DEL b" + " a".repeat(100_000), "GET b");
    assertThat(received()).element(0).isEqualTo("DEL b");
    reply(0, ":1");
    assertThat(received()).containsExactly("", "");
    reply(1, "-MISCONF No disk.");
    assertThat(client.replies())
        .isEqualTo(
            "-MISCONF No disk. The command was too large for a transaction, and was executed on 1"
                + " of its 2 shards.");
    assertThat(received()).containsExactly("GET b", "");
  }

  @Test
  void aWriteThatAFullShardRefusesIsNotSplit() {
    client.send("MSET b 1 a 1");
    reply(received().indexOf("TRANSACT"), "-OOM command not allowed when used memory");
    assertThat(client.replies()).startsWith("-OOM");
    assertThat(received()).containsExactly("", "");
  }

  @Test
  void anAgeWithinTheMarginForDriftRepeatsTheReads() {
    client.send("GET b", "GET a");
    received();
    proxy.advance(100);
    reply(0, "$3|old", ":104000");
    reply(1, "$3|old", OLD);
    assertThat(received()).containsExactly("GET b, AGE", "GET a, AGE");
    proxy.advance(100);
    reply(0, "$3|new", ":106000");
    reply(1, "$3|new", OLD);
    assertThat(client.replies()).isEqualTo("$3|new|$3|new");
  }

  @Test
  void theThirdAttemptIsATransaction() {
    client.send("GET b", "GET a");
    for (int attempt = 0; attempt < 2; attempt++) {
      received();
      reply(0, "$1|x", NEW);
      reply(1, "$1|y", OLD);
    }
    assertThat(client.replies()).isEmpty();
    assertThat(received()).containsExactly("TRANSACT", "");
  }

  @Test
  void theAttemptThatStartsTheTrackingDoesNotCount() {
    client.send("GET b", "GET a");
    for (String age : List.of(":-1", NEW)) {
      received();
      reply(0, "$1|x", age);
      reply(1, "$1|y", OLD);
    }
    assertThat(received()).containsExactly("GET b, AGE", "GET a, AGE");
  }

  @Test
  void aNewTopologyRepeatsTheReads() {
    client.send("GET b", "GET a");
    received();
    reply(0, "$1|x", OLD);
    proxy.topology(proxy.core.topology().at(new TopologyVersion(1, 2)));
    reply(1, "$1|y", OLD);
    assertThat(client.replies()).isEmpty();
    assertThat(received()).containsExactly("GET b, AGE", "GET a, AGE");
  }

  @Test
  void anUnavailableShardFailsItsReadsAfterOneTimeout() {
    client.send("GET b", "GET a", "MGET a b");
    received();
    reply(0, "$1|x", "*1|$1|x", OLD);
    proxy.link(1).lose();
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS + 100);
    assertThat(client.replies()).matches("\\$1\\|x(\\|-MASTERDOWN [^|]*){2}");
  }

  @Test
  void readsWithoutMemoryForTheirRepliesRunAgainInOrder() {
    client.send("GET b", "GET a");
    received();
    client.postponed = new ArrayList<>();
    reply(0, "$10000|" + "x".repeat(10_000), OLD);
    reply(1, "$1|y", OLD);
    assertThat(client.session.heldBytes()).isZero();
    assertThat(received()).containsExactly("GET b", "");
    reply(0, "$1|x");
    assertThat(received()).containsExactly("", "GET a");
    reply(1, "$1|z");
    assertThat(client.replies()).isEqualTo("$1|x|$1|z");
  }

  @Test
  void aSplitReadAmongThemRunsAsATransactionInItsTurn() {
    client.send("GET b", "MGET a b", "GET a");
    received();
    client.postponed = new ArrayList<>();
    reply(0, "$10000|" + "x".repeat(10_000), "*1|$1|x", OLD);
    reply(1, "*1|$1|y", "$1|y", OLD);
    assertThat(received()).containsExactly("GET b", "");
    reply(0, "$1|x");
    assertThat(received()).containsExactlyInAnyOrder("TRANSACT", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET a,DBSIZE", "SET a 1,GET b", "MGET a b,INCR a"})
  void aPipelineWaitsOnceForAShardWithoutAMaster(String commands) {
    proxy.link(1).lose();
    client.send(String.join(",", repeated(5, commands)).split(","));
    for (long waitedMs = 0; waitedMs < ProxyHarness.PARK_TIMEOUT_MS + 300; waitedMs += 5) {
      for (String request : received().getFirst().split(", ")) {
        if (!request.isEmpty()) {
          reply(0, request.startsWith("MGET") ? "*1|$-1" : OLD);
        }
      }
      proxy.advance(5);
    }
    assertThat(client.session.hasUnanswered()).isFalse();
    assertThat(client.replies()).startsWith("-MASTERDOWN");
  }

  @Test
  void theWritesForAnUnavailableShardShareOneTimeout() {
    client.send("DEL a", "DEL b", "DEL a");
    proxy.link(1).reply("-STALEPROXY not the master");
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS + 100);
    reply(0, ":1");
    proxy.advance(100);
    assertThat(client.replies()).matches("-MASTERDOWN [^|]*\\|:1\\|-MASTERDOWN [^|]*");
  }

  @Test
  void aPipelineDoesNotWaitForShardsThatRefuseTransactions() {
    client.send(alternating(8, "DEL @"));
    int coordinator = received().indexOf("TRANSACT");
    proxy.advance(300);
    reply(coordinator, "-TRYAGAIN shard-1 has too few connected replicas for a majority");
    assertThat(proxy.link(0).received()).contains("DEL").doesNotContain("$1\r\na");
    proxy.client().send(alternating(8, "ZADD @ 1 m"));
    reply(0, "+WAITING");
    assertThat(received()).containsExactly("ZADD b 1 m", "");
  }

  @Test
  void aTransactionEndsBeforeACommandThatCouldTakeABlockedClientsElement() {
    List<String> commands = new ArrayList<>(List.of(alternating(8, "RPUSH @ x")));
    commands.add("LPOP a");
    client.send(commands.toArray(String[]::new));
    assertThat(proxy.link(0).received() + proxy.link(1).received())
        .contains("TRANSACT")
        .doesNotContain("LPOP");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET b 1", "GET b", "LPUSH b 1"})
  void aWriteWaitsForAnEarlierCommandOnAnotherShard(String earlier) {
    client.send(earlier, "DEL a");
    assertThat(received()).containsExactly(earlier, "");
    reply(0, ":1");
    assertThat(received()).containsExactly("", "DEL a");
  }

  @Test
  void aNewBatchStaysInTheInputWhileACommandIsHeld() {
    client.send("DEL b", "DEL a");
    assertThat(client.reading).isTrue();
    client.send("DEL b");
    assertThat(client.reading).isFalse();
  }

  @Test
  void commandsOnOneShardNeedNeitherWaitsNorAges() {
    client.send("GET b", "MGET b {b}1", "SET b 1", "MSET b 1 {b}1 2", "GET b", "LPUSH {b}2 x");
    assertThat(received())
        .containsExactly("GET b, MGET b {b}1, SET b 1, MSET b 1 {b}1 2, GET b, LPUSH {b}2 x", "");
  }

  @Test
  void commandsThatAMigrationSeparatesKeepTheirOrder() {
    client.send("SET b 1", "SET c 1");
    received();
    reply(0, "-STALEPROXY moved", "-STALEPROXY refused");
    Topology after = moved(proxy.core.topology(), SlotSet.even(0, 4), 0, 1, 2);
    proxy.topology(atLevel(after, FeatureLevel.SUPPORTED));
    proxy.advance(50);
    proxy.accept();
    assertThat(received()).containsExactly("", "SET b 1");
    reply(1, "+OK");
    proxy.advance(50);
    proxy.accept();
    assertThat(received()).containsExactly("SET c 1", "");
  }

  @Test
  void onlyTheLastWriteOfABulkLoadWaits() {
    client.send(alternating(8, "INCR @"));
    assertThat(received())
        .containsExactly("INCR b, INCR b, INCR b, INCR b", "INCR a, INCR a, INCR a");
    reply(1, repeated(3, ":1"));
    assertThat(received()).containsExactly("", "");
    reply(0, repeated(4, ":1"));
    assertThat(received()).containsExactly("", "INCR a");
  }

  @Test
  void aBulkLoadWaitsForTheCommandsBeforeIt() {
    client.send("DEL b");
    client.send(alternating(8, "INCR @"));
    assertThat(received()).containsExactly("DEL b", "");
    reply(0, ":1");
    assertThat(received()).allMatch(commands -> commands.startsWith("INCR"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ZADD @ 1 m", "SET @ 1 NX", "SET @ 1 NX GET", "DEL @"})
  void otherWritesWithManyChangesOfShardAreOneTransaction(String command) {
    client.send(alternating(8, command));
    assertThat(received()).containsExactlyInAnyOrder("TRANSACT", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"MSET a 1 b 2", "UNLINK a b", "FLUSHDB", "SWAPDB 0 1", "KEYS *"})
  void aCommandOnSeveralShardsIsATransaction(String command) {
    client.send(command);
    assertThat(received()).containsExactlyInAnyOrder("TRANSACT", "");
  }

  @Test
  void concurrentWritesOnTheSameShardsHaveTheSameCoordinator() {
    client.send("MSET a 1 b 2");
    proxy.client().send("MSET b 1 a 2");
    reply(1, "-ERR refused");
    assertThat(received()).containsExactly("", "TRANSACT");
    reply(1, "-ERR refused");
    client.send("MSET b 1 a 2");
    assertThat(received()).containsExactly("TRANSACT", "");
  }

  @Test
  void countingTheKeysOfAnUnchangedDatabaseTakesNoLock() {
    client.send("DBSIZE");
    assertThat(received()).containsExactly("DBSIZE, AGE", "DBSIZE, AGE");
    reply(0, ":1", OLD);
    reply(1, ":2", OLD);
    assertThat(client.replies()).isEqualTo(":3");
  }

  @Test
  void aClientCanGiveUpTheOrder() {
    client.send("CLIENT CAPA unordered", "DEL b", "DEL a");
    assertThat(received()).containsExactly("DEL b", "DEL a");
  }

  @Test
  void aCacheSplitsItsCommands() {
    reply(0, ">2|$8|readfrom|$17|master 0 true no ");
    client.send("MSET a 1 b 2");
    assertThat(received()).containsExactly("MSET b 2", "MSET a 1");
  }

  @Test
  void theDefaultWaitsForFeatureLevel6() {
    Topology held = proxy.core.topology().at(new TopologyVersion(1, 2));
    proxy.topology(atLevel(held, FeatureLevel.RELEASE_0_10));
    client.send("MGET a b");
    assertThat(received()).containsExactly("MGET b", "MGET a");
  }
}
