package io.vedette.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryCleanupTest {
  @TempDir private Path directory;

  @Test
  void deletingAFileKeepsASymbolicLinkToItsDirectory() throws IOException {
    Path volume = Files.createDirectory(directory.resolve("volume"));
    Path link = Files.createSymbolicLink(directory.resolve("backups"), volume);
    Files.createFile(Files.createDirectory(volume.resolve("old")).resolve("file"));
    new DirectoryStorage(directory).delete("backups/old/file");
    assertThat(link).isSymbolicLink();
    assertThat(volume).isEmptyDirectory();
  }

  @Test
  void anIdleUploadOfThisProcessIsNotDiscarded() throws IOException {
    BackupStorage storage = new DirectoryStorage(directory);
    try (BackupStorage.Upload upload = storage.create("file");
        Stream<Path> files = Files.list(directory)) {
      Files.setLastModifiedTime(files.findAny().orElseThrow(), FileTime.fromMillis(0));
      storage.discardUploads(_ -> true, 1_000);
      upload.commit();
    }
    assertThat(storage.list()).containsExactly("file");
  }
}
