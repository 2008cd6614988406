package io.vedette.tests.process.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.RespClient;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests servers in locales with different digits or case rules. */
class LocaleIT {
  @ParameterizedTest
  @ValueSource(strings = {"fa-IR", "ar-EG", "tr-TR"})
  void filesAndRepliesAreTheSameUnderEveryLocale(String locale) throws Exception {
    String[] part = locale.split("-");
    Launcher launcher =
        Launcher.ofCheckout()
            .withJvmOptions("-Duser.language=" + part[0] + " -Duser.country=" + part[1]);
    Path directory = TestDirectory.of("locale-" + locale);
    try (TestServer server = TestServer.startIn(launcher, directory)) {
      try (RespClient client = server.connect()) {
        assertThat(client.call("set", "bit", "1").text()).isEqualTo("OK");
        assertThat(client.call("incrbyfloat", "bit", "0.5").text()).isEqualTo("1.5");
        assertThat(client.call("CONFIG", "GET", "MAXCLIENTS").items().getFirst().text())
            .isEqualTo("maxclients");
        assertThat(client.call("INFO").text())
            .matches("[\\x00-\\x7F]*")
            .containsPattern("used_memory_human:[0-9.]+[KMG]");
        assertThat(client.call("SAVE").text()).isEqualTo("OK");
        assertThat(client.call("CONFIG", "SET", "appendonly", "yes").text()).isEqualTo("OK");
        assertThat(client.call("WAITAOF", "1", "0", "60000").items().getFirst().text())
            .isEqualTo("1");
      }
      assertThat(head(directory.resolve("dump.rdb"))).matches("REDIS00[01][0-9]");
      assertThat(server.log()).matches("[\\x00-\\x7F]*");
      server.kill();
    }
    for (String appendOnly : new String[] {"no", "yes"}) {
      try (TestServer again = TestServer.startIn(launcher, directory, "--appendonly", appendOnly);
          RespClient client = again.connect()) {
        assertThat(client.call("GET", "bit").text()).as(appendOnly).isEqualTo("1.5");
      }
    }
  }

  private static String head(Path file) throws Exception {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes("REDIS0000".length()), StandardCharsets.UTF_8);
    }
  }
}
