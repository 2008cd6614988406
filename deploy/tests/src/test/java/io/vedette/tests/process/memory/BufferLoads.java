package io.vedette.tests.process.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.protocol.resp.CommandText;
import io.vedette.tests.process.Servers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The loads of {@link MemoryPressureIT} whose buffers would together exceed the heap. */
record BufferLoads(PressureTarget target) {
  private static final int MB = 1 << 20;
  private static final int CLIENTS = 40;

  private interface Load {
    void run(RespClient client) throws IOException;
  }

  void upload(int bytes, int times) throws Exception {
    byte[] command = CommandText.of("HSET", "upload", "body", "v".repeat(bytes));
    runAtOnce(client -> {
      for (int i = 0; i < times; i++) {
        client.send(command);
        client.flush();
        assertThat(client.read()).isInstanceOf(Reply.Number.class);
      }
    });
  }

  void download() throws Exception {
    try (RespClient client = Servers.connect(target.address())) {
      for (int i = 0; i < 100; i++) {
        client.require("RPUSH", "download", "e".repeat(4 * MB / 100));
      }
    }
    runAtOnce(client ->
        assertThat(client.call("LRANGE", "download", "0", "-1").items().size()).isEqualTo(100));
  }

  void publishToIdleSubscribers() throws IOException {
    List<RespClient> subscribers = new ArrayList<>();
    try (RespClient publisher = Servers.connect(target.address())) {
      for (int i = 0; i < 8; i++) {
        subscribers.add(Servers.connect(target.address()));
        subscribers.getLast().require("SUBSCRIBE", "news");
      }
      List<List<String>> round =
          Collections.nCopies(100, List.of("PUBLISH", "news", "m".repeat(4_000)));
      for (int i = 0; i < 120; i++) {
        assertThat(publisher.callAll(round)).hasOnlyElementsOfType(Reply.Number.class);
      }
      await()
          .atMost(Servers.WAIT_TIMEOUT)
          .until(() -> publisher.call("PUBSUB", "CHANNELS").items().isEmpty());
    } finally {
      for (RespClient subscriber : subscribers) {
        subscriber.close();
      }
    }
  }

  void awaitEmptyLedger() {
    await()
        .atMost(Servers.WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(Servers.info(target.address(), "memory").entrySet())
                .filteredOn(field ->
                    field
                        .getKey()
                        .matches(
                            "(mem_ledger|proxy_mem)_(input|read_ahead|replies|messages|transactions)"))
                .isNotEmpty()
                .allMatch(field -> field.getValue().equals("0")));
  }

  private void runAtOnce(Load load) throws Exception {
    Callable<Void> task =
        () -> {
          try (RespClient client = Servers.connect(target.address())) {
            load.run(client);
            return null;
          }
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Void> result : threads.invokeAll(Collections.nCopies(CLIENTS, task))) {
        result.get();
      }
    }
  }
}
