package io.vedette.runtime.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedFileTest {
  @TempDir private Path directory;

  private static void write(Path file, String text) throws IOException {
    SharedFile.write(file, text.getBytes(StandardCharsets.US_ASCII), SharedFile.permissions(file));
  }

  private long files() throws IOException {
    try (var files = Files.list(directory)) {
      return files.count();
    }
  }

  @Test
  void permissionsStayAndNewFilesAreTheOwners() throws IOException {
    Path file = directory.resolve("users.acl");
    write(file, "new");
    assertThat(Files.getPosixFilePermissions(file)).isEqualTo(SharedFile.OWNER_ONLY);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    write(file, "newer");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-r-----");
    assertThat(file).hasContent("newer");
    assertThat(files()).isEqualTo(1);
  }

  @Test
  void whatCannotBeReplacedLeavesNothingLying() throws IOException {
    // A folder refuses to be replaced by a file, as a file does that is mounted.
    Path taken = Files.createDirectory(directory.resolve("users.acl"));
    Files.createFile(taken.resolve("inside"));
    assertThatThrownBy(() -> write(taken, "secret")).isInstanceOf(IOException.class);
    assertThat(files()).isEqualTo(1);
  }
}
