package io.vedette.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.backup.BackupManifest;
import io.vedette.cli.restore.RestoreOptions.Flag;
import io.vedette.protocol.slot.KeyPlacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreInputTest {
  private final List<String> log = new ArrayList<>();
  @TempDir private Path dir;

  private RestoreInput find(Path... locations) throws Exception {
    return RestoreInput.find(Stream.of(locations).map(Path::toString).toList(), _ -> {});
  }

  private Path write(String name, byte[] content) throws IOException {
    Path file = dir.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.write(file, content);
  }

  private Path backup(String name) throws IOException {
    byte[] manifest = new BackupManifest(Optional.empty(), List.of(), Map.of()).toBytes();
    return write(name + "/" + BackupManifest.NAME, manifest).getParent();
  }

  @Test
  void choosesTheNewestCompleteBackupUnlessResumingARestore() throws Exception {
    String older = backup("backups/20260101T000000.000Z").toString();
    String newer = backup("backups/20260102T000000.000Z").toString();
    write("backups/20260103T000000.000Z/shard-0.rdb", new byte[0]);
    backup("backups/before-upgrade");
    backup("backups/29990101T000000.000Z");
    assertThat(restoreNewest(Optional.empty(), "")).isEqualTo(newer);
    assertThat(log).anyMatch(line -> line.matches("warning: .*29990101.* is dated in the future"));
    assertThat(restoreNewest(Optional.of("elsewhere"), "")).isEqualTo(newer);
    assertThat(restoreNewest(Optional.of(older), "")).isEqualTo(older);
  }

  @Test
  void skipsDamagedScheduledBackupsWithAWarning() throws Exception {
    String good = backup("backups/20260101T000000.000Z").toString();
    String corrupt = backup("backups/20260102T000000.000Z").toString();
    byte[] withUsers =
        new BackupManifest(Optional.empty(), List.of(), Map.of("users.acl", "0".repeat(64)))
            .toBytes();
    write("backups/20260103T000000.000Z/backup.manifest", withUsers);
    write("backups/20260104T000000.000Z/backup.manifest", withUsers);
    write("backups/20260104T000000.000Z/users.acl", new byte[1]);
    write("backups/20260105T000000.000Z/backup.manifest", new byte[1]);
    write(
        "backups/20260106T000000.000Z/backup.manifest",
        new BackupManifest(
                Optional.of(Instant.EPOCH),
                List.of(),
                Map.of(),
                Optional.of(true),
                KeyPlacement.DEFAULT)
            .toBytes());
    assertThat(restoreNewest(Optional.empty(), corrupt)).isEqualTo(good);
    assertThat(log).filteredOn(line -> line.startsWith("warning: skipping")).hasSize(5);
    assertThat(String.join("\n", log))
        .containsSubsequence(
            "unfinished restore",
            "unreadable",
            "checksum of users.acl",
            "users.acl is missing",
            "bad RDB");
  }

  /**
   * Returns the name of the restored backup. The files of {@code corrupt} fail their verification.
   */
  private String restoreNewest(Optional<String> unfinished, String corrupt) throws Exception {
    AtomicReference<String> restored = new AtomicReference<>();
    ScheduledBackups.restoreNewest(
        RestoreInput.scheduledDestination(List.of(dir.toString()), log::add).orElseThrow(),
        unfinished,
        false,
        input -> {
          if (input.name().equals(corrupt)) {
            throw new UnusableFileException("bad RDB");
          }
          restored.set(input.name());
        },
        log::add);
    return restored.get();
  }

  @Test
  void filesAndDirectoriesCanBeCombinedButBackupsCannot() throws Exception {
    write("cluster/a.rdb", new byte[0]);
    write("cluster/nodes.conf", new byte[0]);
    Path file = write("snapshot", new byte[0]);
    assertThat(find(dir.resolve("cluster"), file).files())
        .extracting(RdbSource::name)
        .containsExactly(dir + "/cluster/a.rdb", file.toString());
    assertThatThrownBy(() -> find(file, backup("b"))).hasMessageContaining("cannot be combined");
  }

  @Test
  void directoriesThatHoldOnlyAPartOfTheDataAreRejected() throws Exception {
    Path interrupted = write("interrupted/shard-0.rdb", new byte[0]).getParent();
    write("aof/appendonly.aof.1.base.rdb", new byte[0]);
    Path aof = write("aof/appendonly.aof.1.incr.aof", new byte[0]).getParent();
    assertThatThrownBy(() -> find(interrupted)).hasMessageContaining("incomplete");
    assertThatThrownBy(() -> find(aof)).hasMessageContaining("append-only file");
    assertThatThrownBy(() -> find(dir.resolve("none")))
        .hasMessageContaining("no backup or RDB file found");
  }

  @Test
  void skipsClusterSpecificSettingsAndRestoresTheCurrentUserLast() {
    RestoreInput input =
        new RestoreInput(
            "backup",
            List.of(),
            List.of("user admin on nopass +@all", "user ann off"),
            Map.of(
                "backup-interval", "60",
                "replicas", "1",
                "leaving-nodes", "node-1",
                "maxmemory", "1mb",
                "min-replicas-to-write", "2"));
    ConfigurationRestore all =
        new ConfigurationRestore(
            input, new RestoreOptions(Optional.empty(), Set.of(Flag.USERS, Flag.SETTINGS)));
    assertThat(all.changes("admin"))
        .extracting(change -> String.join(" ", change.command()) + " " + change.canBlockRestore())
        .containsExactly(
            "CONFIG SET maxmemory 1mb false",
            "CONFIG SET min-replicas-to-write 2 true",
            "ACL SETUSER admin reset on nopass +@all true",
            "ACL SETUSER ann reset off false");
    assertThat(all.maxMemoryBytes()).isEqualTo(1 << 20);

    ConfigurationRestore none =
        new ConfigurationRestore(input, new RestoreOptions(Optional.empty(), Set.of()));
    assertThat(none.changes("admin")).isEmpty();
    assertThat(none.maxMemoryBytes()).isZero();
  }

  @Test
  void aDirectoryWithAnAofIsRejectedButItsRdbFileIsAccepted() throws Exception {
    Path snapshot = write("redis/dump.rdb", new byte[0]);
    write("redis/appendonlydir/appendonly.aof.1.incr.aof", new byte[0]);
    write("redis6/dump.rdb", new byte[0]);
    write("redis6/appendonly.aof", new byte[0]);
    for (String name : List.of("redis", "redis6")) {
      assertThatThrownBy(() -> find(dir.resolve(name))).hasMessageContaining("append-only file");
    }
    assertThat(find(snapshot).files()).hasSize(1);
  }
}
