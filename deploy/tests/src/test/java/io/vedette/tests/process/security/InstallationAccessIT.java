package io.vedette.tests.process.security;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.RespClient;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.JoinQuery;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.process.Servers;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tries every port of each documented installation with no password, and with a retired one. */
class InstallationAccessIT {
  private static final String NEW_PASSWORD = "second-password";

  @Test
  void onePasswordProtectsEveryPortAfterInit() throws Exception {
    assertOnePasswordProtectsEveryPort("init");
  }

  @Tag("release")
  @ParameterizedTest
  @ValueSource(strings = {"debian", "compose", "kubernetes", "helm"})
  void onePasswordProtectsEveryPortOfAPackage(String kind) throws Exception {
    assertOnePasswordProtectsEveryPort(kind);
  }

  private static void assertOnePasswordProtectsEveryPort(String kind) throws Exception {
    try (DocumentedInstallation installation = new DocumentedInstallation(kind)) {
      installation.start();
      awaitAccepted(installation, DocumentedInstallation.PASSWORD);
      for (Address port : installation.respPorts()) {
        assertThat(Servers.call(port, "ACL", "LIST").text()).as("%s", port).startsWith("NOAUTH");
      }
      for (Address port : installation.controlPorts()) {
        Endpoint control = new Endpoint(port.host(), port.port());
        assertThatThrownBy(() ->
                new JoinQuery(
                        control,
                        PeerAuthentication.of(
                            "",
                            ControlDirectives.Openness.YES,
                            installation.database(),
                            List.of("127.0.0.1")))
                    .ask(control, "sentinels", false))
            .isInstanceOf(IOException.class);
      }

      try (RespClient proxy =
          RespClient.connect(installation.proxy(), TIMEOUT_MS, DocumentedInstallation.PASSWORD)) {
        proxy.require(
            "ACL", "SETUSER", "default", ">" + NEW_PASSWORD, "<" + DocumentedInstallation.PASSWORD);
      }
      awaitAccepted(installation, NEW_PASSWORD);
      for (Address port : installation.respPorts()) {
        assertThat(Servers.call(port, "AUTH", DocumentedInstallation.PASSWORD).text())
            .as("%s", port)
            .startsWith("WRONGPASS");
      }
      for (Address port : installation.httpPorts()) {
        assertThat(handOver(port, "")).as("%s", port).isIn(401, 403);
        assertThat(handOver(port, DocumentedInstallation.PASSWORD)).as("%s", port).isIn(401, 403);
      }
    }
  }

  private static void awaitAccepted(DocumentedInstallation installation, String password) {
    for (Address port : installation.respPorts()) {
      await()
          .atMost(WAIT_TIMEOUT)
          .ignoreExceptions()
          .until(() -> Servers.call(port, "AUTH", password).is("OK"));
    }
    for (Address port : installation.httpPorts()) {
      await().atMost(WAIT_TIMEOUT).ignoreExceptions().until(() -> handOver(port, password) == 404);
    }
  }

  private static int handOver(Address port, String password) throws Exception {
    return SentinelAccessIT.handOverUnknownShard(port.port(), password);
  }
}
