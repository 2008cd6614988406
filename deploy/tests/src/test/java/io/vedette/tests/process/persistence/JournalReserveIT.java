package io.vedette.tests.process.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.sentinel.journal.DurableDirectory;
import io.vedette.sentinel.journal.JournalFile;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a sentinel's journal on a file system that is full. */
class JournalReserveIT {
  private static final byte[] EVENT = new byte[4_000];

  @Test
  void aFullDiskStopsVotesLateAndBeforeItStopsCommits() throws Exception {
    Path disk = Files.createDirectory(TestDirectory.of("journal-full").resolve("disk"));
    List<String> mount = List.of("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", disk.toString());
    RealTools.skipUnless(RealTools.run(mount).status() == 0, "file systems cannot be mounted here");
    try {
      fillAndMakeRoom(DurableDirectory.open(disk));
    } finally {
      RealTools.run(List.of("umount", "--lazy", disk.toString()));
    }
  }

  private static void fillAndMakeRoom(DurableDirectory directory) throws IOException {
    Path ballast = directory.path().resolve("ballast");
    try (JournalFile journal = JournalFile.open(directory, "sentinel")) {
      assertThatThrownBy(() -> Files.write(ballast, new byte[4 << 20]))
          .isInstanceOf(IOException.class);
      append(journal, 100);
      assertThatThrownBy(() -> journal.deleteTo(50)).hasMessageContaining("No space left");
      append(journal, 100);
    }
    try (JournalFile journal = JournalFile.open(directory, "sentinel")) {
      assertThat(journal.highestSequenceNr()).isEqualTo(200);
      assertThat(journal.tornBytes()).isZero();
      journal.requireRoomForEpoch();
      append(journal, 48);
      assertThatThrownBy(journal::requireRoomForEpoch).hasMessageContaining("No space left");
      append(journal, 8);

      Files.delete(ballast);
      journal.requireRoomForEpoch();
      journal.deleteTo(50);
    }
  }

  private static void append(JournalFile journal, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      journal.append(journal.highestSequenceNr() + 1, EVENT);
    }
    journal.force();
  }
}
