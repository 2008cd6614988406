package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the order of a client that multiplexes all its commands on one connection. */
class ConnectionOrderSimTest {
  /** One name on each shard, in the order of the shards. */
  private static final List<String> NAMES = List.of("b", "c", "a");

  private static final String DECLARED = "EVAL return(redis.call('incr',KEYS[1])) 1 ";
  private static final String UNDECLARED = "EVAL return(redis.call('incr',ARGV[1])) 1 ";
  private static final String PUBLISH = "EVAL return(redis.call('publish',ARGV[1],ARGV[2])) 1 ";

  static long[] seeds() {
    return Seeds.range(1, 6);
  }

  private static String any(Random random) {
    return NAMES.get(random.nextInt(NAMES.size()));
  }

  private static String call(ShardsRig sim, FakeClient client, List<String> pipeline) {
    return sim.call(client, pipeline.toArray(String[]::new));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void commandsThatShareAKeyTakeEffectInOrder(long seed) {
    Random random = new Random(seed);
    ShardsRig sim = new ShardsRig(random, 3, 1);
    FakeClient client = sim.proxies.getFirst().client();
    Map<String, Integer> counts = new HashMap<>();
    for (int round = 0; round < 10; round++) {
      String script = UNDECLARED.replace(" 1 ", "--" + round + " 1 ");
      call(sim, client, Collections.nCopies(9, script + "b {b}local"));
      List<String> pipeline = new ArrayList<>();
      List<String> expected = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        String key = any(random);
        String command =
            List.of("INCR ", DECLARED, script + any(random) + " ").get(random.nextInt(3)) + key;
        String reply = ":" + counts.merge(key, 1, Integer::sum);
        if (random.nextInt(4) == 0) {
          pipeline.addAll(List.of("MULTI", "DEL {" + any(random) + "}absent", command, "EXEC"));
          expected.add("+OK|+QUEUED|+QUEUED|*2|:0");
        } else {
          pipeline.add(command);
        }
        expected.add(reply);
      }
      assertThat(call(sim, client, pipeline))
          .as("seed %s: %s", seed, pipeline)
          .isEqualTo(String.join("|", expected));
    }
  }

  /** Only messages that leave the same shard keep their order on the way to every proxy. */
  @ParameterizedTest
  @MethodSource("seeds")
  void messagesLeaveTheirChannelsShardInOrderAndAfterEarlierWrites(long seed) {
    int channelShard = 2;
    Random random = new Random(seed);
    ShardsRig sim = new ShardsRig(random, 3, 1);
    FakeClient client = sim.proxies.getFirst().client();
    ShardRig.Connection subscriber = sim.shards.get(channelShard).connect();
    subscriber.offer(CommandText.of("SUBSCRIBE", "c"));
    subscriber.take();
    List<String> received = new ArrayList<>();
    List<String> sent = new ArrayList<>();
    for (int round = 0; round < 20; round++) {
      List<String> pipeline = new ArrayList<>();
      for (int i = random.nextInt(3); i >= 0; i--) {
        String message = "{b}" + sent.size();
        sent.add(message);
        pipeline.add("SET " + message + " written");
        pipeline.addAll(
            switch (random.nextInt(3)) {
              case 0 -> List.of("PUBLISH c " + message);
              case 1 -> List.of(PUBLISH + any(random) + " c " + message);
              default -> List.of("MULTI", "INCR " + any(random), "PUBLISH c " + message, "EXEC");
            });
      }
      client.send(pipeline.toArray(String[]::new));
      sim.runUntil(() -> {
        receive(sim, subscriber, received);
        return !client.session.input.isPaused() && !client.session.hasUnanswered();
      });
    }
    sim.awaitRest();
    receive(sim, subscriber, received);
    assertThat(received).as("seed %s", seed).isEqualTo(sent);
  }

  private static void receive(ShardsRig sim, ShardRig.Connection subscriber, List<String> all) {
    for (String line : RespArrayBuilder.text(subscriber.takeBytes()).split("\r\n")) {
      if (line.startsWith("{b}")) {
        all.add(line);
        // A locked key gives no reply yet, which is as good as the new value.
        assertThat(sim.ask(0, "EXISTS", line)).as(line).doesNotContain(":0");
      }
    }
  }

  @Test
  void plainCommandsBetweenTransactionsShareTheirRoundTrips() {
    ShardsRig sim = new ShardsRig(new Random(1), 3, 1);
    List<String> pipeline = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      pipeline.addAll(List.of("MULTI", "INCR b", "INCR a", "EXEC", "GET a"));
    }
    assertThat(call(sim, sim.proxies.getFirst().client(), pipeline)).contains(":7|:7|$1|7|");
    assertThat(sim.peerRequests).isLessThan(7);
  }

  @Test
  void plainCommandsSucceedBetweenRefusedTransactions() {
    ShardsRig rig = new ShardsRig(new Random(1), 3, 1);
    ShardRig shard = rig.shards.get(2);
    shard.state.writeRefusal = Refusal.parse("NOREPLICAS Not enough good replicas to write.");

    FakeClient client = rig.proxies.getFirst().client();
    String write = "MSETNX {b}new 1 c 1 a 1";
    assertThat(rig.call(client, write, "GET a", "INCR b", write).replaceAll(" [^|]*", ""))
        .isEqualTo("-NOREPLICAS|$-1|:1|-NOREPLICAS");
  }

  @Test
  void aPipelineOfCrossShardScriptsSharesItsRoundTripsAfterAPause() {
    ShardsRig sim = new ShardsRig(new Random(1), 3, 1);
    FakeClient client = sim.proxies.getFirst().client();
    sim.call(client, UNDECLARED + "b a");
    sim.proxies.getFirst().advance(2_000);
    long before = sim.peerRequests;

    assertThat(call(sim, client, Collections.nCopies(20, UNDECLARED + "b a"))).endsWith(":21");
    assertThat(sim.peerRequests - before).isLessThan(10);
  }

  @Test
  void scriptsOfManyClientsThatPublishOnOneChannelShareACommit() {
    ShardsRig sim = new ShardsRig(new Random(1), 3, 1);
    String script = "EVAL redis.call('incr',KEYS[1])redis.call('publish','c','x') 1 {b}";
    sim.call(sim.proxies.getFirst().client(), script);
    long before = sim.peerRequests;
    for (int i = 0; i < 20; i++) {
      sim.proxies.getFirst().client().send(script + i);
    }
    sim.runUntil(() -> sim.shards.getFirst().keyspace.size() == 21);

    assertThat(sim.peerRequests - before).as("requests for 20 scripts").isLessThan(20);
  }

  /**
   * A request that publishes is not retried after a failover, which must not affect other commands.
   */
  @Test
  void aTransactionThatPublishesSharesItsRequestOnlyWithOthersThatDo() {
    ProxyHarness proxy = new ProxyHarness();
    proxy.topology(ProxyHarness.topology(3, 1, 1));
    proxy.client().send("MULTI", "INCR b", "PUBLISH c x", "EXEC", "MSETNX b 1 a 1");
    proxy.accept();

    assertThat(proxy.link(0).received()).contains("PUBLISH").doesNotContain("MSETNX");
  }
}
