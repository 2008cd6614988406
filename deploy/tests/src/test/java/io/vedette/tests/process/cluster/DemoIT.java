package io.vedette.tests.process.cluster;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DemoIT {
  @Test
  void servesSentinelClientsOnOtherAddressesAndCleansUpAfterASignal() throws IOException {
    Path log = Files.createDirectories(TestDirectory.of("demo")).resolve("demo.log");
    int port = Servers.ports(1);
    ProcessId demo =
        Launcher.ofCheckout()
            .start(
                log,
                List.of(
                    "demo",
                    "--port",
                    "" + port,
                    "--bind",
                    "127.0.0.2",
                    "--announce-host",
                    "127.0.0.2"));
    try {
      String output =
          await()
              .atMost(WAIT_TIMEOUT)
              .until(() -> Files.readString(log), it -> it.contains("crash") || !demo.isAlive());
      assertThat(output).contains("dashboard: http://", "One process survives no real crash");
      int sentinel = Integer.parseInt(find(output, "sentinels: 127.0.0.1:(\\d+)"));
      assertThat(
              Servers.call(
                      new Address("127.0.0.2", sentinel),
                      "SENTINEL",
                      "GET-MASTER-ADDR-BY-NAME",
                      "vedette")
                  .items())
          .extracting(Reply::text)
          .containsExactly("127.0.0.2", "" + port);
      assertThat(Servers.call(new Address("127.0.0.2", port), "SET", "a", "b").text())
          .isEqualTo("OK");
      Path logs = Path.of(find(output, "logs: (.+)"));
      assertThat(logs.resolve("node-1.log")).isNotEmptyFile();
      demo.signal("TERM");
      demo.awaitExit();
      assertThat(logs.getParent()).doesNotExist();
    } finally {
      demo.signal("KILL");
    }
  }

  private static String find(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }
}
