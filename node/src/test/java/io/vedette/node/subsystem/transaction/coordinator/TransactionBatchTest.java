package io.vedette.node.subsystem.transaction.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.node.subsystem.transaction.ShardsRig;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.LockScope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Transactions that share a commit. Keys tagged b are on shard 0, c on shard 1, and a on shard 2.
 */
class TransactionBatchTest {
  private static final String TRANSFER = "MULTI|INCR a|INCR b|EXEC";

  private final ShardsRig rig = new ShardsRig(new Random(1), 3, 1);

  @Test
  void transactionsOnTheSameKeysShareOneLock() {
    List<FakeClient> clients = sendTogether(Collections.nCopies(20, TRANSFER));
    assertThat(locksUntilAnswered(clients)).hasSizeLessThan(5);
    for (int i = 1; i <= clients.size(); i++) {
      assertThat(replyOf(clients.get(i - 1))).endsWith("*2|:" + i + "|:" + i);
    }
    rig.awaitRest();
  }

  @Test
  void transactionsOfSeveralKilobytesShareOneLock() {
    String job = "MULTI|INCR a|LPUSH b " + "x".repeat(5_000) + "|EXEC";

    assertThat(locksUntilAnswered(sendTogether(Collections.nCopies(20, job)))).hasSizeLessThan(5);
  }

  @Test
  void aBatchOnOneKeyStaysTogetherWhileItWaits() {
    ShardRig shard = rig.shards.get(2);
    shard
        .keyspace
        .locks()
        .put(new Lock("slow", "shard-2", 0, new LockScope(Set.of("a"), true), false));
    List<FakeClient> clients = sendTogether(Collections.nCopies(20, TRANSFER));
    long untilMs = shard.nowMs + 1_000;
    rig.runUntil(() -> shard.nowMs >= untilMs);
    shard.keyspace.locks().remove("slow");

    assertThat(locksUntilAnswered(clients)).hasSizeLessThan(5);
  }

  @Test
  void aRefusalReachesOnlyTheClientThatCausedIt() {
    rig.shards.getFirst().state.lacksMemory = () -> true;
    String deletion = "MULTI|INCR a|DEL b|EXEC";
    List<FakeClient> clients = sendTogether(List.of(deletion, deletion, TRANSFER, deletion));
    assertThat(replyOf(clients.get(2))).contains("-OOM");
    assertThat(replyOf(clients.get(3))).endsWith("*2|:3|:0");
  }

  @Test
  void eachTransactionInABatchAppliesOnceDespiteAnUndeclaredKey() {
    String script = "EVAL return(redis.call('incr','c')) 2 a b";
    List<FakeClient> clients = sendTogether(List.of(TRANSFER, TRANSFER, script, TRANSFER));
    clients.forEach(this::replyOf);
    assertThat(rig.call(clients.getFirst(), "MGET a b c")).isEqualTo("*3|$1|3|$1|3|$1|1");
  }

  @Test
  void aLockedKeyDoesNotBlockUnrelatedTransactionsInTheBatch() {
    rig.shards
        .get(2)
        .keyspace
        .locks()
        .put(new Lock("stuck", "shard-2", 0, new LockScope(Set.of("a"), true), false));
    List<FakeClient> clients =
        sendTogether(List.of(TRANSFER, TRANSFER, "MULTI|INCR {a}x|INCR {b}x|EXEC"));
    assertThat(replyOf(clients.getLast())).endsWith("*2|:1|:1");
    assertThat(clients.getFirst().session.hasUnanswered()).isTrue();
  }

  @Test
  void aKilledScriptDoesNotRunAgainWhenItsBatchRestarts() {
    String loop = "EVAL while(true)do(function()end)()end 2 a b";
    List<FakeClient> clients =
        sendTogether(List.of(TRANSFER, loop, "EVAL return(redis.call('incr','c')) 2 a b"));

    replyOf(clients.getFirst());
    rig.runUntil(() -> rig.ask(2, "SCRIPT", "KILL").contains("OK"));

    assertThat(replyOf(clients.get(1))).startsWith("-ERR Script killed");
    assertThat(replyOf(clients.get(2))).isEqualTo(":1");
  }

  private Set<String> locksUntilAnswered(List<FakeClient> clients) {
    Set<String> ids = new HashSet<>();
    rig.runUntil(() -> {
      rig.shards.getFirst().keyspace.locks().all().forEach(lock -> ids.add(lock.id()));
      return !clients.getLast().session.hasUnanswered();
    });
    return ids;
  }

  /** The first transaction gets no vote until the others have queued behind it. */
  private List<FakeClient> sendTogether(List<String> transactions) {
    rig.call(rig.proxies.getFirst().client(), "MULTI", "GET {a}0", "GET {b}0", "EXEC");
    rig.deaf.add(2);
    List<FakeClient> clients = new ArrayList<>();
    for (String transaction : transactions) {
      clients.add(rig.proxies.getFirst().client());
      clients.getLast().send(transaction.split("\\|"));
    }
    for (int step = 0; step < 300; step++) {
      rig.step();
    }
    rig.deaf.clear();
    return clients;
  }

  private String replyOf(FakeClient client) {
    rig.runUntil(() -> !client.session.hasUnanswered());
    return client.replies();
  }
}
