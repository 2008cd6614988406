package io.vedette.runtime.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedFileTest {
  @TempDir private Path directory;

  private static void write(Path file, String text) throws IOException {
    SharedFile.write(file, text.getBytes(StandardCharsets.US_ASCII));
  }

  private long files() throws IOException {
    try (var files = Files.list(directory)) {
      return files.count();
    }
  }

  @Test
  void keepsPermissionsAndCreatesNewFilesOwnerOnly() throws IOException {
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
  void writingPreservesTheOwnerAndGroup() throws IOException {
    Path file = Files.writeString(directory.resolve("sentinel.conf"), "old");
    assumeTrue(Files.getAttribute(file, "unix:uid").equals(0), "only root can change the owner");
    Files.setAttribute(file, "unix:uid", 1234);
    Files.setAttribute(file, "unix:gid", 5678);
    write(file, "new");
    assertThat(Files.readAttributes(file, "unix:uid,gid"))
        .containsEntry("uid", 1234)
        .containsEntry("gid", 5678);
  }

  @Test
  void writingPreservesASymbolicLinkEvenIfItsTargetIsMissing() throws IOException {
    Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("target"));
    for (String text : List.of("first", "second")) {
      write(link, text);
      assertThat(link).isSymbolicLink();
      assertThat(directory.resolve("target")).hasContent(text);
    }
  }

  @Test
  void overwritingInPlaceLeavesExactlyTheNewText() throws IOException {
    Path file = Files.writeString(directory.resolve("mounted.conf"), "port 1\n");
    for (String text : List.of("port 26379\nbind ::1\n", "port 2\n", "")) {
      SharedFile.overwrite(file, text.getBytes(StandardCharsets.US_ASCII));
      assertThat(Files.readString(file)).isEqualTo(text);
    }
  }

  @Test
  void aFailedReplaceLeavesNoTemporaryFile() throws IOException {
    // Renaming a file over a directory fails, as it does over a bind-mounted file.
    Path taken = Files.createDirectory(directory.resolve("users.acl"));
    Files.createFile(taken.resolve("inside"));
    assertThatThrownBy(() -> write(taken, "secret")).isInstanceOf(IOException.class);
    assertThat(files()).isEqualTo(1);
  }
}
