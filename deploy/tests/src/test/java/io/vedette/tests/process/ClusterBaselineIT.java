package io.vedette.tests.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Checks that a test class leaves nothing to the next borrower of its cluster. */
@BorrowsCluster(ClusterKind.CONTAINER)
class ClusterBaselineIT {
  @Test
  void dataScriptsUsersSettingsAndProcessesAreRestored(TestDeployment cluster) throws IOException {
    ClusterBaseline baseline = new ClusterBaseline(cluster);
    String sha;
    try (RespClient client = cluster.connect()) {
      client.require("MSET", "a", "1", "b", "2");
      sha = client.require("SCRIPT", "LOAD", "return 1").text();
      client.require(
          "FUNCTION", "LOAD", "#!lua name=left\nredis.register_function('f', function() end)");
      client.require("ACL", "SETUSER", "left", "on");
      client.require("CONFIG", "SET", "timeout", "777");
    }
    cluster.configure("maxmemory-policy", "allkeys-lru");
    cluster.pause(cluster.nodeOfMaster(0));

    baseline.restore();

    try (RespClient client = cluster.connect()) {
      assertThat(client.call("DBSIZE")).isEqualTo(new Reply.Number(0));
      assertThat(client.call("EVALSHA", sha, "0").text()).startsWith("NOSCRIPT");
      assertThat(client.require("FUNCTION", "LIST").items()).isEmpty();
      assertThat(client.call("ACL", "USERS").items()).map(Reply::text).containsExactly("default");
      assertThat(client.call("CONFIG", "GET", "maxmemory-policy", "timeout").fields().values())
          .map(Reply::text)
          .containsExactlyInAnyOrder("noeviction", "0");
    }
  }
}
