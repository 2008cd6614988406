package io.vedette.tests.process.server;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.Launcher;
import io.vedette.runtime.process.WarmUpThreads;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs a server with the warm-up, which most tests turn off. */
class WarmUpIT {
  /** A warm-up that runs to its end writes several times as much. */
  private static final long MAX_LATE_BYTES = 8 << 20;

  @Test
  void theWarmUpLeavesNoTraceAndStopsForRealLoad() throws IOException {
    Launcher launcher = Launcher.ofCheckout().behind("env", "-u", "VEDETTE_WARM_UP");
    try (TestServer server =
            TestServer.startIn(launcher, TestDirectory.of("warm-up"), "--appendonly", "yes");
        RespClient client = server.connect()) {
      assertThat(Await.until(WAIT_TIMEOUT, () -> hasScratchFile(server))).as(server::log).isTrue();
      assertThat(threadNames(server)).contains(WarmUpThreads.NAME);
      assertThat(Await.until(WAIT_TIMEOUT, () -> server.log().contains("Warming up"))).isTrue();
      long writtenBytes = writtenBytes(server);
      client.callAll(Collections.nCopies(200, List.of("GET", "key")));
      assertThat(Await.until(WAIT_TIMEOUT, () -> !threadNames(server).contains(WarmUpThreads.NAME)))
          .isTrue();
      assertThat(writtenBytes(server) - writtenBytes).isLessThan(MAX_LATE_BYTES);

      assertThat(client.call("INFO", "everything").text())
          .contains("keyspace_misses:200\r", "keyspace_hits:0\r", "rdb_changes_since_last_save:0\r")
          .doesNotContain("cmdstat_set", "cmdstat_auth", "db0:");
      assertThat(server.directory().toFile().list())
          .containsOnly("server.log", "appendonlydir", "appendonlydir.appendonly.aof.lock");
      assertThat(server.log().lines().map(line -> line.replaceFirst(".*? [*#] ", "")))
          .doesNotHaveDuplicates()
          .noneMatch(line -> line.contains("The warm-up") || line.contains("temp-warm-up"));
    }
  }

  private static boolean hasScratchFile(TestServer server) {
    return inspect(server, "ls -l fd").contains(".aof (deleted)");
  }

  private static long writtenBytes(TestServer server) {
    return Long.parseLong(inspect(server, "grep wchar io").replaceAll("\\D", ""));
  }

  private static String threadNames(TestServer server) {
    return inspect(server, "cat task/*/comm");
  }

  private static String inspect(TestServer server, String command) {
    return RealTools.run(
            List.of("sh", "-c", "cd /proc/" + server.process().pid() + " && " + command))
        .text();
  }
}
