package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the order of pipelined FCALLs while their proven function is replaced. */
@ExtendWith(QuietServerLogs.class)
class FunctionReplacementSimTest {
  private static final int DEFAULT_SEEDS = 2;
  private static final int ROUNDS = 20;
  private static final long SETTLE_MS = 50;
  private static final String PROVEN = load("-1");

  /** The keys b, c and a are on different shards. */
  private static final String CROSS_SHARD = load("redis.call('incrby','a',0)");

  private static final String CALL = "FCALL f 1 b";

  private Scheduler scheduler;
  private SimApplication application;
  private SimByteConnection client;
  private SimByteConnection other;

  static LongStream seeds() {
    return SimSeeds.all(DEFAULT_SEEDS);
  }

  private static String load(String result) {
    return "FUNCTION LOAD REPLACE #!lua~name=test\nredis.register_function('f',function()return~"
        + result
        + "~end)";
  }

  private void start(long seed) {
    scheduler = new Scheduler(seed);
    application = new SimApplication(scheduler, 3, "appendonly no");
    client =
        new SimByteConnection(
            application.clients, application.cluster.proxies().getFirst().address());
    other =
        new SimByteConnection(
            application.clients, application.cluster.proxies().getLast().address());
    restoreProvenFunction();
  }

  private void restoreProvenFunction() {
    assertThat(other.call(PROVEN).text()).isEqualTo("test");
    client.call("MSET a 0 b 0");
    assertThat(client.call(CALL).text()).isEqualTo("-1");
    scheduler.runFor(SETTLE_MS);
  }

  private int send(String lines) {
    List<byte[][]> commands =
        Stream.of(lines.split("\\|")).map(SimByteConnection::command).toList();
    client.send(commands);
    return commands.size();
  }

  private SimNode masterOf(String key) {
    return application.cluster.node(application.cluster.shardOf(key).masterCopy().node());
  }

  private void delayRequestsFor(String key, long delayMs) {
    application
        .clients
        .network()
        .delay(application.cluster.proxies().getFirst(), masterOf(key), delayMs);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCallAfterTheReplacementRunsInOrder(long seed) {
    start(seed);
    other.call(CROSS_SHARD);
    byte[] dump = Draw.bytes(other.call("FUNCTION DUMP").text());
    for (int round = 0; round < ROUNDS; round++) {
      restoreProvenFunction();
      String before = "";
      switch (round % 4) {
        case 0 -> before = CROSS_SHARD + "|";
        case 1 -> before = "MULTI|" + CROSS_SHARD + "|EXEC|";
        case 2 -> other.call(CROSS_SHARD);
        default ->
            other.call(Draw.bytes("FUNCTION"), Draw.bytes("RESTORE"), dump, Draw.bytes("FLUSH"));
      }
      scheduler.runFor(SETTLE_MS);
      List<RespReply> replies = client.await(send(before + "INCR a|" + CALL + "|INCR a"));
      assertThat(replies.get(replies.size() - 2).text()).as("round %s", round).isEqualTo("1");
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCallInFlightFailsOnlyIfItWouldRunOutOfOrder(long seed) {
    start(seed);
    assertThat(replaceDuring(CALL + "|INCR a", load("7"))).isEqualTo("7");
    assertThat(replaceDuring(CALL + "|INCR a", load("redis.call('incr','b')"))).isEqualTo("1");

    assertThat(replaceDuring(CALL + "|INCR b", CROSS_SHARD)).isEqualTo("0");
    assertThat(replaceDuring(CALL + "|INCR a", CROSS_SHARD)).contains("TRYAGAIN The function");
  }

  @Test
  void theCommandsBehindARefusedCallDoNotOvertakeIt() {
    start(Seeds.one());
    other.call(load("redis.call('incr','b')"));
    scheduler.runFor(SETTLE_MS);
    assertThat(client.await(send(CALL + "|INCR b"))).map(RespReply::text).containsExactly("1", "2");
  }

  private String replaceDuring(String pipeline, String replacement) {
    restoreProvenFunction();
    delayRequestsFor("b", SETTLE_MS);
    int count = send(pipeline);
    scheduler.runFor(10);
    other.call(replacement);
    return client.await(count).getFirst().text();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCallThatNowPublishesWaitsForEarlierWrites(long seed) {
    start(seed);
    SimByteConnection subscriber =
        new SimByteConnection(
            application.clients, application.cluster.proxies().getLast().address());
    subscriber.call("SSUBSCRIBE b");
    delayRequestsFor("b", 30);
    delayRequestsFor("a", 180);
    int count = send("INCR a|" + CALL);
    scheduler.runFor(10);
    other.call(load("redis.call('spublish','b','written')"));
    subscriber.await(1);
    assertThat(other.call("GET a").text()).isEqualTo("1");
    assertThat(client.await(count)).noneMatch(RespReply::isError);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCallThatWaitsForANewMasterDoesNotRunOutOfOrder(long seed) {
    start(seed);
    delayRequestsFor("b", 2 * SETTLE_MS);
    int count = send("FCALL_RO f 1 b|INCR a");
    scheduler.runFor(10);
    other.call(
        "FUNCTION LOAD REPLACE #!lua~name=test\nredis.register_function{function_name='f',"
            + "flags={'no-writes'},callback=function()return~redis.call('get','a')end}");
    scheduler.runFor(10);
    masterOf("b").kill();
    assertThat(client.await(count).getFirst().text()).contains("TRYAGAIN The function");
  }
}
