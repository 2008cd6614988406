package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.store.event.EventSelection;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the keyspace events and access times of the keys that a cross-shard command uses. Key b is
 * on shard 0, and key a on shard 2.
 */
class RemoteKeyAccessTest {
  private final ShardsRig rig = new ShardsRig(new Random(1), 3, 1);
  private final FakeClient client = rig.proxies.getFirst().client();

  /** The second member is also the one in the placeholder that is shipped for a set. */
  @ParameterizedTest
  @ValueSource(strings = {"m", "\0"})
  void smovePublishesSaddOnlyForANewMember(String member) {
    rig.call(client, "SADD a other");
    ShardRig.Connection destination = subscribe(2);
    String[] move = {"SADD b " + member, "SMOVE b a " + member};

    assertThat(rig.call(client, move)).isEqualTo(":1|:1");
    assertThat(events(destination)).containsExactly("sadd");

    assertThat(rig.call(client, move)).isEqualTo(":1|:1");
    assertThat(events(destination)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"RPOPLPUSH b a", "EVAL return(redis.call('RPOPLPUSH','b','a')) 2 a b"})
  void aMovePublishesEachEventOnceOnTheShardOfItsKey(String move) {
    rig.call(client, "RPUSH b job");
    ShardRig.Connection source = subscribe(0);
    ShardRig.Connection destination = subscribe(2);

    assertThat(rig.call(client, move)).endsWith("job");

    assertThat(events(source)).containsExactly("rpop", "del");
    assertThat(events(destination)).containsExactly("new", "lpush");
  }

  @Test
  void aReadRefreshesTheAccessTimeOnEveryShard() {
    rig.call(client, "SADD b 1", "SADD a 2");
    rig.shards.forEach(shard -> shard.nowMs += 60_000);
    assertThat(rig.ask(2, "OBJECT", "IDLETIME", "a")).isIn(":60", ":61");

    rig.call(client, "SUNION b a");

    assertThat(rig.ask(0, "OBJECT", "IDLETIME", "b")).isIn(":0", ":1");
    assertThat(rig.ask(2, "OBJECT", "IDLETIME", "a")).isIn(":0", ":1");
  }

  private ShardRig.Connection subscribe(int shard) {
    for (ShardRig each : rig.shards) {
      each.events.select(EventSelection.parse("EAn"));
      each.keyspace.listeners().keyListener(each.events);
    }
    ShardRig.Connection subscriber = rig.shards.get(shard).connect();
    subscriber.send("PSUBSCRIBE *");
    return subscriber;
  }

  private List<String> events(ShardRig.Connection subscriber) {
    rig.awaitRest();
    String prefix = "__keyevent@0__:";
    return Stream.of(subscriber.take().split(" "))
        .filter(word -> word.startsWith(prefix))
        .map(channel -> channel.substring(prefix.length()))
        .toList();
  }
}
