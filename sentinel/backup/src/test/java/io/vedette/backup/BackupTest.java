package io.vedette.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.backup.storage.DirectoryStorage;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.slot.KeyPlacement;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {
  private static final String ID = "8778f36d3823111af569d59841bdd40b66625078";
  private static final String MARK = "m".repeat(40);

  @TempDir private Path directory;

  private static byte[] rdb() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    RdbWriter writer = new RdbWriter(out::write, true);
    writer.writeHeader();
    byte[] word = {'a'};
    writer.string(word, 0, 1, word, 0, 1, -1);
    writer.finish();
    return out.toByteArray();
  }

  /** Starts a server that sends these bytes to one connection and then closes it. */
  private static Address serverSaying(byte[] bytes) throws IOException {
    ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    Thread.ofVirtual()
        .start(() -> {
          try (server;
              var client = server.accept()) {
            client.getOutputStream().write(bytes);
            client.shutdownOutput();
            client.getInputStream().readAllBytes();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    return Address.local(server.getLocalPort());
  }

  private static byte[] answer(String header, byte[] payload, String end) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(
        bytes("+OK\r\n+OK\r\n+OK\r\n-ERR unknown\r\n\n+FULLRESYNC " + ID + " 77\r\n\n\n" + header));
    out.writeBytes(bytes("\r\n"));
    out.writeBytes(payload);
    out.writeBytes(bytes(end));
    return out.toByteArray();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private BackupManifest backUp(byte[] answer) throws IOException, BackupException {
    return new BackupWriter(new DirectoryStorage(directory), line -> {})
        .writeEach(
            List.of(new BackupWriter.Source("shard-0", "0-16383", serverSaying(answer))),
            ClientAccess.OPEN,
            KeyPlacement.DEFAULT);
  }

  private BackupManifest verify() throws IOException, BackupException {
    StoredBackup backup = StoredBackup.open(new DirectoryStorage(directory));
    backup.verify(line -> {});
    return backup.manifest();
  }

  @Test
  void theDestinationOfScheduledBackupsIsNotTakenForABackupDirectory() throws Exception {
    new DirectoryStorage(directory).write("vedette-owner", new byte[1]);
    byte[] rdb = rdb();
    assertThatThrownBy(() -> backUp(answer("$" + rdb.length, rdb, "")))
        .hasMessageContaining("destination of scheduled backups");
    assertThat(directory.resolve(BackupManifest.NAME)).doesNotExist();
    assertThatThrownBy(this::verify).hasMessageContaining("--list");
  }

  @Test
  void storesTheSnapshotAndItsReplicationOffset() throws Exception {
    byte[] rdb = rdb();
    BackupManifest made = backUp(answer("$" + rdb.length, rdb, ""));
    assertThat(made.files())
        .containsExactly(
            new BackupFile(
                "shard-0.rdb", "shard-0", "0-16383", rdb.length, Sha256.of(rdb), ID, 77, false));
    assertThat(directory.resolve("shard-0.rdb")).hasBinaryContent(rdb);
    assertThat(verify()).isEqualTo(made);
    assertThatThrownBy(() -> backUp(answer("$" + rdb.length, rdb, "")))
        .hasMessageContaining("already contains a backup");
  }

  @Test
  void acceptsAPayloadWithAnEofMarker() throws Exception {
    backUp(answer("$EOF:" + MARK, rdb(), MARK));
    assertThat(directory.resolve("shard-0.rdb")).hasBinaryContent(rdb());
  }

  @Test
  void nothingIsLeftOfAnAttemptThatFailed() throws Exception {
    byte[] flipped = rdb();
    flipped[12] ^= 1;
    for (byte[] answer :
        new byte[][] {
          answer("$" + flipped.length, flipped, ""),
          answer("$1000", Arrays.copyOf(rdb(), 15), ""),
          answer("$EOF:" + MARK, rdb(), "x".repeat(40)),
          answer("-ERR no", new byte[0], ""),
          bytes("+OK\r\n+OK\r\n+OK\r\n+OK\r\n-LOADING the dataset\r\n"),
          bytes("+OK\r\n+OK\r\n")
        }) {
      assertThatThrownBy(() -> backUp(answer))
          .isInstanceOfAny(BackupException.class, IOException.class);
      try (var files = Files.list(directory)) {
        assertThat(files).isEmpty();
      }
    }
  }

  @Test
  void anyChangeOfAFileIsNoticed() throws Exception {
    byte[] rdb = rdb();
    backUp(answer("$" + rdb.length, rdb, ""));
    for (String name : new String[] {"shard-0.rdb", BackupManifest.NAME}) {
      byte[] good = Files.readAllBytes(directory.resolve(name));
      for (int bit = 0; bit < good.length * 8; bit++) {
        byte[] bad = good.clone();
        bad[bit / 8] ^= (byte) (1 << bit % 8);
        Files.write(directory.resolve(name), bad);
        assertThatThrownBy(this::verify).as("bit %d", bit).isInstanceOf(BackupException.class);
      }
      Files.write(directory.resolve(name), Arrays.copyOf(good, good.length - 1));
      assertThatThrownBy(this::verify).isInstanceOf(BackupException.class);
      Files.write(directory.resolve(name), good);
    }
    Files.delete(directory.resolve("shard-0.rdb"));
    assertThatThrownBy(this::verify).hasMessage("shard-0.rdb is missing");
  }

  @Test
  void rejectsAManifestPathOutsideTheBackupDirectory() {
    BackupManifest manifest =
        new BackupManifest(
            Optional.empty(),
            List.of(new BackupFile("../x", "-", "-", 1, "0".repeat(64), ID, 0, false)),
            Map.of());
    assertThatThrownBy(() -> BackupManifest.parse(manifest.toBytes()))
        .hasMessageContaining("outside the backup directory");
  }

  @Test
  void onlyAManifestWithRulesHasTheFormatThatThePreviousReleaseRejects() throws BackupException {
    BackupManifest plain = new BackupManifest(Optional.empty(), List.of(), Map.of());
    BackupManifest withRules =
        new BackupManifest(
            Optional.empty(),
            List.of(),
            Map.of(),
            Optional.empty(),
            KeyPlacement.parse("bull:*,büro:"));

    assertThat(plain.toBytes())
        .asString(StandardCharsets.UTF_8)
        .startsWith("vedette-backup 2\nsha256");
    assertThat(withRules.toBytes())
        .asString(StandardCharsets.UTF_8)
        .startsWith("vedette-backup 3\n");
    assertThat(BackupManifest.parse(withRules.toBytes())).isEqualTo(withRules);
  }
}
