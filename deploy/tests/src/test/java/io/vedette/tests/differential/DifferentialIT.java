package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.testkit.Seeds;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares random commands of every type with Redis 8.8, also inside MULTI and scripts, and above
 * maxmemory.
 *
 * <p>Options: {@code -Ddifferential.commands=1000000} per mix, {@code -Ddifferential.mix=NAME} for
 * one mix, {@code -Dvedette.seed=N} to repeat a run, {@code -Ddifferential.server=HOST:PORT} for a
 * running Vedette.
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
class DifferentialIT {

  private static final int COMMANDS_IN_ALL = 50_000;

  /** Commands per mix. */
  private static final int COMMANDS =
      Integer.getInteger("differential.commands", Math.ceilDiv(COMMANDS_IN_ALL, allMixes().size()));

  private static final String SERVER = System.getProperty("differential.server");

  @AutoClose private static RealRedis redis;
  @AutoClose private static RealRedis olderRedis;
  @AutoClose private static TestServer started;
  private static Address vedette;

  /** Returns new instances, because some mixes remember what they have generated. */
  private static List<CommandMix> allMixes() {
    return List.of(
        new StringsMix(),
        new KeysMix(),
        new BitmapMix(),
        new HyperLogLogMix(),
        new HashMix(),
        new SetMix(),
        new ListMix(),
        new ZSetMix(),
        new GeoMix(),
        new SortMix(),
        new StreamMix(),
        new StreamGroupMix(),
        new ScriptMix(),
        new AccessMix());
  }

  static List<CommandMix> mixes() {
    String only = System.getProperty("differential.mix");
    return allMixes().stream().filter(mix -> only == null || only.equals(mix.name())).toList();
  }

  @BeforeAll
  static void start() {
    redis = RealRedis.startReference("differential-redis", "--enable-debug-command", "yes");
    olderRedis = RealRedis.start("differential-older-redis");
    if (SERVER == null) {
      started = TestServer.start("differential-vedette", "--enable-debug-command", "yes");
      vedette = started.address();
    } else {
      vedette = Address.parse(SERVER);
    }
  }

  @ParameterizedTest
  @MethodSource("mixes")
  void answersAsRedisDoes(CommandMix mix) throws IOException {
    long seed = Seeds.one();
    try (Differential differential = new Differential(redis.address(), vedette, mix, seed)) {
      differential.run(COMMANDS);
      differential.runInAllStyles(List.of(vedette), Math.ceilDiv(COMMANDS, 2000), 100);
      differential.passThrough(olderRedis.address());
      List<String> differences = differential.differences();
      assertThat(differences).as("seed %d: %s", seed, String.join("\n", differences)).isEmpty();
    }
  }
}
