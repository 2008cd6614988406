package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.RespClient;

/** Observes the multiplexed connections of a cluster. */
public final class Muxes {
  private Muxes() {}

  /**
   * Waits until the proxy and a replica use them. A multiplexed stream has no file descriptor of
   * its own.
   */
  public static void awaitInUse(TestDeployment database, int shard) {
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(
            () -> {
              Address at = database.masterOf(shard);
              try (RespClient master =
                  RespClient.connect(at, TIMEOUT_MS, database.state().access())) {
                assertThat(master.call("CLIENT", "LIST").text().lines())
                    .anyMatch(line -> line.contains("name=proxy:") && line.contains(" fd=-1 "))
                    .anyMatch(line -> line.contains(" flags=S ") && line.contains(" fd=-1 "));
              }
            });
  }
}
