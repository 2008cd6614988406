package io.vedette.sentinel.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {
  private static final byte[] PAYLOAD = {1, 2, 3};

  @TempDir Path dir;

  @Test
  void listsTheNewestFirst() throws IOException {
    DurableDirectory directory = DurableDirectory.open(dir);
    JournalSnapshotFile.write(directory, "s", 5, 100, PAYLOAD);
    JournalSnapshotFile.write(directory, "s", 12, 90, new byte[] {9});
    JournalSnapshotFile.write(directory, "s-2", 77, 90, PAYLOAD);
    assertThat(JournalSnapshotFile.list(directory, "s"))
        .extracting(JournalSnapshotFile.Entry::sequenceNr)
        .containsExactly(12L, 5L);
    assertThat(JournalSnapshotFile.read(JournalSnapshotFile.list(directory, "s").getLast()))
        .isEqualTo(PAYLOAD);
  }

  @Test
  void refusesEveryFlippedBitAndEveryTruncation() throws IOException {
    DurableDirectory directory = DurableDirectory.open(dir);
    JournalSnapshotFile.write(directory, "s", 5, 100, PAYLOAD);
    JournalSnapshotFile.Entry entry = JournalSnapshotFile.list(directory, "s").getFirst();
    byte[] whole = Files.readAllBytes(entry.path());
    for (int bit = 0; bit < whole.length * 8; bit++) {
      byte[] damaged = whole.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      Files.write(entry.path(), damaged);
      assertThatThrownBy(() -> JournalSnapshotFile.read(entry))
          .isInstanceOf(DamagedFileException.class);
    }
    for (int length = 0; length < whole.length; length++) {
      Files.write(entry.path(), Arrays.copyOf(whole, length));
      assertThatThrownBy(() -> JournalSnapshotFile.read(entry))
          .isInstanceOf(DamagedFileException.class);
    }
  }

  @Test
  void namesAVersionThatItDoesNotKnow() throws IOException {
    DurableDirectory directory = DurableDirectory.open(dir);
    JournalSnapshotFile.write(directory, "s", 5, 100, PAYLOAD);
    JournalSnapshotFile.Entry entry = JournalSnapshotFile.list(directory, "s").getFirst();
    byte[] later = Files.readAllBytes(entry.path());
    later[11] = 2;
    Files.write(entry.path(), later);
    assertThatThrownBy(() -> JournalSnapshotFile.read(entry)).hasMessageContaining("version 2");
  }
}
