package io.vedette.tests.process.persistence;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.cluster.Directories;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import io.vedette.cluster.view.UpgradeClient;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.EarlierRelease;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the files of earlier releases in {@code resources/released} load completely. */
@Isolated("the released clusters have fixed ports, which lie in the ranges of other workers")
class EarlierFilesIT {
  /** Copies a release's files, because starting a server modifies them. */
  private static Path copy(String released) throws IOException {
    Path directory = TestDirectory.of("earlier-files/" + released);
    Directories.copy(
        Checkout.resolve("deploy/tests/src/test/resources/released").resolve(released), directory);
    return directory;
  }

  @ParameterizedTest
  @CsvSource({
    "f105a3e/server-snapshot, no, 1237092f9f0e27d36d0edc69b3c2034aa6e0eb87",
    "f105a3e/server-snapshot, yes, 1237092f9f0e27d36d0edc69b3c2034aa6e0eb87",
    "f105a3e/server-log, yes, 521e47938351cad69903b37dfade4fb9e610f96e",
    "d3b1772/server-snapshot, no, f109549821b68cc2948c552ee9775dd0194e80f5",
    "d3b1772/server-log, yes, a53701bb2b89c37fc4a9ab0e6a00b16c38c91485",
    "78e37f04/server-snapshot, no, b0ab8f651ac4312f7a76b347f449e37f98a3edfc"
  })
  void aServerLoadsFilesOfEveryType(String released, String appendOnly, String digest)
      throws IOException {
    try (TestServer server =
        TestServer.startIn(
            copy(released), "--appendonly", appendOnly, "--enable-debug-command", "yes")) {
      assertThat(Servers.digest(server.address())).isEqualTo(digest);
    }
  }

  /** The cluster used append-only files, but this {@code up} does not repeat that setting. */
  @Test
  void upStartsAClusterOfAnEarlierRelease() throws IOException {
    withCluster(
        "f105a3e/cluster",
        (_, proxy) -> {
          assertThat(Servers.call(proxy, "GET", "kept")).isEqualTo(new Reply.Text("1"));
          assertThat(Servers.info(proxy, "server")).containsEntry("redis_version", "7.2.4");
          assertThat(Servers.call(proxy, "CONFIG", "SET", "redis-version", "8.6.2").is("OK"))
              .isTrue();
          await()
              .atMost(WAIT_TIMEOUT)
              .until(() -> Servers.info(proxy, "server").get("redis_version").equals("8.6.2"));
        });
  }

  /**
   * These files are from a cluster that was killed while a transfer from b to a had locked b. They
   * also contain leaked commit records.
   */
  @Test
  void transactionsOfFormat3AreResolved() throws IOException {
    withCluster(
        "78e37f04/cluster",
        (dir, proxy) -> {
          for (String account : List.of("a", "b")) {
            assertThat(Servers.call(proxy, "INCR", account)).isEqualTo(new Reply.Number(101));
            assertThat(Servers.call(proxy, "GET", "{" + account + "}n"))
                .isEqualTo(new Reply.Text("200"));
          }
          List<ShardView> shards =
              ClusterView.look(ClusterStateFile.load(dir).orElseThrow().inventory()).shards();
          assertThat(shards).hasSize(3);
          for (ShardView shard : shards) {
            Address master = shard.master().address();
            await()
                .atMost(WAIT_TIMEOUT)
                .untilAsserted(() ->
                    assertThat(Servers.call(master, "INFO", "cluster").text())
                        .contains("transaction_locks:0", "transaction_commit_records:0"));
          }
          assertDefaultsAreApplied(dir, proxy);
        });
  }

  private static ClusterInventory awaitUpgrade(Path dir) throws IOException {
    ClusterInventory inventory = ClusterStateFile.load(dir).orElseThrow().inventory();
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() ->
            ClusterView.look(inventory).upgrade().filter(it -> !it.isRaisePending()).isPresent());
    return inventory;
  }

  /** Key a belongs to the last shard. */
  private static void assertRedirectsAreAdoptedWithoutMisplacedKeys(Path dir) throws IOException {
    Address first = ClusterView.look(awaitUpgrade(dir)).shards().getFirst().master().address();
    assertThat(Servers.call(first, "SET", "{a}misplaced", "kept").text()).isEqualTo("OK");
    ExternalProgram.Output refused =
        Launcher.ofCheckout()
            .run(WAIT_TIMEOUT, List.of("upgrade", "defaults", "--yes", "--dir", dir.toString()));
    assertThat(refused.status()).isOne();
    assertThat(refused.text()).contains("{a}misplaced");
    assertThat(Servers.call(first, "GETDEL", "{a}misplaced").text()).isEqualTo("kept");

    assertThat(vedette(dir, "upgrade", "defaults", "--yes"))
        .contains("applied: redirect-foreign-keys");
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() ->
            Servers.call(first, "GET", "a") instanceof Reply.Failure(String message)
                && message.startsWith("MOVED"));
  }

  /** The second attempt meets a key that was misplaced while the redirects were adopted. */
  private static void assertOnlyADatabaseWithoutMisplacedKeysIsResharded(Path dir)
      throws IOException {
    ClusterInventory inventory = awaitUpgrade(dir);
    Address first = ClusterView.look(inventory).shards().getFirst().master().address();
    assertThat(Servers.call(first, "SET", "{a}misplaced", "kept").text()).isEqualTo("OK");
    assertReshardIsRefused(dir);
    UpgradeClient upgrade = new UpgradeClient(inventory, Timeout.atMost(WAIT_TIMEOUT), _ -> {});
    assertThat(upgrade.view().acceptsForeignKeys()).isTrue();

    upgrade.redirectForeignKeys();
    assertReshardIsRefused(dir);
    assertThat(Servers.call(first, "GETDEL", "{a}misplaced").text()).isEqualTo("kept");
    vedette(dir, "reshard", "--shards", "2");
  }

  private static void assertReshardIsRefused(Path dir) {
    ExternalProgram.Output refused =
        Launcher.ofCheckout()
            .run(WAIT_TIMEOUT, List.of("reshard", "--shards", "2", "--dir", dir.toString()));
    assertThat(refused.status()).as(refused.text()).isOne();
    assertThat(refused.text()).contains("no slots were moved", "{a}misplaced");
  }

  private static void assertDefaultsAreApplied(Path dir, Address proxy) throws IOException {
    ClusterInventory inventory = awaitUpgrade(dir);
    assertThat(vedette(dir, "upgrade", "defaults", "--yes"))
        .contains(
            "applied: confirm-writes in-sync",
            "applied: majority-election-after-milliseconds",
            "applied: script-timeout-ms 60000");
    assertThat(Servers.call(proxy, "CONFIG", "GET", "confirm-writes").items().getLast().text())
        .isEqualTo("in-sync");
    assertThat(ClusterView.look(inventory).upgrade().orElseThrow().missingDefaults()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"b5e60f3a3", "3c886bd94", "98de612ac"})
  void aKilledClusterOfARecentReleaseKeepsItsData(String commit) throws IOException {
    withCluster(
        commit + "/cluster",
        (dir, proxy) -> {
          if (commit.equals("b5e60f3a3")) {
            assertRedirectsAreAdoptedWithoutMisplacedKeys(dir);
          } else if (commit.equals("3c886bd94")) {
            assertOnlyADatabaseWithoutMisplacedKeysIsResharded(dir);
          }
          assertThat(Servers.call(proxy, "DBSIZE")).isEqualTo(new Reply.Number(506));
          assertThat(Servers.call(proxy, "MGET", "a", "b", "{a}n", "{b}n", "late").items())
              .extracting(Reply::text)
              .containsExactly("100", "100", "200", "200", "1");
          assertThat(Servers.call(proxy, "FCALL", "twice", "0", "21").text()).isEqualTo("42");
          assertThat(Servers.call(proxy, "AUTH", "ann", "pw").text()).isEqualTo("OK");
          assertThat(Servers.call(proxy, "INCR", "kept")).isEqualTo(new Reply.Number(2));
        });
  }

  @Tag("release")
  @ParameterizedTest
  @ValueSource(strings = {"37cd47b2", "2fbe2fe2", "b4d55876", "0542b3dfc"})
  void aKilledClusterOfAnOlderReleaseKeepsItsData(String commit) throws IOException {
    aKilledClusterOfARecentReleaseKeepsItsData(commit);
  }

  @Tag("release")
  @Test
  void aClusterOfTheSecondReleaseKeepsItsUsersFunctionsAndSettings() throws IOException {
    withCluster(
        "d3b1772/cluster",
        (_, proxy) -> {
          assertThat(Servers.call(proxy, "GET", "kept").text()).isEqualTo("1");
          assertThat(Servers.call(proxy, "FCALL", "twice", "0", "21").text()).isEqualTo("42");
          assertThat(Servers.call(proxy, "AUTH", "ann", "pw").text()).isEqualTo("OK");
          assertThat(Servers.call(proxy, "CONFIG", "GET", "maxmemory").items().getLast().text())
              .isEqualTo("104857600");
        });
  }

  /** The files are at feature level 4, which one sentinel cannot raise. */
  @Test
  void besideThePreviousReleaseAtAnObsoleteLevelEveryRoleExitsAndKeepsItsFiles()
      throws IOException {
    Path dir = copyCluster("0542b3dfc/cluster");
    Map<Path, String> before = contents(dir);
    ProcessId earlier =
        EarlierRelease.launcher().start(dir.resolve("earlier.log"), arguments(dir, "sentinel-1"));
    try {
      assertThat(
              Parallel.each(
                  List.of("sentinel-2", "node-1", "proxy-1"),
                  name -> Launcher.ofCheckout().run(WAIT_TIMEOUT, arguments(dir, name))))
          .allSatisfy(output -> {
            assertThat(output.text()).contains("feature level 4", "vedette upgrade finish");
            assertThat(output.status()).isOne();
          });
    } finally {
      earlier.signal("KILL");
      await().atMost(WAIT_TIMEOUT).until(() -> !earlier.isAlive());
    }
    assertThat(contents(dir)).containsAllEntriesOf(before);
  }

  private static List<String> arguments(Path dir, String name) {
    return List.of(
        name.split("-")[0], "--config", dir.resolve("config/" + name + ".conf").toString());
  }

  /** Reads the files of node-1 and sentinel-2, except for those that name running processes. */
  private static Map<Path, String> contents(Path dir) throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    for (String name : List.of("node-1", "sentinel-2")) {
      try (Stream<Path> files = Files.walk(dir.resolve("data").resolve(name))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (!file.endsWith("vedette-lock") && !file.endsWith("default-user")) {
            contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
          }
        }
      }
    }
    return contents;
  }

  private static String vedette(Path dir, String... command) {
    List<String> arguments =
        Stream.concat(Stream.of(command), Stream.of("--dir", dir.toString())).toList();
    ExternalProgram.Output output = Launcher.ofCheckout().run(WAIT_TIMEOUT, arguments);
    assertThat(output.status()).as(output.text()).isZero();
    return output.text();
  }

  private interface Check {
    void run(Path dir, Address proxy) throws IOException;
  }

  private static Path copyCluster(String released) throws IOException {
    Path dir = copy(released);
    // Git keeps no file modes, and processes refuse secrets that others can read.
    try (Stream<Path> files = Files.walk(dir)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      }
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(dir.resolve("config"))) {
      for (Path file : files) {
        Files.writeString(file, Files.readString(file).replace("@DIR@", dir.toString()));
      }
    }

    return dir;
  }

  private static void withCluster(String released, Check check) throws IOException {
    Path dir = copyCluster(released);
    LocalCluster cluster = new LocalCluster(dir, Launcher.ofCheckout());
    try {
      vedette(dir, "up");
      check.run(dir, ClusterStateFile.load(dir).orElseThrow().proxy());
    } finally {
      cluster.destroy();
    }
  }
}
