package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.Seed;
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
 * The same random commands as in {@link DifferentialIT}, through the proxy of three shards. A hash
 * tag keeps all keys in the first of them, where SCAN begins. {@code -Ddifferential.proxied=N}
 * commands of each mix; the other properties as there.
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
class ProxyDifferentialIT {
  private static final int COMMANDS = Integer.getInteger("differential.proxied", 500);
  private static final int SHARDS = 3;

  @AutoClose private static RealRedis redis;
  @AutoClose private static TestDeployment cluster;
  private static String prefix;

  static List<CommandMix> mixes() {
    return DifferentialIT.mixes();
  }

  @BeforeAll
  static void start() {
    redis = RealRedis.start("proxy-differential-redis", "--enable-debug-command", "yes");
    cluster =
        TestDeployment.startSmall(
            "proxy-differential",
            SHARDS,
            "enable-debug-command=yes",
            "down-after-milliseconds=20000");
    prefix =
        IntStream.iterate(0, i -> i + 1)
            .mapToObj(i -> "{p" + i + "}")
            .filter(tag -> SlotSet.even(0, SHARDS).contains(Slots.slotOf(Draw.bytes(tag))))
            .findFirst()
            .orElseThrow();
  }

  /** The keys of a command belong to several shards, but for what needs those of one. */
  @ParameterizedTest
  @MethodSource("mixes")
  void answersAcrossShardsAsRedisDoes(CommandMix mix) throws IOException {
    compare(new TaggedMix(mix, "", ProxyDifferentialIT::worksAcrossShards), "", null);
  }

  /**
   * SCAN has another order there, what was elsewhere for a moment another encoding, and not every
   * command can wait, or name another database.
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
   * @param keys how they begin
   * @param master who has them all; null: none has
   */
  private static void compare(CommandMix mix, String keys, Address master) throws IOException {
    long seed = Seed.choose();
    try (Differential differential =
        new Differential(
            redis.address(), cluster.proxy(), master, mix, seed, new Draw(seed, keys))) {
      List<String> differences = differential.run(COMMANDS);
      assertThat(differences).as("seed %d: %s", seed, String.join("\n", differences)).isEmpty();
    }
  }
}
