package io.vedette.tests.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.RespClient;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs unmodified script-based applications against a server and through the proxy. */
@BorrowsCluster(ClusterKind.CONTAINER)
class ScriptedApplicationsIT {
  private static ScriptedRuns atServer;
  private static ScriptedRuns atProxy;

  @ParameterizedTest
  @EnumSource(ScriptedApplication.class)
  void applicationsWorkAgainstAStandaloneServer(ScriptedApplication application) throws Throwable {
    if (atServer == null) {
      try (TestServer server = TestServer.start("scripted-server")) {
        atServer = new ScriptedRuns(server.address());
      }
    }
    assertThat(atServer.of(application)).isEqualTo(application.prints());
  }

  @ParameterizedTest
  @EnumSource(ScriptedApplication.class)
  void applicationsWorkThroughTheProxy(ScriptedApplication application, TestDeployment cluster)
      throws Throwable {
    if (atProxy == null) {

      addBacklog(cluster.proxy());
      atProxy = new ScriptedRuns(cluster.proxy());
    }
    assertThat(atProxy.of(application)).isEqualTo(application.prints());
  }

  /**
   * Schedules 100,000 jobs for the far future in each queue. The applications would time out if
   * their scripts copied them.
   */
  private static void addBacklog(Address proxy) throws IOException {
    String script =
        "for i = 1, 100000 do redis.call('zadd', KEYS[1], ARGV[1], 'backlog-' .. i) end";
    // Bull and BullMQ multiply a time in milliseconds by 4096.
    Map<String, String> scores =
        Map.of(
            "bull:images:delayed",
            "8.5e15",
            "bull:mails:delayed",
            "8.5e15",
            "queues:mails:delayed",
            "4e9",
            "schedule",
            "4e9");
    try (RespClient client = RespClient.connect(proxy, (int) Servers.WAIT_TIMEOUT.toMillis())) {
      for (Map.Entry<String, String> queue : scores.entrySet()) {
        client.require("EVAL", script, "1", queue.getKey(), queue.getValue());
      }
    }
  }
}
