package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.ChannelKeys;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the messages of transactions whose keys are not on the channels' shard. */
class MessageForwardingSimTest {
  /** One name on each shard, in the order of the shards. */
  private static final List<String> NAMES = List.of("b", "c", "a");

  private static final int CHANNEL_SHARD =
      IntStream.range(0, 3)
          .filter(i -> SlotSet.even(i, 3).contains(ChannelKeys.SHARED_SLOT))
          .findAny()
          .orElseThrow();
  private static final String KEY = NAMES.get((CHANNEL_SHARD + 1) % 3);
  private static final String OTHER_KEY = NAMES.get((CHANNEL_SHARD + 2) % 3);
  private static final String COUNT =
      "EVAL redis.call('publish','news','m'..redis.call('incr',KEYS[#KEYS])) ";

  private final List<String> received = new ArrayList<>();
  private ShardsRig sim;
  private ShardRig.Connection subscriber;

  static long[] seeds() {
    return Seeds.range(1, 12);
  }

  private FakeClient start(Random random) {
    sim = new ShardsRig(random, 3, 2);
    subscriber = sim.shards.get(CHANNEL_SHARD).connect();
    subscriber.offer(CommandText.of("SUBSCRIBE", "news"));
    subscriber.take();
    return sim.proxies.getFirst().client();
  }

  private List<String> received() {
    RespArrayBuilder.text(subscriber.takeBytes())
        .lines()
        .filter(line -> line.matches("m\\d+"))
        .forEach(received::add);
    return received;
  }

  @Test
  void aMessageNeedsNoTwoPhaseCommitAndPrecedesTheReply() {
    FakeClient client = start(new Random(1));

    assertThat(sim.call(client, "MULTI", "INCR " + KEY, "PUBLISH news m1", "EXEC"))
        .endsWith("*2|:1|:0");
    assertThat(received()).containsExactly("m1");
    sim.call(client, COUNT + "1 " + KEY);
    assertThat(received()).containsExactly("m1", "m2");

    assertThat(sim.peerRequests).isZero();
  }

  @Test
  void aPipelineOnOneShardNeedsNoTwoPhaseCommit() {
    FakeClient client = start(new Random(1));
    String script = COUNT + "1 " + KEY;
    sim.call(client, script);

    sim.call(client, script, "MULTI", "INCR " + KEY, "PUBLISH news m3", "EXEC", script, script);

    assertThat(received()).containsExactly("m1", "m2", "m3", "m4", "m5");
    assertThat(sim.peerRequests).isZero();
  }

  @Test
  void pipelinedScriptsStayOnTheShardsOfTheirRules() {
    start(new Random(1));
    // Each rule matches a whole key, so the shards find the same slots without the rules.
    ProxyHarness proxy = new ProxyHarness();
    proxy.topology(sim.topology.withPlacement(KeyPlacement.of(List.of(KEY, OTHER_KEY))));
    sim.proxies.set(0, proxy);
    FakeClient client = proxy.client();
    sim.call(client, COUNT + "1 " + KEY);

    sim.call(client, COUNT + "1 " + KEY, COUNT + "1 " + OTHER_KEY, COUNT + "1 " + KEY);

    assertThat(received()).containsExactly("m1", "m2", "m1", "m3");
    assertThat(sim.peerRequests).isZero();
  }

  @Test
  void aWatchedTransactionSucceedsWhileTheOutboxIsClosed() {
    FakeClient client = start(new Random(1));
    sim.shards.forEach(shard -> shard.pubSub.outbox().setAccepting(false));

    assertThat(sim.call(client, "WATCH " + KEY, "MULTI", "INCR " + KEY, "PUBLISH news m1", "EXEC"))
        .contains("*2|:1");
    assertThat(sim.call(client, "MULTI", "INCR " + KEY, "PUBLISH news m2", "EXEC"))
        .contains("*2|:2");
    sim.awaitRest();

    assertThat(received()).containsExactly("m1", "m2");
  }

  @Test
  void aWatchedTransactionIsForwardedUnlessItIsLarge() {
    FakeClient client = start(new Random(1));
    sim.shards.forEach(shard -> shard.pubSub.outbox().setAccepting(false));
    sim.call(client, "WATCH " + KEY, "INCR " + KEY, "MULTI", "PUBLISH news m0", "EXEC");
    sim.call(client, "WATCH " + KEY, "MULTI", "INCR " + KEY, "PUBLISH news m1", "EXEC");
    assertThat(received()).containsExactly("m1");
    assertThat(sim.peerRequests).isZero();

    String large = "PUBLISH large " + "x".repeat(600_000);
    sim.call(client, "WATCH " + KEY, "MULTI", large, large, "PUBLISH news m2", "EXEC");
    sim.awaitRest();
    assertThat(received()).containsExactly("m1", "m2");
    assertThat(sim.peerRequests).isPositive();
  }

  @Test
  void aScriptThatIsRolledBackPublishesOnce() {
    FakeClient client = start(new Random(1));

    sim.call(
        client,
        "EVAL redis.call('publish','news','m1')redis.call('incr',ARGV[1]) 1 "
            + KEY
            + " "
            + OTHER_KEY);
    sim.settle();

    assertThat(received()).containsExactly("m1");
  }

  @Test
  void anUnavailableChannelShardDelaysOnlyThePublisher() {
    FakeClient client = start(new Random(1));
    sim.deaf.add(CHANNEL_SHARD);
    client.send(COUNT + "1 " + KEY);
    sim.runUntil(() -> !sim.shards.get(NAMES.indexOf(KEY)).pubSub.outbox().isEmpty());

    FakeClient other = sim.proxies.getFirst().client();
    assertThat(sim.call(other, "INCR " + KEY, "RENAME " + KEY + " " + OTHER_KEY))
        .isEqualTo(":2|+OK");
    assertThat(client.replies()).isEmpty();
    sim.proxies.getFirst().advance(250);
    assertThat(client.replies()).isEqualTo("$-1");

    sim.deaf.clear();
    sim.runUntil(() -> received().equals(List.of("m1")));
  }

  @Test
  void messagesBeyondTheOutboxLimitTakeATwoPhaseCommit() {
    FakeClient client = start(new Random(1));
    String large = "redis.call('publish','large',string.rep('x',3e6))";

    sim.call(client, "EVAL " + large.repeat(3) + "redis.call('publish','news','m1') 1 " + KEY);
    sim.awaitRest();

    assertThat(received()).containsExactly("m1");
    assertThat(sim.peerRequests).isPositive();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void messagesArriveOnceAndInCommitOrderWhileConnectionsBreak(long seed) {
    Random random = new Random(seed);
    FakeClient reader = start(random);
    List<FakeClient> clients =
        IntStream.range(0, 6).mapToObj(i -> sim.proxies.get(i % 2).client()).toList();
    int sent = 0;
    for (int step = 0; step < 6_000; step++) {
      FakeClient client = clients.get(random.nextInt(clients.size()));
      if (isIdle(client) && random.nextInt(10) == 0) {
        String firstKeys = random.nextInt(4) == 0 ? "2 " + NAMES.get(random.nextInt(3)) : "1";
        client.send(COUNT + firstKeys + " " + KEY);
        sent++;
      }
      if (random.nextInt(400) == 0) {
        sim.breakPeerConnection();
      }
      sim.step();
    }
    sim.runUntil(() -> clients.stream().allMatch(MessageForwardingSimTest::isIdle));
    sim.awaitRest();

    assertThat(sim.call(reader, "GET " + KEY)).endsWith("|" + sent);
    assertThat(received())
        .as("seed %s", seed)
        .isEqualTo(IntStream.rangeClosed(1, sent).mapToObj(n -> "m" + n).toList());
  }

  private static boolean isIdle(FakeClient client) {
    return !client.session.input.isPaused() && !client.session.hasUnanswered();
  }
}
