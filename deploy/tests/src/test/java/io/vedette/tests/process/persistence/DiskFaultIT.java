package io.vedette.tests.process.persistence;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the errors and the recovery of a server whose disk fails, fills up or is slow. */
class DiskFaultIT {
  private static final int FSYNC_DELAY_MS = 300;
  private static final String VALUE = "v".repeat(10_000);

  @Test
  void aFailedFsyncAcknowledgesNothingAndRecoveryIsAutomatic() throws Exception {
    Strace.require();
    Path directory = TestDirectory.of("fault-fsync");
    String[] directives = {"--appendonly", "yes", "--appendfsync", "always", "--save", ""};
    List<String> acknowledged = new ArrayList<>();
    TestServer server = TestServer.startIn(directory, directives);
    try {
      try (RespClient client = server.connect()) {
        assertThat(client.call("SET", "before", "1").is("OK")).isTrue();
        acknowledged.add("before");
      }
      boolean refused = false;
      try (Strace strace =
          Strace.attach(server.process(), directory, "fdatasync:error=EIO:when=1")) {
        refused = writeOnce(server, "during", acknowledged);
        assertThat(strace.output()).contains("EIO").contains("INJECTED");
      }
      assertThat(refused).as("the write whose fsync failed is not acknowledged").isTrue();
      assertThat(Await.until(WAIT_TIMEOUT, () -> !writeOnce(server, "after", acknowledged)))
          .as(server.log())
          .isTrue();
      server.kill();
      try (TestServer again = TestServer.startIn(directory, directives);
          RespClient client = again.connect()) {
        for (String key : acknowledged) {
          assertThat(client.call("EXISTS", key)).as(key).isEqualTo(new Reply.Number(1));
        }
      }
    } finally {
      server.close();
    }
  }

  /** Whether a write was refused, or its connection was closed. */
  private static boolean writeOnce(TestServer server, String key, List<String> acknowledged) {
    try (RespClient client = server.connect()) {
      Reply reply = client.call("SET", key, "1");
      if (reply.is("OK")) {
        acknowledged.add(key);
        return false;
      }
      assertThat(((Reply.Failure) reply).code()).isEqualTo("MISCONF");
      return true;
    } catch (IOException e) {
      return true;
    }
  }

  @Test
  void aSlowDiskDelaysNoReads() throws Exception {
    Strace.require();
    Path directory = TestDirectory.of("fault-slow");
    try (TestServer server =
            TestServer.startIn(
                directory, "--appendonly", "yes", "--appendfsync", "everysec", "--save", "");
        RespClient client = server.connect()) {
      assertThat(client.call("SET", "a", "1").is("OK")).isTrue();
      awaitDisk(client);
      try (Strace strace =
              Strace.attach(
                  server.process(), directory, "fdatasync:delay_exit=" + FSYNC_DELAY_MS * 1000);
          RespClient waiter = server.connect()) {
        // Retry, because a busy machine can also delay an occasional read.
        await()
            .atMost(WAIT_TIMEOUT)
            .until(() -> slowestReadMs(client, waiter) < FSYNC_DELAY_MS / 2);
        assertThat(strace.output()).contains("DELAYED");
      }
    }
  }

  /** Returns the highest read latency while a write waits for the disk. */
  private static long slowestReadMs(RespClient client, RespClient waiter) throws IOException {
    long started = System.nanoTime();
    waiter.send("SET", "b", "1");
    waiter.send("WAITAOF", "1", "0", "60000");
    waiter.flush();
    assertThat(waiter.read().is("OK")).isTrue();
    long slowestNs = 0;
    while (waiter.input().available() == 0) {
      long before = System.nanoTime();
      assertThat(client.call("GET", "a").is("1")).isTrue();
      slowestNs = Math.max(slowestNs, System.nanoTime() - before);
    }
    assertThat(waiter.read().items().getFirst()).isEqualTo(new Reply.Number(1));
    long waitedMs = (System.nanoTime() - started) / 1_000_000;
    assertThat(waitedMs).as("WAITAOF tells the truth").isGreaterThanOrEqualTo(FSYNC_DELAY_MS);
    return slowestNs / 1_000_000;
  }

  @Test
  void aFullDiskStopsWritesAndNotReadsUntilThereIsRoom() throws Exception {
    Path directory = TestDirectory.of("fault-full");
    Path disk = Files.createDirectory(directory.resolve("disk"));
    RealTools.skipUnless(
        RealTools.run(List.of("mount", "-t", "tmpfs", "-o", "size=3m", "tmpfs", disk.toString()))
                .status()
            == 0,
        "file systems cannot be mounted here");
    try {
      fillAndMakeRoom(disk);
    } finally {
      RealTools.run(List.of("umount", "--lazy", disk.toString()));
    }
  }

  /** A server starts serving shortly before its disk thread is running. */
  private static void awaitDisk(RespClient client) throws IOException {
    assertThat(client.call("WAITAOF", "1", "0", "60000").items().getFirst())
        .isEqualTo(new Reply.Number(1));
  }

  private static void fillAndMakeRoom(Path disk) throws IOException {
    String[] directives = {"--appendonly", "yes", "--appendfsync", "everysec", "--save", ""};
    Path ballast = Files.write(disk.resolve("ballast"), new byte[1 << 20]);
    List<String> acknowledged = new ArrayList<>();
    try (TestServer server = TestServer.startIn(disk, directives);
        RespClient client = server.connect()) {
      Reply reply = client.call("SET", "first", VALUE);
      awaitDisk(client);
      for (int i = 0; reply.is("OK"); i++) {
        if (i % 100 == 0) {
          // Wait for the disk, or the writes could get far ahead of it.
          client.call("WAITAOF", "1", "0", "1000");
        }
        String key = "key:" + i;
        reply = client.call("SET", key, VALUE);
        if (reply.is("OK")) {
          acknowledged.add(key);
        }
      }
      assertThat(reply.text())
          .as("the write that met the full disk got the reserved space")
          .startsWith("MISCONF");
      assertThat(client.call("SET", "refused", VALUE).text())
          .isEqualTo("MISCONF Errors writing to the AOF file: No space left on device");
      assertThat(client.call("GET", "key:0").is(VALUE)).as("reads go on").isTrue();
      Files.delete(ballast);
      assertThat(Await.until(WAIT_TIMEOUT, () -> !writeOnce(server, "room", acknowledged)))
          .as(server.log())
          .isTrue();
      awaitDisk(client);
      server.kill();
    }
    try (TestServer again = TestServer.startIn(disk, directives);
        RespClient client = again.connect()) {
      for (String key : acknowledged) {
        assertThat(client.call("EXISTS", key)).as(key).isEqualTo(new Reply.Number(1));
      }
    }
  }
}
