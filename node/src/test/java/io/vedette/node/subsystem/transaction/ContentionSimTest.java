package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.testkit.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Many clients want the same keys all the time, and none of them starves. */
class ContentionSimTest {
  private static final int CLIENTS = 16;

  /** Enough for over ten commands of each client. A starved client stays far below that. */
  private static final int STEPS = 12_000;

  // Key b is on the first of the three shards, c on the second, and a on the third.

  static long[] seeds() {
    return Seeds.range(1, 2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void contendingWritersAreNotStarved(long seed) {
    allGetTheirShare(seed, _ -> "MULTI|INCR b|INCR a|EXEC");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void overlappingReadersDoNotStarveAWriter(long seed) {
    allGetTheirShare(seed, who -> who == 0 ? "INCR b" : "LCS b a");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCommandOnTwoAlternatelyLockedKeysDoesNotStarve(long seed) {
    allGetTheirShare(
        seed, who -> who == 0 ? "MSETNX {b}0 x {b}1 x a x" : "COPY {b}" + who % 2 + " a");
  }

  /** The key that the script needs changes whenever another client runs. */
  @ParameterizedTest
  @MethodSource("seeds")
  void scriptsThatDeriveKeysFromACounterDoNotStarve(long seed) {
    allGetTheirShare(
        seed, _ -> "EVAL return(redis.call('incr','{b}'..redis.call('incr',KEYS[1]))) 1 a");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aScriptWaitsForAnUndeclaredKeyOfItsOwnShard(long seed) {
    allGetTheirShare(
        seed, who -> who == 0 ? "EVAL return(redis.call('incr','b')) 1 {b}own" : "COPY b a");
  }

  /** Each script locks three undeclared keys in another order than its neighbor. */
  @ParameterizedTest
  @MethodSource("seeds")
  void scriptsThatLockInAnyOrderNeitherDeadlockNorStarve(long seed) {
    List<String> orders = List.of("a b c", "c b a", "b c a", "a c b");
    allGetTheirShare(
        seed,
        who ->
            "EVAL for\t_,k\tin\tipairs(ARGV)do\tassert(redis.call('incr',k))end\treturn(1) 1 k"
                + who
                + " "
                + orders.get(who % 4));
  }

  private static void allGetTheirShare(long seed, IntFunction<String> commands) {
    ShardsRig sim = new ShardsRig(new Random(seed), 3, 2);
    List<FakeClient> clients = new ArrayList<>();
    for (int who = 0; who < CLIENTS; who++) {
      clients.add(sim.proxies.get(who % 2).client());
    }
    int[] sent = new int[CLIENTS];
    for (int step = 0; step < STEPS; step++) {
      int who = step % CLIENTS;
      FakeClient client = clients.get(who);
      if (!client.session.hasUnanswered()) {
        assertThat(client.replies()).as("seed %s", seed).doesNotContain("-");
        client.send(commands.apply(who).split("\\|"));
        sent[who]++;
      }
      sim.step();
    }
    int[] sorted = IntStream.of(sent).sorted().toArray();
    assertThat(sorted[0])
        .as("seed %s: %s", seed, Arrays.toString(sent))
        .isGreaterThan(Math.max(3, sorted[CLIENTS / 2] / 3));
  }
}
