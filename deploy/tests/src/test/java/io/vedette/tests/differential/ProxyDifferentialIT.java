package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.testkit.Seeds;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands of {@link DifferentialIT} through a proxy with three shards. A hash tag keeps
 * all keys in the first shard, where SCAN starts. {@code -Ddifferential.proxied=N} sets the
 * commands per mix.
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
@BorrowsCluster(ClusterKind.CONTAINER)
class ProxyDifferentialIT {
  private static final int COMMANDS = Integer.getInteger("differential.proxied", 500);
  private static final int SHARDS = 3;

  @AutoClose private static RealRedis redis;
  private static TestDeployment cluster;
  private static String prefix;

  static List<CommandMix> mixes() {
    return DifferentialIT.mixes();
  }

  @BeforeAll
  static void start(TestDeployment borrowed) {
    redis = RealRedis.startReference("proxy-differential-redis", "--enable-debug-command", "yes");
    cluster = borrowed;
    prefix =
        IntStream.iterate(0, i -> i + 1)
            .mapToObj(i -> "{p" + i + "}")
            .filter(tag ->
                SlotSet.even(0, SHARDS).contains(KeyPlacement.DEFAULT.slotOf(Draw.bytes(tag))))
            .findFirst()
            .orElseThrow();
  }

  /** Spreads the keys over all shards, and skips commands that need a single shard. */
  @ParameterizedTest
  @MethodSource("mixes")
  void answersAcrossShardsAsRedisDoes(CommandMix mix) throws IOException {
    compare(new TaggedMix(mix, "", ProxyDifferentialIT::worksAcrossShards), "", null);
  }

  /**
   * Across shards, the SCAN order and the encoding of transferred values differ, and some commands
   * cannot block or name another database.
   */
  static boolean worksAcrossShards(byte[][] command) {
    List<String> words =
        Arrays.stream(command)
            .map(word -> new String(word, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT))
            .toList();
    return !Set.of("SCAN", "BLMOVE", "BRPOPLPUSH").contains(words.getFirst())
        && !words.contains("ENCODING")
        && !(words.getFirst().equals("COPY") && words.contains("DB"))
        && !(words.getFirst().startsWith("XREAD") && words.contains("BLOCK"));
  }

  @ParameterizedTest
  @MethodSource("mixes")
  void answersAsRedisDoes(CommandMix mix) throws IOException {
    compare(new TaggedMix(mix, prefix), prefix, cluster.masterOf(0));
  }

  /**
   * @param keys the key prefix
   * @param master the master that holds all keys; null if there is none
   */
  private static void compare(CommandMix mix, String keys, Address master) throws IOException {
    long seed = Seeds.one();
    try (Differential differential =
        new Differential(
            redis.address(), cluster.proxy(), master, mix, seed, new Draw(seed, keys))) {
      differential.run(COMMANDS);
      differential.runInAllStyles(
          IntStream.range(0, SHARDS).mapToObj(cluster::masterOf).toList(),
          Math.ceilDiv(COMMANDS, 500),
          40);
      List<String> differences = differential.differences();
      assertThat(differences).as("seed %d: %s", seed, String.join("\n", differences)).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("io.vedette.tests.differential.ScriptAnswersIT#newerTables")
  void newerCommandsWorkAcrossShards(String name) throws IOException {
    AnswerTable table = ScriptAnswersIT.newerTable(name);
    assertThat(ScriptAnswersIT.differences(table, cluster.proxy(), true)).isEmpty();
  }
}
