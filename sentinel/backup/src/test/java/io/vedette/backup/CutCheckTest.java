package io.vedette.backup;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.DirectoryStorage;
import io.vedette.protocol.rdb.CutFields;
import io.vedette.protocol.rdb.RdbWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies backups whose checksums are all correct. */
class CutCheckTest {
  @TempDir private Path directory;

  private BackupFile file(String name, long timeMs, String slots, String locks, String commits)
      throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    RdbWriter writer = new RdbWriter(out::write, true);
    writer.writeHeader();
    writer.writeAux(CutFields.TIME, Long.toString(timeMs));
    writer.writeAux(CutFields.SLOTS, slots);
    writer.writeAux(CutFields.LOCKS, locks);
    writer.writeAux(CutFields.COMMITS, commits);
    writer.finish();
    byte[] rdb = out.toByteArray();
    new DirectoryStorage(directory).write(name, rdb);
    return new BackupFile(name, name, slots, rdb.length, Sha256.of(rdb), "id", 0, false);
  }

  private void verify(BackupFile... files) throws IOException, BackupException {
    BackupStorage storage = new DirectoryStorage(directory);
    Optional<Instant> time = Optional.of(Instant.ofEpochMilli(5));
    storage.write(
        BackupManifest.NAME, new BackupManifest(time, List.of(files), Map.of()).toBytes());
    StoredBackup.open(storage).verify(_ -> {});
  }

  @Test
  void acceptsTransactionsThatAreFullyAppliedOrUndecided() {
    assertThatNoException()
        .isThrownBy(
            () -> verify(file("a", 5, "0-9", "", "t1"), file("b", 5, "10-16383", "t2", "")));
  }

  @Test
  void rejectsATornTransaction() {
    assertThatThrownBy(
            () -> verify(file("a", 5, "0-9", "", "t0\nt1"), file("b", 5, "10-16383", "t1", "")))
        .hasMessage("transaction t1 is in a but not in b");
  }

  @Test
  void rejectsAFileOfAnotherCut() {
    assertThatThrownBy(() -> verify(file("a", 5, "0-9", "", ""), file("b", 6, "10-16383", "", "")))
        .hasMessage("b was not taken at the cut of this backup");
  }

  @Test
  void rejectsMissingSlots() {
    assertThatThrownBy(() -> verify(file("a", 5, "0-9", "", "")))
        .hasMessage("the files do not cover each slot exactly once");
  }
}
