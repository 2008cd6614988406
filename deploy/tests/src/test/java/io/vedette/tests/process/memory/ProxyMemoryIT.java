package io.vedette.tests.process.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.protocol.resp.CommandText;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.ContainerLimits;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests both sides of the limits that LIMITS.md states for a proxy with 512 MiB. */
@BorrowsCluster(ClusterKind.CONTAINER)
class ProxyMemoryIT {

  private static final int MIB = 1 << 20;
  private static final String PAGE = "p".repeat(MIB / 32);

  private TestDeployment cluster;
  private RespClient client;

  @BeforeEach
  void connect(TestDeployment borrowed) throws IOException {
    cluster = borrowed;
    client = cluster.connect();
  }

  @AfterEach
  void theProxyHasStayedWithinItsMemory() throws IOException {
    client.close();
    await()
        .atMost(Servers.WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(Servers.info(cluster.proxy(), "memory").entrySet())
                .filteredOn(field -> field.getKey().startsWith("proxy_mem_"))
                .isNotEmpty()
                .allMatch(field -> field.getValue().equals("0")));
    Servers.call(cluster.proxy(), "FLUSHALL");
    assertThat(proxyLog()).doesNotContain("OutOfMemoryError");
    assertThat(Servers.peakResidentBytes(proxy().id()))
        .isLessThan(ContainerLimits.memoryBytes(ProcessRole.PROXY));
  }

  private Running proxy() {
    return cluster.state().processes().stream()
        .filter(process -> process.member().role() == ProcessRole.PROXY)
        .findFirst()
        .orElseThrow();
  }

  private String proxyLog() throws IOException {
    return Files.readString(proxy().member().logFile(cluster.cluster().dir()));
  }

  @ParameterizedTest
  @CsvSource({"1, 95", "6, 30"})
  void pipelinesThatAreWrittenBeforeAnyReplyIsReadFinish(int clients, int megabytes)
      throws Exception {
    Callable<Void> pipeline =
        () -> {
          try (RespClient own = cluster.connect()) {
            sendEchoes(own, megabytes);
            for (int i = 0; i < megabytes * 32; i++) {
              assertThat(own.read().is(PAGE)).isTrue();
            }
            return null;
          }
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
      for (Future<Void> result : threads.invokeAll(Collections.nCopies(clients, pipeline))) {
        result.get();
      }
    }
  }

  /** The unread replies and the kernel's buffers hold a part of the pipeline too. */
  @Test
  void aPipelineAboveTheLimitIsClosed() throws IOException {
    assertThatThrownBy(() -> sendEchoes(client, 200)).isInstanceOf(IOException.class);
    assertThat(proxyLog()).contains("send shorter pipelines");
  }

  private static void sendEchoes(RespClient to, int megabytes) throws IOException {
    byte[] command = CommandText.of("ECHO", PAGE);
    for (int i = 0; i < megabytes * 32; i++) {
      to.send(command);
    }
    to.flush();
  }

  @Test
  void pipelinedReadsAboveTheLimitForAllOutputAreSlowed() throws IOException {
    client.require("SETRANGE", "large", Integer.toString(MIB - 1), "v");
    // Small replies open the window, so all large reads are in flight at once.
    client.callAll(Collections.nCopies(1_000, List.of("STRLEN", "large")));
    for (int i = 0; i < 200; i++) {
      client.send("GET", "large");
    }
    client.flush();
    assertThat(client.read().text()).hasSize(MIB);
    // This reply follows all the others on the shared upstream connection.
    Servers.call(cluster.proxy(), "STRLEN", "large");
    for (int i = 1; i < 200; i++) {
      assertThat(client.read().text()).hasSize(MIB);
    }
  }

  @ParameterizedTest
  @CsvSource({"{one-shard}, 31, true", "all-shards, 31, true", "all-shards, 33, false"})
  void aTransactionFitsUpToTheLimit(String prefix, int megabytes, boolean fits) throws IOException {
    List<List<String>> commands = new ArrayList<>(List.of(List.of("MULTI")));
    for (int i = 0; i < megabytes * 32; i++) {
      commands.add(List.of("SET", prefix + i % 50, PAGE));
    }
    commands.add(List.of("EXEC"));
    Reply reply = client.callAll(commands).getLast();
    assertThat(reply).isInstanceOf(fits ? Reply.Many.class : Reply.Failure.class);
    assertThat(client.call("EXISTS", prefix + 0)).isEqualTo(new Reply.Number(fits ? 1 : 0));
  }

  @Test
  void aReplyOfSeveralShardsIsRefusedIfItCannotBeMerged() {
    assertThatThrownBy(() -> LargeOperation.MGET.run(cluster.proxy(), 70_000_000))
        .hasMessageContaining("exceeds the proxy's free memory");
  }

  @Test
  void aCommandFitsUpToTheLimit() throws IOException {
    assertThat(client.call("HSET", "h", "f", "v".repeat(33 * MIB)).text())
        .startsWith("OOM command not allowed")
        .contains("proxy");
    assertThat(client.call("HSET", "h", "f", "v".repeat(31 * MIB))).isEqualTo(new Reply.Number(1));
  }

  @Test
  void aBroadcastAboveTheLimitForAllOutputReachesEverySubscriber() throws IOException {
    List<RespClient> subscribers = new ArrayList<>();
    try {
      for (int i = 0; i < 200; i++) {
        subscribers.add(cluster.connect());
        subscribers.getLast().require("SUBSCRIBE", "catalog");
      }
      String message = "m".repeat(MIB);
      client.require("PUBLISH", "catalog", message);
      for (RespClient subscriber : subscribers) {
        assertThat(subscriber.read().items().getLast().is(message)).isTrue();
      }
    } finally {
      for (RespClient subscriber : subscribers) {
        subscriber.close();
      }
    }
  }
}
