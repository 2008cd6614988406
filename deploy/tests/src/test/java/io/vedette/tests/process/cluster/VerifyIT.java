package io.vedette.tests.process.cluster;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.RespClient;
import io.vedette.cluster.process.ExternalProgram.Output;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs {@code vedette verify} as an operator does. */
class VerifyIT {
  private TestDeployment cluster;

  @Test
  void aMasterThatDiffersIsReportedAndRepairedOnlyWithForce() throws IOException {
    try (TestDeployment started =
        TestDeployment.embed("verify", 1, "appendonly=yes", TestDeployment.TOLERATE_STALLS)) {
      cluster = started;
      // A check that finds a difference is not repeated for a copy that lacks its first AOF.
      awaitOutput("verify", "3 copies agree; 3 AOFs load");
      try (RespClient client = cluster.connect()) {
        client.require("SET", "user:17", "replicated");
        client.require(
            "EVAL",
            "redis.set_repl(redis.REPL_NONE) redis.call('set', KEYS[1], 'memory-only')",
            "1",
            "user:17");
        client.require("ACL", "SETUSER", "operator", "on", ">secret", "+@all", "-slowlog");
      }
      String master = cluster.view().nodes().get(cluster.masterOf(0));

      Output refused = vedette("verify", "--repair", master);
      assertThat(refused.text())
          .contains(
              master + " (master) differs from", "user:17", "may be the wrong ones", "add --force");
      assertThat(refused.status()).isOne();
      assertThat(vedette("verify", "--json", "--user", "operator", "--password", "secret").text())
          .contains("\"outcome\":\"different\"")
          .doesNotContain("user:17");
      awaitOutput("status", "[copies-differ]");
      awaitOutput("events", "verification found a fault");

      Output repaired = vedette("verify", "--repair", master, "--force");
      assertThat(repaired.text()).contains("3 copies agree; 3 AOFs load");
      assertThat(repaired.status()).isZero();
      assertThat(keptData(master)).contains("memory-only");
      assertThat(awaitOutput("status", "3 copies agree")).doesNotContain("[copies-differ]");
      assertThat(vedette("verify", "--shard", "missing").status()).isEqualTo(2);
    }
  }

  private String keptData(String node) throws IOException {
    StringBuilder kept = new StringBuilder();
    try (Stream<Path> files = Files.walk(cluster.cluster().dir())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (file.toString().contains(node + "/shard-0/replaced/")) {
          kept.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
      }
    }
    return kept.toString();
  }

  private String awaitOutput(String command, String part) {
    return await()
        .atMost(WAIT_TIMEOUT)
        .until(() -> vedette(command).text(), it -> it.contains(part));
  }

  private Output vedette(String... arguments) {
    List<String> line = new ArrayList<>(List.of(arguments));
    line.addAll(List.of("--sentinel", cluster.sentinels().getFirst().toString()));
    return Launcher.ofCheckout().run(WAIT_TIMEOUT.multipliedBy(2), line);
  }
}
