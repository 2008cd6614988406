package io.vedette.tests.simulation.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.runtime.file.DiskStep;
import io.vedette.runtime.file.OwnedDirectory;
import io.vedette.runtime.file.OwnedFile;
import io.vedette.sentinel.journal.DurableDirectory;
import io.vedette.sentinel.journal.JournalFile;
import io.vedette.sentinel.journal.JournalFileAccess;
import io.vedette.testkit.FileSlip;
import io.vedette.tests.simulation.QuietServerLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Stops a process at every file-system call while it writes and restores a state file of a node or
 * sentinel. Each file holds a version number. A restart must find the last version that was
 * acknowledged or that a slip has left, or the one that was being written.
 */
@ExtendWith(QuietServerLogs.class)
class StateFileCrashTest {
  enum Kind {
    SECRET,
    PLAIN,
    JOURNAL
  }

  private record Restart(CrashPoints.Image image, List<Long> allowed, String foreign) {}

  private final SimDisk disk = new SimDisk();
  private final Path directory = disk.directory("data/member");
  private final OwnedDirectory owned = new OwnedDirectory(directory);
  private final List<Restart> restarts = new ArrayList<>();
  private OwnedFile file;
  private JournalFile journal;
  private List<Long> allowed = List.of();
  private String foreign;

  static Stream<Arguments> cases() {
    List<Arguments> all = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      for (FileSlip slip : FileSlip.values()) {
        for (boolean isDirectory : List.of(false, true)) {
          // The nearly full disks have room for no step, or only for the first ones.
          Stream.of(0, 3, 60, 1_000_000)
              .forEach(free -> all.add(Arguments.of(kind, slip, isDirectory, free)));
        }
      }
    }
    return all.stream();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aRestartFindsAVersion(Kind kind, FileSlip slip, boolean isDirectory, int freeBytes)
      throws IOException {
    if (kind == Kind.JOURNAL) {
      journal = JournalFile.open(new DurableDirectory(directory), "state");
    } else {
      file = new OwnedFile(directory.resolve("state"), owned::create);
      file = kind == Kind.PLAIN ? file.withoutSecrets() : file;
    }
    Path path = kind == Kind.JOURNAL ? journal.path() : file.path();
    Path target = isDirectory ? directory : path;
    write(1);
    Path older = FileSlip.copy(target, disk.directory("backups").resolve("older"));
    try (CrashPoints points =
        new CrashPoints(disk, image -> restarts.add(new Restart(image, allowed, foreign)))) {
      attempt(freeBytes, 1, 2, () -> write(2));
      points.runAsOperator(() -> {
        slip.apply(target, older);
        disk.deleteAll("/backups/.*");
      });
      foreign = disk.contents().get(path.toString());
      attempt(freeBytes, load(kind, disk.copy()), 2, this::restore);
      attempt(freeBytes, 2, 3, () -> write(3));
      if (kind == Kind.JOURNAL) {
        attempt(freeBytes, 3, 3, () -> compact(2));
      }
    }

    for (Restart restart : restarts) {
      String moment = restart.image().description();
      if (restart.foreign() != null) {
        assertThat(restart.image().disk().contents()).as(moment).containsValue(restart.foreign());
      }
      assertThat(load(kind, restart.image().disk())).as(moment).isIn(restart.allowed());
    }
    assertThat(disk.contents()).doesNotContainKey(path + ".kept-2");
  }

  /** Runs a step on the nearly full disk, and again with free space if it fails. */
  private void attempt(int freeBytes, long from, long to, DiskStep step) throws IOException {
    allowed = List.of(from, to);
    disk.limitFreeSpace(freeBytes);
    try {
      step.run();
      disk.setFull(false);
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("No space");
      disk.setFull(false);
      step.run();
    }
    allowed = List.of(to);
  }

  private void write(long version) throws IOException {
    byte[] content = ("v" + version).getBytes(US_ASCII);
    if (journal == null) {
      file.write(content);
      return;
    }
    if (journal.hasFailed()) {
      journal.repair();
    }
    journal.append(version, content);
    journal.force();
  }

  private void compact(long version) throws IOException {
    if (journal.hasFailed()) {
      journal.repair();
    }
    journal.deleteTo(version);
  }

  private void restore() throws IOException {
    owned.create();
    if (journal == null) {
      file.restore();
    } else {
      JournalFileAccess.restore(journal);
    }
  }

  /** Returns the version that a restart finds; 0 if there is no file. */
  private static long load(Kind kind, SimDisk image) throws IOException {
    Path restarted = image.directory("data/member");
    if (kind == Kind.JOURNAL) {
      try (JournalFile opened = JournalFile.open(new DurableDirectory(restarted), "state")) {
        return opened.highestSequenceNr();
      }
    }
    return new OwnedFile(restarted.resolve("state"), DiskStep.NONE)
        .load()
        .map(content -> Long.parseLong(new String(content, US_ASCII).substring(1)))
        .orElse(0L);
  }
}
