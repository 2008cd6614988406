package io.vedette.tests.process.failover;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static io.vedette.tests.process.Servers.call;
import static io.vedette.tests.process.Servers.follow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.cli.lostwrites.LostWritesFile;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.protocol.aof.RepeatedWrites;
import io.vedette.protocol.aof.RepeatedWrites.Range;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks that a demoted master saves its unreplicated writes, and that they can be replayed. */
@BorrowsCluster(ClusterKind.ONE_SHARD)
class LostWritesIT {
  private static final Reply OK = new Reply.Text("OK");

  /**
   * The number of filler writes, which is enough to overflow the socket buffers between a master
   * and a stalled replica.
   */
  private static final int FILLERS = 48;

  private static final String FILLER = "x".repeat(1 << 20);
  private static final int SMALL = 50;

  private static ExternalProgram.Output lostWrites(Path directory, Address at, String... words) {
    List<String> arguments = new ArrayList<>(List.of("lost-writes"));
    arguments.addAll(List.of(words));
    arguments.addAll(List.of("--dir", directory.toString(), "--at", at.toString()));
    return Launcher.ofCheckout().run(WAIT_TIMEOUT, arguments);
  }

  private static LostWritesFile awaitFile(Path directory) {
    await().atMost(WAIT_TIMEOUT).until(() -> !LostWritesFile.below(directory).isEmpty());
    return LostWritesFile.below(directory).getLast();
  }

  @Test
  void aReturningServerSavesItsUnreplicatedWrites() throws IOException {
    try (TestServer old = TestServer.start("lost-old");
        TestServer next = TestServer.start("lost-next")) {
      loseSome(old, next);
      follow(old.address(), next.address());
      assertShownAndPlayedBack(old, next);
    }
  }

  /** After the restart, the lost writes come only from the append-only file. */
  @Test
  void aKilledServerSavesItsUnreplicatedWrites() throws IOException {
    try (TestServer old =
            TestServer.start("lost-killed", "--appendonly", "yes", "--appendfsync", "always");
        TestServer next = TestServer.start("lost-killed-next")) {
      loseSome(old, next);
      try (TestServer again = old.again()) {
        follow(again.address(), next.address());
        assertShownAndPlayedBack(again, next);
      }
    }
  }

  /** The new master has written {@code visits} since the failover, but not {@code order}. */
  @Test
  void aWriteInFlightCountsAsResentUnlessItsKeyIsUnchanged() throws IOException {
    try (TestServer old = TestServer.start("lost-in-flight");
        TestServer next = TestServer.start("lost-in-flight-next")) {
      loseSome(old, next);
      follow(old.address(), next.address());
      RepeatedWrites inFlight = new RepeatedWrites(List.of(new Range(7, 2, 2), new Range(8, 3, 3)));
      Files.write(awaitFile(old.directory()).path(), inFlight.toBytes(), StandardOpenOption.APPEND);

      assertThat(lostWrites(old.directory(), next.address(), "show").text())
          .containsPattern("unsure +SET order paid")
          .containsPattern("resent +INCR visits");
      ExternalProgram.Output replay =
          lostWrites(old.directory(), next.address(), "replay", "--all", "--yes");
      assertThat(replay.status()).as(replay.text()).isZero();
      assertThat(call(next.address(), "MGET", "order", "visits").items())
          .extracting(Reply::text)
          .containsExactly("paid", "5");
    }
  }

  private static void loseSome(TestServer old, TestServer next) throws IOException {
    follow(next.address(), old.address());
    assertThat(call(old.address(), "SET", "balance", "100")).isEqualTo(OK);
    assertThat(call(old.address(), "SET", "stock", "7")).isEqualTo(OK);
    await().atMost(WAIT_TIMEOUT).until(() -> call(next.address(), "GET", "stock").is("7"));
    assertThat(call(next.address(), "REPLICAOF", "NO", "ONE")).isEqualTo(OK);
    assertThat(call(old.address(), "SET", "balance", "90")).isEqualTo(OK);
    assertThat(call(old.address(), "SET", "stock", "6")).isEqualTo(OK);
    assertThat(call(old.address(), "SET", "order", "paid")).isEqualTo(OK);
    assertThat(call(old.address(), "INCR", "visits")).isEqualTo(new Reply.Number(1));
    assertThat(call(next.address(), "SET", "balance", "75")).isEqualTo(OK);
    assertThat(call(next.address(), "INCRBY", "visits", "5")).isEqualTo(new Reply.Number(5));
  }

  private static void assertShownAndPlayedBack(TestServer old, TestServer next) throws IOException {
    LostWritesFile file = awaitFile(old.directory());
    assertThat(file.head().writes()).isEqualTo(4);
    assertThat(file.head().missingBytes()).isZero();
    assertThat(lostWrites(old.directory(), next.address(), "show").text())
        .containsPattern("newer +SET balance 90 +\\(current 75\\)")
        .containsPattern("older +SET stock 6 +\\(current 7\\)")
        .containsPattern("gone +SET order paid")
        .containsPattern("adds +INCR visits +\\(current 5\\)")
        .contains("4 writes: 1 gone, 1 older, 1 newer, 1 adds");
    ExternalProgram.Output replay = lostWrites(old.directory(), next.address(), "replay", "--all");
    assertThat(replay.status()).as(replay.text()).isEqualTo(1);
    assertThat(call(next.address(), "MGET", "balance", "stock", "order", "visits").items())
        .extracting(Reply::text)
        .containsExactly("75", "6", "paid", "6");
    replay = lostWrites(old.directory(), next.address(), "replay", "--all", "--yes");
    assertThat(replay.status()).as(replay.text()).isZero();
    assertThat(call(next.address(), "MGET", "balance", "stock", "order", "visits").items())
        .extracting(Reply::text)
        .containsExactly("90", "6", "paid", "6");
  }

  /** Suspended replicas receive only what fits into the socket buffers; the rest is lost. */
  @Test
  void aReplacedMasterSavesExactlyItsLostWrites(TestDeployment cluster) throws IOException {
    cluster.configure("repl-backlog-size", Integer.toString(64 << 20));
    Running old = cluster.nodeOfMaster(0);
    Address master = cluster.masterOf(0);
    List<Running> others =
        cluster.state().members(ProcessRole.NODE).stream()
            .filter(node -> !node.equals(old))
            .toList();
    Set<String> written = new TreeSet<>();
    others.forEach(cluster::pause);
    try (RespClient client = Servers.connect(master)) {
      for (int i = 0; i < FILLERS + SMALL; i++) {
        String key = "key-" + i;
        assertThat(client.call("SET", key, i < FILLERS ? FILLER : key)).isEqualTo(OK);
        written.add(key);
      }
    }
    cluster.pause(old);
    others.forEach(cluster::resume);
    await().atMost(WAIT_TIMEOUT).until(() -> !cluster.masterOf(0).equals(master));
    cluster.resume(old);
    Path directory = cluster.cluster().dir();
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() -> LostWritesFile.below(directory).stream().anyMatch(file -> isOf(file, old)));
    cluster.awaitReady();
    Set<String> gone = new TreeSet<>();
    try (RespClient client = cluster.connect()) {
      for (String key : written) {
        if (client.call("EXISTS", key).equals(new Reply.Number(0))) {
          gone.add(key);
        }
      }
    }
    assertThat(gone).hasSizeGreaterThanOrEqualTo(SMALL);
    Set<String> kept = new TreeSet<>();
    LostWritesFile.below(directory).stream()
        .filter(file -> isOf(file, old))
        .forEach(file -> file.each(write -> kept.addAll(write.keys())));
    assertThat(kept).isEqualTo(gone);
    ExternalProgram.Output replay = lostWrites(directory, cluster.proxy(), "replay", "--all");
    assertThat(replay.status()).as(replay.text()).isZero();
    assertThat(call(cluster.proxy(), "GET", "key-" + FILLERS))
        .isEqualTo(new Reply.Text("key-" + FILLERS));
    assertThat(call(cluster.proxy(), "DBSIZE")).isEqualTo(new Reply.Number(written.size()));
  }

  private static boolean isOf(LostWritesFile file, Running node) {
    return file.path().toString().contains("/" + node.member().name() + "/");
  }
}
