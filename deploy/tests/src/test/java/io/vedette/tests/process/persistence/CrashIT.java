package io.vedette.tests.process.persistence;

import io.vedette.testkit.Seeds;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kills a server with SIGKILL at random moments under load. After the restart, the data must be an
 * exact prefix of the writes and include all acknowledged ones. {@code -Dvedette.crash.runs=50}
 * repeats it, {@code -Dvedette.seed=N} chooses the moments.
 */
class CrashIT {
  private static final int RUNS = Integer.getInteger("vedette.crash.runs", 3);

  @ParameterizedTest
  @ValueSource(strings = {"always", "everysec"})
  void recoversAPrefixWithAllAcknowledgedWrites(String policy) throws Exception {
    long seed = Seeds.one();
    System.out.println("CrashIT: -Dvedette.seed=" + seed);
    new Survival(TestDirectory.of("crash-" + policy), policy, false, seed)
        .prove(RUNS, TestServer::kill);
  }
}
