package io.vedette.node.proxy.upstream.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.upstream.link.ReconnectBackoff;
import io.vedette.node.proxy.upstream.link.ShardConnection;
import io.vedette.protocol.resp.ProxyCommands;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyPubSubTest {
  private static final String CONFIRM = ">3|$9|subscribe|$1|a|:1";
  private static final String MESSAGE = ">3|$7|message|$1|a|$1|x";

  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void twoShards() {
    proxy.topology(ProxyHarness.topology(2, 1, 1));
  }

  @Test
  void confirmsWhenEveryShardHasConfirmed() {
    client.send("SUBSCRIBE a");
    proxy.accept();
    assertThat(proxy.messages(0).received()).isEqualTo("subscribe a");
    assertThat(proxy.messages(1).received()).isEqualTo("subscribe a");
    proxy.messages(0).reply(CONFIRM);
    assertThat(client.replies()).isEmpty();
    proxy.messages(1).reply(CONFIRM);
    assertThat(client.replies()).isEqualTo("*3|$9|subscribe|$1|a|:1");
  }

  @Test
  void pipelinedSubscriptionsShareOneRoundTrip() {
    client.send("SUBSCRIBE a", "SUBSCRIBE b", "SUBSCRIBE a", "PING");
    proxy.accept();
    assertThat(proxy.messages(0).received()).isEqualTo("subscribe a, subscribe b");
    proxy.messages(0).reply(CONFIRM, MESSAGE, ">3|$9|subscribe|$1|b|:2");
    proxy.messages(1).reply(CONFIRM, ">3|$9|subscribe|$1|b|:2");
    assertThat(client.replies())
        .isEqualTo(
            "*3|$9|subscribe|$1|a|:1|*3|$9|subscribe|$1|b|:2|*3|$9|subscribe|$1|a|:2"
                + "|*3|$7|message|$1|a|$1|x|*2|$4|pong|$0|");
  }

  @Test
  void deliversMessagesInEachSubscribersProtocolVersion() {
    subscribe(client, "a");
    ProxyHarness.FakeClient other = proxy.client();
    other.send("HELLO 3", "SUBSCRIBE a");
    assertThat(other.replies()).endsWith(CONFIRM);
    client.replies();
    proxy.messages(1).reply(MESSAGE);
    assertThat(client.replies()).isEqualTo("*3|$7|message|$1|a|$1|x");
    assertThat(other.replies()).isEqualTo(MESSAGE);
    proxy.messages(0).reply(">3|$7|message|$1|b|$1|x");
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void sharesOneUpstreamSubscriptionUntilTheLastClientLeaves() {
    subscribe(client, "a");
    ProxyHarness.FakeClient other = proxy.client();
    other.send("SUBSCRIBE a");
    assertThat(other.replies()).isEqualTo("*3|$9|subscribe|$1|a|:1");
    assertThat(proxy.messages(0).received()).isEqualTo("VEDETTE HEARERS subscribe 2 a");
    proxy.messages(0).reply("+OK");
    client.send("UNSUBSCRIBE");
    assertThat(client.replies()).endsWith("*3|$11|unsubscribe|$1|a|:0");
    assertThat(proxy.messages(0).received()).isEqualTo("VEDETTE HEARERS subscribe 1 a");
    other.session.onClosed();
    proxy.iterate();
    assertThat(proxy.messages(0).received()).isEqualTo("unsubscribe a");
  }

  @Test
  void repeatsARefusedUnsubscribeAfterANewHandshake() {
    subscribe(client, "a");
    ProxyHarness.FakeLink link = proxy.messages(0);
    client.send("UNSUBSCRIBE a");
    assertThat(link.received()).isEqualTo("unsubscribe a");

    link.reply("-STALEPROXY An earlier command of this connection was refused.");
    client.send("SUBSCRIBE b");
    proxy.advance(100);

    assertThat(link.isRepeatingHandshake).isTrue();
    link.accept();
    proxy.iterate();
    assertThat(link.received()).isEqualTo("unsubscribe a, subscribe b");
  }

  @Test
  void keepsAnUpstreamSubscriptionThatAPendingSubscriberNeeds() {
    subscribe(client, "a");
    proxy.messages(1).lose();
    ProxyHarness.FakeClient next = proxy.client().send("SUBSCRIBE a");
    ProxyHarness.FakeClient impatient = proxy.client().send("SUBSCRIBE a");
    client.send("UNSUBSCRIBE a");
    impatient.leave();
    proxy.iterate();
    assertThat(proxy.messages(0).received()).as("confirmed there already").isEmpty();
    proxy.advance(ReconnectBackoff.LAST_RETRY_MS);
    proxy.accept();
    proxy.messages(1).reply(CONFIRM);
    proxy.messages(0).reply(MESSAGE);
    assertThat(next.replies()).isEqualTo("*3|$9|subscribe|$1|a|:1|*3|$7|message|$1|a|$1|x");
    next.leave();
    proxy.iterate();
    assertThat(proxy.messages(0).received()).isEqualTo("unsubscribe a");
  }

  @Test
  void aMessageIsHeldUntilAllShardsHaveConfirmedTheSubscription() {
    client.send("SUBSCRIBE a");
    proxy.accept();
    proxy.messages(0).reply(CONFIRM, MESSAGE);
    assertThat(client.replies()).isEmpty();
    proxy.messages(1).reply(CONFIRM);
    assertThat(client.replies()).isEqualTo("*3|$9|subscribe|$1|a|:1|*3|$7|message|$1|a|$1|x");
  }

  @Test
  void publishWaitsForEarlierSubscriptions() {
    ProxyHarness.FakeClient publisher = proxy.client();
    int home = home("a");
    client.send("SUBSCRIBE a");
    publisher.send("PUBLISH a x");
    proxy.client().send("MULTI", "PUBLISH a y", "EXEC");
    proxy.accept();
    assertThat(proxy.links).allMatch(link -> link.upstream instanceof SubscriptionConnection);
    proxy.messages(0).reply(CONFIRM);
    proxy.messages(1).reply(CONFIRM);
    proxy.accept();
    assertThat(proxy.link(home).received()).contains("PUBLISH a x", "MULTI, PUBLISH a y, EXEC");
  }

  @Test
  void aSubscriptionOnADeadShardDelaysNoMessage() {
    client.send("SUBSCRIBE a");
    proxy.client().send("PUBLISH a x");
    proxy.messages(home("a")).lose();
    proxy.accept();
    assertThat(proxy.link(home("a")).received()).isEqualTo("PUBLISH a x");
  }

  @Test
  void publishWaitsForSubscriptionsOnOtherEventLoops() {
    List<Consumer<ProxyCore>> asked = new ArrayList<>();
    proxy.neighbours.add(asked::add);
    ProxyHarness other = new ProxyHarness();
    other.topology(ProxyHarness.topology(2, 1, 1));
    client.send("PUBLISH a x", "PUBLISH a y");
    assertThat(proxy.links).isEmpty();
    other.client().send("SUBSCRIBE a");
    asked.forEach(task -> task.accept(other.core));
    proxy.iterate();
    assertThat(proxy.links).isEmpty();
    other.accept();
    other.messages(home("a")).reply(CONFIRM);
    proxy.iterate();
    proxy.accept();
    assertThat(proxy.link(home("a")).received()).isEqualTo("PUBLISH a x, PUBLISH a y");
    assertThat(asked).hasSize(1);
  }

  @Test
  void aMessageWaitsForAnEarlierOneOnAnotherShard() {
    client.send("PUBLISH a 1", "PUBLISH {b} 2", "GET b");
    proxy.accept();
    assertThat(proxy.link(home("b")).received()).isEqualTo("GET b");
    proxy.link(home("b")).reply("$-1");
    proxy.link(home("a")).reply(":0");
    assertThat(proxy.link(home("b")).received()).isEqualTo("PUBLISH {b} 2");
  }

  @ParameterizedTest
  @CsvSource({
    "PUBLISH a x, :1",
    "EVAL script 1 a, :1",
    "MULTI;PUBLISH a x;EXEC, +OK;+QUEUED;*1|:1"
  })
  void aSubscriberGetsItsReplyBeforeItsOwnMessage(String commands, String replies) {
    client.send("HELLO 3");
    subscribe(client, "a");
    client.replies();
    client.send((commands + ";BLPOP a 0").split(";"));
    proxy.accept();
    proxy.messages(home("a")).reply(MESSAGE, MESSAGE.replace('x', 'y'));
    proxy.link(home("a")).reply(replies.split(";"));
    assertThat(client.replies())
        .isEqualTo(String.join("|", replies.replace(';', '|'), MESSAGE, MESSAGE.replace('x', 'y')));
  }

  @Test
  void aStalledCommandDelaysMessagesOnlyBriefly() {
    client.send("HELLO 3");
    subscribe(client, "a");
    client.replies();
    client.send("PUBLISH a x");
    proxy.messages(home("a")).reply(MESSAGE);
    assertThat(client.replies()).isEmpty();
    proxy.advance(300);
    assertThat(client.replies()).isEqualTo(MESSAGE);
  }

  @Test
  void aPublisherDoesNotWaitForASubscriptionThatLacksMemory() {
    client.send("SUBSCRIBE a");
    proxy.accept();
    proxy.client().send("PUBLISH a x");
    proxy.messages(home("a")).reply("-OOM no memory");
    proxy.accept();
    assertThat(proxy.link(home("a")).received()).isEqualTo("PUBLISH a x");
  }

  @Test
  void aMessageWaitsOnlyForEarlierCommandsThatMayPublish() {
    client.send("HELLO 3");
    subscribe(client, "a");
    client.replies();
    client.send("SET a 1");
    proxy.messages(home("a")).reply(MESSAGE);
    assertThat(client.replies()).isEqualTo(MESSAGE);
    client.send("PUBLISH a x");
    proxy.messages(home("a")).reply(MESSAGE);
    client.send("PUBLISH a y");
    proxy.accept();
    proxy.link(home("a")).reply("+OK", ":1");
    assertThat(client.replies()).isEqualTo("+OK|:1|" + MESSAGE);
  }

  @Test
  void aSilentShardDelaysOneSubscriptionBrieflyIfItDoesNotCarryTheChannel() {
    client.send("HELLO 3", "SUBSCRIBE a");
    client.replies();
    proxy.accept();
    proxy.messages(home("a")).reply(CONFIRM);
    proxy.advance(300);
    assertThat(client.replies()).isEqualTo(CONFIRM);
    client.send("SUBSCRIBE {a}2");
    String second = ">3|$9|subscribe|$4|{a}2|:2";
    proxy.messages(home("a")).reply(second);
    assertThat(client.replies()).isEqualTo(second);
    proxy.messages(1 - home("a")).reply(CONFIRM, second, MESSAGE);
    assertThat(client.replies()).isEqualTo(MESSAGE);
  }

  @ParameterizedTest
  @CsvSource({"subscribe, __keyspace@0__:{a}", "psubscribe, {a}*"})
  void notificationsAndPatternsWaitForEveryShard(String command, String name) {
    client.send(command + " " + name);
    proxy.accept();
    String confirmation =
        ">3|$" + command.length() + "|" + command + "|$" + name.length() + "|" + name + "|:1";
    proxy.messages(home("a")).reply(confirmation);
    proxy.advance(300);
    assertThat(client.replies()).isEmpty();
    proxy.messages(1 - home("a")).reply(confirmation);
    assertThat(client.replies()).contains(name);
  }

  @Test
  void channelsWithoutAHashTagShareOneShardAndOneRoundTrip() {
    proxy.topology(ProxyHarness.topology(2, 2, 1));
    client.send("PUBLISH a 1", "PUBLISH b 2", "PUBLISH {}b 3", "PUBLISH {b 4", "PUBSUB NUMSUB b");
    proxy.client().send("PUBLISH {b} 5", "SPUBLISH b 6", "PUBSUB SHARDNUMSUB b");
    proxy.accept();
    assertThat(proxy.link(1).received())
        .isEqualTo("PUBLISH a 1, PUBLISH b 2, PUBLISH {}b 3, PUBLISH {b 4, PUBSUB NUMSUB b");
    assertThat(proxy.link(0).received())
        .isEqualTo("PUBLISH {b} 5, SPUBLISH b 6, PUBSUB SHARDNUMSUB b");
  }

  private int home(String channel) {
    return proxy.core.routing().shardOf(channel.getBytes(StandardCharsets.US_ASCII), 0, 1);
  }

  @Test
  void subscribesAgainAtTheNextMaster() {
    subscribe(client, "a");
    client.replies();
    ProxyHarness.FakeLink old = proxy.messages(1);
    proxy.topology(ProxyHarness.topology(2, 2, 2));
    proxy.advance(SubscriptionHandover.DRAIN_TIMEOUT_MS + 100);
    proxy.accept();
    assertThat(old.closed).isTrue();
    assertThat(proxy.messages(1)).isNotSameAs(old);
    assertThat(proxy.messages(1).received()).isEqualTo("subscribe a, VEDETTE REPLAY END 1 0");
    proxy.messages(1).reply(CONFIRM, ":1", MESSAGE);
    assertThat(client.replies()).isEqualTo("*3|$7|message|$1|a|$1|x");
  }

  @ParameterizedTest
  @CsvSource({"true, :1, false", "true, :0, true", "false, :1, true"})
  void aSubscriberIsDisconnectedOnlyIfMessagesMayBeLost(
      boolean isHandedOver, String replayReply, boolean isClosed) {
    proxy.core.subscribers().setClosesOnLoss(true);
    subscribe(client, "a");
    client.replies();
    List<ProxyHarness.FakeLink> old = List.of(proxy.messages(0), proxy.messages(1));
    proxy.topology(ProxyHarness.topology(2, 2, 2));
    old.getFirst().reply(MESSAGE);
    assertThat(client.replies()).as("was in transit").isEqualTo("*3|$7|message|$1|a|$1|x");
    if (isHandedOver) {
      old.forEach(link -> link.reply(">4|$5|epoch|:2|:1|$0|"));
    }
    proxy.advance(SubscriptionHandover.DRAIN_TIMEOUT_MS + 100);
    proxy.accept();
    if (!client.closed) {
      proxy.messages(0).reply(CONFIRM, replayReply);
      proxy.advance(100);
    }

    assertThat(client.closed).isEqualTo(isClosed);
  }

  @Test
  void aSlowPreviousMasterLosesNoMessageAndBlocksNoPublisher() {
    subscribe(client, "a");
    client.replies();
    ProxyHarness.FakeLink old = proxy.messages(home("a"));
    proxy.topology(ProxyHarness.topology(2, 2, 2));
    proxy.client().send("PUBLISH a y");

    proxy.advance(SubscriptionHandover.DRAIN_TIMEOUT_MS / 2);
    proxy.accept();
    assertThat(proxy.link(home("a")).received()).isEqualTo("PUBLISH a y");
    assertThat(old.closed).isFalse();
    old.reply(MESSAGE);
    assertThat(client.replies()).isEqualTo("*3|$7|message|$1|a|$1|x");
  }

  @Test
  void readsTheMessagesOfARemovedShardToTheEnd() {
    proxy.core.subscribers().setClosesOnLoss(true);
    subscribe(client, "a");
    client.replies();
    ProxyHarness.FakeLink removed = proxy.messages(1);
    proxy.topology(ProxyHarness.topology(1, 2, 1));
    proxy.advance(100);
    assertThat(removed.closed).isFalse();
    removed.reply(MESSAGE);
    assertThat(client.replies()).isEqualTo("*3|$7|message|$1|a|$1|x");

    proxy.advance(SubscriptionHandover.PLANNED_DRAIN_TIMEOUT_MS + 100);
    assertThat(removed.closed).isTrue();
    assertThat(client.closed).isFalse();
  }

  @Test
  void aSubscriberIsDisconnectedIfAMasterIsReplacedBeforeItsReplay() {
    proxy.core.subscribers().setClosesOnLoss(true);
    subscribe(client, "a");
    for (ProxyHarness.FakeLink link : List.of(proxy.messages(0), proxy.messages(1))) {
      link.reply(">4|$5|epoch|:2|:1|$0|");
    }
    proxy.topology(ProxyHarness.topology(2, 2, 2));
    proxy.advance(100);
    assertThat(client.closed).isFalse();
    proxy.topology(ProxyHarness.topology(2, 3, 3));
    proxy.accept();
    assertThat(proxy.messages(0).received()).endsWith("VEDETTE REPLAY END 2 1");
    proxy.messages(0).reply(CONFIRM, ":0");
    proxy.advance(100);
    assertThat(client.closed).isTrue();
  }

  @Test
  void slotsThatMoveBackAndForthKeepTheOrderOfMessages() {
    subscribe(client, "a");
    client.replies();
    proxy.messages(1).reply(">4|$5|epoch|:2|:2|$7|shard-0", MESSAGE.replace('x', 'Y'));
    assertThat(client.replies()).isEmpty();
    proxy.messages(0).reply(MESSAGE, ">4|$5|epoch|:3|:3|$7|shard-1", MESSAGE.replace('x', 'Z'));
    assertThat(client.replies()).isEqualTo("*3|$7|message|$1|a|$1|x|*3|$7|message|$1|a|$1|Y");
    proxy.messages(1).reply(">4|$5|epoch|:3|:2|$0|");
    assertThat(client.replies()).isEqualTo("*3|$7|message|$1|a|$1|Z");
  }

  @Test
  void theTargetOfAMoveWaitsForTheReplayOfItsSource() {
    subscribe(client, "a");
    client.replies();
    proxy.topology(ProxyHarness.topology(2, 3, 2));
    proxy.accept();
    proxy.messages(1).reply(CONFIRM, ":1", ">4|$5|epoch|:3|:3|$7|shard-0", MESSAGE);
    proxy.messages(0).reply(CONFIRM, ":1");
    assertThat(client.replies()).isEmpty();
    proxy.messages(0).reply(">4|$5|epoch|:3|:3|$0|");
    assertThat(client.replies()).isEqualTo("*3|$7|message|$1|a|$1|x");
  }

  @Test
  void aSilentSourceDelaysTheTargetsMessagesForALimitedTime() {
    proxy.core.subscribers().setClosesOnLoss(true);
    subscribe(client, "a");
    client.replies();
    proxy.messages(1).reply(">4|$5|epoch|:2|:2|$7|shard-0", MESSAGE);
    proxy.advance(ProxyCommands.REPLAY_TIMEOUT_MS - 100);
    assertThat(client.replies()).isEmpty();
    proxy.advance(200);
    assertThat(client.replies()).isEqualTo("*3|$7|message|$1|a|$1|x");
    assertThat(client.closed).isTrue();
  }

  @Test
  void theMessagesThatWaitForASourceAreLimitedInSize() {
    subscribe(client, "a");
    client.replies();
    proxy.messages(1).reply(">4|$5|epoch|:2|:2|$7|shard-0", MESSAGE);
    int size = 1 << 20;
    for (long sent = 0; sent < MessageOrder.MAX_HELD_BYTES; sent += size) {
      assertThat(client.replies()).isEmpty();
      proxy.messages(1).reply(">3|$7|message|$1|b|$" + size + "|" + "x".repeat(size));
    }
    assertThat(client.replies()).isEqualTo("*3|$7|message|$1|a|$1|x");
  }

  @Test
  void keepsTheSocketOfAReappointedMasterWhoseHandshakeIsSlow() {
    subscribe(client, "a");
    client.replies();
    ProxyHarness.FakeLink link = proxy.messages(home("a"));
    link.reply("-STALEPROXY An earlier command of this connection was refused.");
    proxy.advance(100);
    assertThat(link.isRepeatingHandshake).isTrue();

    proxy.advance(5 * ShardConnection.CONNECT_TIMEOUT_MS);
    assertThat(link.closed).isFalse();
    link.reply(MESSAGE);
    assertThat(client.replies()).isEqualTo("*3|$7|message|$1|a|$1|x");
    assertThat(proxy.core.shard(home("a")).subscriptions().isSettled()).as("may publish").isTrue();

    proxy.advance(SubscriptionConnection.REPEATED_HANDSHAKE_TIMEOUT_MS);
    assertThat(link.closed).isTrue();
  }

  @Test
  void doesNotTakeAnOlderConfirmationForALaterSubscription() {
    subscribe(client, "a");
    client.replies();
    client.send("UNSUBSCRIBE a", "SUBSCRIBE a", "UNSUBSCRIBE a");
    proxy.messages(0).received();
    ProxyHarness.FakeClient other = proxy.client();
    other.send("SUBSCRIBE a");
    proxy.messages(0).reply(CONFIRM);
    proxy.messages(1).reply(CONFIRM);
    assertThat(client.replies())
        .isEqualTo("*3|$11|unsubscribe|$1|a|:0|*3|$9|subscribe|$1|a|:1|*3|$11|unsubscribe|$1|a|:0");
    assertThat(other.replies()).isEqualTo("*3|$9|subscribe|$1|a|:1");
  }

  @Test
  void refusesASubscriptionThatAShardDoesNotConfirmInTime() {
    client.send("SUBSCRIBE a", "PING");
    proxy.messages(0).accept();
    proxy.messages(0).reply(CONFIRM);
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS + 50);
    assertThat(client.replies()).startsWith("-MASTERDOWN Not all shards").endsWith("|+PONG");
    assertThat(proxy.messages(0).received()).isEqualTo("subscribe a, unsubscribe a");
  }

  @Test
  void resendsSubscriberCountsOnlyToTheCountingShard() {
    subscribe(client, "a");
    for (int i = 0; i < 2; i++) {
      proxy.client().send("SUBSCRIBE a");
    }
    assertThat(proxy.messages(0).received())
        .isEqualTo("VEDETTE HEARERS subscribe 2 a, VEDETTE HEARERS subscribe 3 a");
    proxy.messages(0).reply("-ERR unknown subcommand 'HEARERS'", MESSAGE);
    proxy.client().send("SUBSCRIBE a");
    assertThat(proxy.messages(0).received()).isEmpty();
    proxy.topology(ProxyHarness.topology(2, 2, 2));
    proxy.advance(SubscriptionHandover.DRAIN_TIMEOUT_MS + 100);
    proxy.accept();
    assertThat(proxy.messages(0).received())
        .isEqualTo("subscribe a, VEDETTE REPLAY END 1 0, VEDETTE HEARERS subscribe 4 a");
    proxy.messages(0).reply(CONFIRM, ":1", "+OK");
  }

  @Test
  void publishesAtTheShardOfTheChannelsHashTag() {
    client.send("PUBLISH {a} x");
    proxy.client().send("PUBLISH {b} x");
    proxy.accept();
    assertThat(proxy.link(home("a")).received()).isEqualTo("PUBLISH {a} x");
    assertThat(proxy.link(home("b")).received()).isEqualTo("PUBLISH {b} x");
  }

  @Test
  void aShardChannelWaitsOnlyForItsOwnShard() {
    client.send("HELLO 3", "SSUBSCRIBE a");
    proxy.accept();
    int shard = home("a");
    proxy.messages(shard).reply(">3|$10|ssubscribe|$1|a|:1", ">3|$8|smessage|$1|a|$1|x");
    assertThat(client.replies()).endsWith(">3|$10|ssubscribe|$1|a|:1|>3|$8|smessage|$1|a|$1|x");
  }

  @Test
  void aResp2SubscriberIsLimitedToPubSubCommands() {
    subscribe(client, "a");
    client.replies();
    client.send("GET k", "PING", "RESET", "PING");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR Can't execute 'get': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET"
                + " are allowed in this context|*2|$4|pong|$0||+RESET|+PONG");
  }

  @Test
  void answersPubSubForAllShards() {
    client.send("PUBSUB CHANNELS", "PUBSUB NUMPAT", "PUBSUB NUMSUB {a} {b}");
    proxy.accept();
    proxy.link(0).reply("*2|$1|a|$1|b", ":2", "*4|$3|{a}|:1|$3|{b}|:2");
    proxy.link(1).reply("*2|$1|b|$1|c", ":3", "*4|$3|{a}|:3|$3|{b}|:4");
    assertThat(client.replies()).isEqualTo("*3|$1|a|$1|b|$1|c|:3|*4|$3|{a}|:3|$3|{b}|:2");
  }

  /** Subscribes the client, with confirmations from all shards. */
  private void subscribe(ProxyHarness.FakeClient who, String channel) {
    who.send("SUBSCRIBE " + channel);
    proxy.accept();
    for (int shard = 0; shard < 2; shard++) {
      proxy.messages(shard).received();
      proxy.messages(shard).reply(CONFIRM.replace("|a|", "|" + channel + "|"));
    }
    assertThat(who.session.isSubscriber()).isTrue();
  }
}
