package io.vedette.tests.process.backup;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.backup.BackupException;
import io.vedette.cli.restore.RdbSource;
import io.vedette.cli.restore.Restore;
import io.vedette.cli.restore.RestoreInput;
import io.vedette.cli.restore.RestoreOptions;
import io.vedette.cli.restore.RestoreOptions.Flag;
import io.vedette.cli.restore.RestoreTarget;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.Content;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores backups and RDB files into real clusters and servers. */
class RestoreIT {
  private static final Path RESOURCES = Checkout.resolve("deploy/tests/src/test/resources");
  private static final Path EARLIER_BACKUP = RESOURCES.resolve("released/78e37f04/backup");

  /** An RDB file with small and large values of every type. */
  private static final Path ALL_TYPES =
      RESOURCES.resolve("released/78e37f04/server-snapshot/dump.rdb");

  private static final String ALL_TYPES_DIGEST = "b0ab8f651ac4312f7a76b347f449e37f98a3edfc";

  private static TestServer server;

  private final List<String> log = Collections.synchronizedList(new ArrayList<>());
  private RespClient client;

  @BeforeAll
  static void startServer() {
    server = TestServer.start("restore-target", "--enable-debug-command", "yes");
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @BeforeEach
  void emptyServer() throws IOException {
    client = server.connect();
    client.require("FLUSHALL");
    client.require("FUNCTION", "FLUSH");
    client.require("CONFIG", "SET", "maxmemory", "0", "maxmemory-policy", "noeviction");
  }

  @AfterEach
  void disconnect() throws IOException {
    client.close();
  }

  private static String vedette(Object... arguments) {
    ExternalProgram.Output output =
        Launcher.ofCheckout().run(WAIT_TIMEOUT, Stream.of(arguments).map(String::valueOf).toList());
    assertThat(output.status()).as(output.text()).isZero();
    return output.text();
  }

  private RestoreInput input(Path location) throws IOException, BackupException {
    return RestoreInput.find(List.of(location.toString()), log::add);
  }

  private void restore(Address to, RestoreInput input, String pattern, Flag... flags) {
    RestoreOptions options = new RestoreOptions(Optional.ofNullable(pattern), Set.of(flags));
    try (Restore restore =
        new Restore(RestoreTarget.at(to, ClientAccess.OPEN), options, log::add)) {
      restore.run(input);
    }
  }

  private void restore(RestoreInput input, Flag... flags) {
    restore(server.address(), input, null, flags);
  }

  /** Returns a file that calls a hook when it is opened for writing, after its verification. */
  private static RestoreInput whenWritten(Path file, RdbSource.Content hook) {
    AtomicBoolean isVerified = new AtomicBoolean();
    RdbSource source =
        RdbSource.plain(
            "file", () -> isVerified.getAndSet(true) ? hook.open() : Files.newInputStream(file));
    return new RestoreInput("file", List.of(source), List.of(), Map.of());
  }

  @Test
  void restoresTwoShardsIntoThreeAndThreeIntoOneServer() throws Exception {
    Path backups = TestDirectory.of("restore-backups");
    try (TestDeployment cluster =
            TestDeployment.embedSmall("restore-cluster", 2, TestDeployment.TOLERATE_STALLS);
        RespClient proxy = cluster.connect()) {
      Path dir = cluster.cluster().dir();
      Content.write(proxy, "c");
      proxy.require("ACL", "SETUSER", "ann", "on", ">pw", "~a*", "+get", "(~b* +set)");
      proxy.require("CONFIG", "SET", "slowlog-max-len", "77");
      Map<String, String> content = Content.of(proxy);
      Reply ann = proxy.call("ACL", "GETUSER", "ann");
      assertThatThrownBy(() -> restore(cluster.masterOf(0), input(ALL_TYPES), null, Flag.REPLACE))
          .hasMessageContaining("is one shard of a cluster");
      vedette("backup", backups.resolve("two"), "--dir", dir);

      vedette("reshard", "--shards", 3, "--dir", dir);
      proxy.require("SET", "later", "x");
      String text = vedette("restore", backups.resolve("two"), "--dir", dir, "--replace");
      assertThat(Content.of(proxy)).isEqualTo(content);
      assertThat(text).contains("--users restores", "--settings restores: slowlog-max-len");

      vedette("backup", backups.resolve("three"), "--dir", dir);
      assertThat(input(backups.resolve("three")).files()).hasSize(3);
      restore(input(backups.resolve("three")), Flag.USERS, Flag.SETTINGS);
      assertThat(Content.of(client)).isEqualTo(content);
      assertThat(client.call("ACL", "GETUSER", "ann")).isEqualTo(ann);
      assertThat(client.call("CONFIG", "GET", "slowlog-max-len").items().getLast().text())
          .isEqualTo("77");
      assertAnInterruptedReplaceLeavesTheMarker(cluster.proxy(), proxy);
      assertAnInterruptedReplaceLeavesTheMarker(server.address(), client);
    }
  }

  /** Fails the restore at its first step after the keys are deleted. */
  private void assertAnInterruptedReplaceLeavesTheMarker(Address address, RespClient target)
      throws IOException {
    target.require(
        "FUNCTION", "LOAD", "#!lua name=old\nredis.register_function('old', function() end)");
    target.require("ACL", "SETUSER", "default", "-function|flush");
    try {
      assertThatThrownBy(() -> restore(address, input(EARLIER_BACKUP), null, Flag.REPLACE))
          .hasMessageContaining("NOPERM");
      assertThat(target.call("KEYS", "*").items())
          .extracting(Reply::text)
          .containsExactly("vedette:restore");
    } finally {
      target.require("ACL", "SETUSER", "default", "+@all");
    }
  }

  @Test
  void restoresABackupOfAnEarlierRelease() throws Exception {
    restore(input(EARLIER_BACKUP));
    assertThat(client.call("DBSIZE")).isEqualTo(new Reply.Number(107));
    // Both files have this key, because a client wrote it directly to both masters.
    assertThat(client.call("GET", "both").text()).isEqualTo("owner");
    assertThat(log).anyMatch(line -> line.contains("such as 'both'"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "37cd47b2",
        "2fbe2fe2",
        "b4d55876",
        "b5e60f3a3",
        "3c886bd94",
        "0542b3dfc",
        "98de612ac"
      })
  void restoresABackupOfARecentRelease(String commit) throws Exception {
    restore(input(RESOURCES.resolve("released/" + commit + "/backup")));
    assertThat(client.call("DBSIZE")).isEqualTo(new Reply.Number(506));
    assertThat(client.call("FCALL", "twice", "0", "21").text()).isEqualTo("42");
  }

  @Test
  void restoresAnArchiveOfThePreviousRelease() throws IOException {
    assertRestoresArchive("98de612ac", "2027-01-05T14:18:16Z");
  }

  @Tag("release")
  @ParameterizedTest
  @CsvSource({
    "37cd47b2, 2026-12-27T10:14:54Z",
    "2fbe2fe2, 2026-12-29T10:18:42Z",
    "b4d55876, 2026-12-30T21:53:21Z",
    "b5e60f3a3, 2026-12-31T22:05:17Z",
    "3c886bd94, 2027-01-02T12:35:55Z",
    "0542b3dfc, 2027-01-04T14:17:56Z"
  })
  void restoresAnArchiveOfAnOlderRelease(String commit, String until) throws IOException {
    assertRestoresArchive(commit, until);
  }

  /** The archived cluster wrote its last key, {@code late}, after the given time. */
  private void assertRestoresArchive(String commit, String until) throws IOException {
    Path archive = RESOURCES.resolve("released/" + commit + "/scheduled");
    vedette("restore", archive, "--until", until, "--to", server.address());
    assertThat(client.call("DBSIZE")).isEqualTo(new Reply.Number(505));
    assertThat(client.call("MGET", "a", "b", "{a}n", "{b}n", "late").items())
        .extracting(Reply::text)
        .containsExactly("100", "100", "200", "200", "");
  }

  @Test
  void restoresTheFilesOfARedisCluster() throws Exception {
    restore(input(RESOURCES.resolve("redis-cluster")));
    assertThat(client.call("DBSIZE")).isEqualTo(new Reply.Number(103));
    assertThat(client.call("PEXPIRETIME", "ttl").text()).isEqualTo("4102444800123");
    assertThat(client.call("HPEXPIRETIME", "hash", "FIELDS", "1", "a").items())
        .containsExactly(new Reply.Number(4102444800000L));
    assertThat(client.call("FCALL", "f", "0").text()).isEqualTo("7");
  }

  @Test
  void matchTouchesOnlyMatchingKeys() throws Exception {
    RestoreInput backup = input(EARLIER_BACKUP);
    client.require("MSET", "k:2", "kept", "k:1", "changed", "k:1new", "x");
    assertThatThrownBy(() -> restore(server.address(), backup, "k:1*"))
        .hasMessageContaining("use --replace");
    assertThatThrownBy(() -> restore(server.address(), backup, "typo*", Flag.REPLACE))
        .hasMessageContaining("no key in");
    restore(server.address(), backup, "k:1*", Flag.REPLACE);
    restore(server.address(), backup, "k:3");
    assertThat(client.call("MGET", "k:1", "k:2", "k:3", "k:4", "k:1new").items())
        .extracting(Reply::text)
        .containsExactly("v1", "kept", "v3", "", "");
    assertThat(client.call("DBSIZE")).isEqualTo(new Reply.Number(14));
    assertThat(client.call("FUNCTION", "LIST").items()).isEmpty();
  }

  @Test
  void onlyTheInterruptedRestoreCanBeRepeated() throws Exception {
    byte[] bytes = Files.readAllBytes(ALL_TYPES);
    RestoreInput truncated =
        whenWritten(ALL_TYPES, () -> new ByteArrayInputStream(bytes, 0, bytes.length / 2));
    assertThatThrownBy(() -> restore(truncated)).hasMessageContaining("unexpected end of file");
    assertThatThrownBy(() -> restore(input(EARLIER_BACKUP)))
        .hasMessageContaining("unfinished restore of other data");
    restore(input(ALL_TYPES));
    assertThat(Servers.digest(client)).isEqualTo(ALL_TYPES_DIGEST);
    assertThatThrownBy(() -> restore(input(ALL_TYPES))).hasMessageContaining("use --replace");
  }

  @Test
  void aFailedCheckChangesNothing() throws Exception {
    client.require("SET", "precious", "x");
    Path damaged = Content.copyOf(EARLIER_BACKUP, "restore-damaged");
    Files.write(damaged.resolve("shard-1.rdb"), new byte[1], StandardOpenOption.APPEND);
    assertThatThrownBy(() -> restore(input(damaged), Flag.REPLACE))
        .hasMessageContaining("shard-1.rdb has 821 bytes instead of 820");
    client.require("CONFIG", "SET", "maxmemory", "10kb");
    assertThatThrownBy(() -> restore(input(ALL_TYPES), Flag.REPLACE))
        .hasMessageContaining("the backup does not fit");
    assertThat(client.call("KEYS", "*").items()).containsExactly(new Reply.Text("precious"));
  }

  @Test
  void evictionFailsTheRestore() {
    RestoreInput input =
        whenWritten(
            ALL_TYPES,
            () -> {
              client.require("CONFIG", "SET", "maxmemory-policy", "allkeys-random");
              client.require("SET", "large", "x".repeat(3 << 20));
              client.require("CONFIG", "SET", "maxmemory", "2mb");
              return Files.newInputStream(ALL_TYPES);
            });
    assertThatThrownBy(() -> restore(input)).hasMessageContaining("the target evicted");
  }
}
