package io.vedette.tests.process.memory;

import static io.vedette.tests.process.Servers.info;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.IoUringFilter;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a server under the limits that a container or a service manager imposes. */
class ResourceLimitsIT {
  private static final long LIMIT_BYTES = 512L << 20;
  private static final int MIB = 1 << 20;
  private static final int VALUE_BYTES = 60_000;

  @Test
  void dataFillsOverHalfOfTheMemoryLimitBeforeWritesGetOom() throws IOException {

    String lastByte = Integer.toString(VALUE_BYTES - 1);
    try (TestServer server = startLimited("memory-limit");
        RespClient client = server.connect()) {
      long keys = 0;
      Reply reply;
      do {
        reply = client.call("SETRANGE", "key:" + keys++, lastByte, "v");
      } while (reply instanceof Reply.Number && keys * VALUE_BYTES < LIMIT_BYTES);
      assertThat(reply.text()).startsWith("OOM");
      assertThat(keys * VALUE_BYTES).isGreaterThan(LIMIT_BYTES / 2);
      assertThat(server.peakResidentBytes()).isLessThan(LIMIT_BYTES);
    }
  }

  @Test
  void aCacheWhoseValuesGrowStaysWithinTheLimit() throws IOException {
    try (TestServer server = startLimited("growing-values");
        RespClient client = server.connect()) {
      client.require("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
      for (int valueBytes : new int[] {1_000, 4_000, 16_000, 64_000}) {
        String value = "v".repeat(valueBytes);
        for (int megabyte = 0; megabyte < 310; megabyte++) {
          String prefix = valueBytes + ":" + megabyte + ":";
          assertThat(
                  client.callAll(
                      IntStream.range(0, MIB / valueBytes)
                          .mapToObj(i -> List.of("SET", prefix + i, value))
                          .toList()))
              .allMatch(reply -> reply.is("OK"));
        }
      }
      assertStayedWithinTheLimit(server);
    }
  }

  /** The free heap of this server is 336 MiB. An append-only file copies each command again. */
  @ParameterizedTest
  @ValueSource(strings = {"no", "yes"})
  void commandsAndTransactionsFitUpToTheirPartOfTheFreeHeap(String appendOnly) throws IOException {
    try (TestServer server = startLimited("large-commands", "--appendonly", appendOnly);
        RespClient client = server.connect()) {
      assertThat(client.call("HSET", "h", "f", "v".repeat(114 * MIB)).text()).startsWith("OOM");
      assertThat(client.call("HSET", "h", "f", "v".repeat(108 * MIB)))
          .isEqualTo(new Reply.Number(1));
      client.require("FLUSHALL");
      assertThat(runTransaction(client, 86).text()).startsWith("EXECABORT");
      assertThat(runTransaction(client, 80)).isInstanceOf(Reply.Many.class);
      assertStayedWithinTheLimit(server);
    }
  }

  @Test
  void aStoredResultNeedsLittleMoreThanItsOwnSize() throws IOException {
    try (TestServer server = startLimited("large-result")) {
      // The result fits only if the script's reply buffer of 128 MiB has been freed.
      LargeOperation.SCRIPT.run(server.address(), 70_000_000);
      Servers.call(server.address(), "FLUSHALL");
      LargeOperation.ZUNIONSTORE.run(server.address(), 130_000_000);
      assertThat(Servers.call(server.address(), "ZUNIONSTORE", "third", "1", "{a}source").text())
          .startsWith("OOM");
      assertStayedWithinTheLimit(server);
    }
  }

  /** A buffer of 64 MiB would leave no room for the script's copy of the reply. */
  @Test
  void aScriptReadsAReplyOfNearlyHalfTheFreeHeap() throws IOException {
    try (TestServer server = startLimited("large-script-read")) {
      String fill = "for i = 1, 19000 do redis.call('RPUSH', KEYS[1], ARGV[1]) end";
      for (int i = 0; i < 10; i++) {
        Servers.call(server.address(), "EVAL", fill, "1", "filler", "v".repeat(1_000));
      }
      LargeOperation.SCRIPT.run(server.address(), 50_000_000);
      assertStayedWithinTheLimit(server);
    }
  }

  @Test
  void aLongStringIsDumpedWithinTheLimit() throws IOException {
    try (TestServer server = startLimited("long-dump");
        RespClient client = server.connect().withBytes()) {
      client.require("SET", "long", "v".repeat(60 * MIB) + "end");
      String payload = client.require("DUMP", "long").text();
      assertStayedWithinTheLimit(server);
      client.require("FLUSHALL");
      client.require("RESTORE", "long", "0", payload);
      assertThat(client.require("GETRANGE", "long", "-4", "-1").text()).isEqualTo("vend");
    }
  }

  /** Whether these operations fit depends on when the collector frees their garbage. */
  @ParameterizedTest
  @CsvSource({"LRANGE, 125, no", "SORT, 83, no", "SCRIPT, 125, no", "RPUSH_ARGUMENTS, 112, yes"})
  void anOperationNearTheLimitWorksOrIsRefused(
      LargeOperation operation, int megabytes, String appendOnly) throws IOException {
    try (TestServer server = startLimited("near-the-limit")) {
      Servers.call(server.address(), "CONFIG", "SET", "appendonly", appendOnly);
      try {
        operation.run(server.address(), megabytes * 1_000_000);
      } catch (IOException e) {
        assertThat(e).hasMessageMatching("-(OOM|ERR) .*(memory|too large).*");
      }
      assertStayedWithinTheLimit(server);
    }
  }

  private static Reply runTransaction(RespClient client, int megabytes) throws IOException {
    client.require("MULTI");
    client.callAll(
        Collections.nCopies(32 * megabytes, List.of("RPUSH", "k", "v".repeat(MIB / 32))));
    return client.call("EXEC");
  }

  private static TestServer startLimited(String name, String... directives) {
    return TestServer.startIn(
        Launcher.ofCheckout().withJvmOptions("-XX:MaxRAM=" + LIMIT_BYTES),
        TestDirectory.of(name),
        Stream.concat(Stream.of("--save", ""), Stream.of(directives)).toArray(String[]::new));
  }

  private static void assertStayedWithinTheLimit(TestServer server) throws IOException {
    long peakBytes = server.peakResidentBytes() - Servers.mappedFileBytes(server.process());
    System.out.println("peak memory without mapped files: " + peakBytes / MIB + " MiB");
    assertThat(server.log()).doesNotContain("OutOfMemoryError");
    assertThat(peakBytes).isLessThan(LIMIT_BYTES);
  }

  @Test
  void aFullReplicaResyncsAndRefusesASnapshotThatCannotFit() throws IOException {
    Launcher small = Launcher.ofCheckout().withJvmOptions("-Xmx96m");
    String[] directives = {"--save", "", "--enable-debug-command", "yes"};
    try (TestServer master = TestServer.startIn(TestDirectory.of("large-master"), directives);
        TestServer replica =
            TestServer.startIn(small, TestDirectory.of("full-replica"), directives);
        RespClient toMaster = master.connect();
        RespClient toReplica = replica.connect()) {
      fill(toMaster, "new:", 600);
      fill(toReplica, "old:", 480);
      assertThat(toReplica.call("DEBUG", "RELOAD").text()).startsWith("ERR not enough memory");
      Servers.follow(replica.address(), master.address());
      assertThat(toReplica.call("DBSIZE")).isEqualTo(new Reply.Number(600));

      toReplica.call("REPLICAOF", "NO", "ONE");
      fill(toMaster, "more:", 1400);
      toReplica.call("REPLICAOF", "127.0.0.1", Integer.toString(master.address().port()));
      replica.awaitLog("the master's data does not fit");
      assertThat(toReplica.call("DBSIZE")).isEqualTo(new Reply.Number(600));
    }
  }

  private static void fill(RespClient client, String prefix, int keys) throws IOException {
    assertThat(client.call("DEBUG", "POPULATE", "" + keys, prefix, "" + VALUE_BYTES).text())
        .isEqualTo("OK");
  }

  @Test
  void aServerFallsBackToEpollIfIoUringSetupFails() throws IOException {
    assumeTrue(Transport.IO_URING.isAvailable(), "io_uring is not available on this machine");
    Launcher launcher = Launcher.ofCheckout().behind(IoUringFilter.refusingLargeRings());
    try (TestServer server = TestServer.startIn(launcher, TestDirectory.of("refused-rings"));
        RespClient client = server.connect()) {
      assertThat(info(client, "server", "multiplexing_api")).isEqualTo("epoll");
      assertThat(server.log()).containsOnlyOnce("Using epoll");
    }
  }
}
