package io.vedette.tests.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestServer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs unmodified script-based applications against a server and through the proxy. */
class ScriptedApplicationsIT {
  private static ScriptedRuns atServer;
  private static ScriptedRuns atProxy;

  @ParameterizedTest
  @EnumSource(ScriptedApplication.class)
  void atAServer(ScriptedApplication application) throws Throwable {
    if (atServer == null) {
      try (TestServer server = TestServer.start("scripted-server")) {
        atServer = new ScriptedRuns(server.address());
      }
    }
    assertThat(atServer.of(application)).isEqualTo(application.prints());
  }

  @ParameterizedTest
  @EnumSource(ScriptedApplication.class)
  void throughTheProxy(ScriptedApplication application) throws Throwable {
    if (atProxy == null) {
      try (TestDeployment cluster = TestDeployment.startSmall("scripted-proxy", 3)) {
        atProxy = new ScriptedRuns(cluster.proxy());
      }
    }
    assertThat(atProxy.of(application)).isEqualTo(application.prints());
  }
}
