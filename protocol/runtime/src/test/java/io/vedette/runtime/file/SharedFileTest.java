package io.vedette.runtime.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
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

  /** After a change of a pod's runAsUser, the old files are writable, but cannot be chmodded. */
  @Test
  void aSecretOfAnotherUserIsReplaced() throws Exception {
    Path file = Files.writeString(directory.resolve("users"), "old");
    assumeTrue(Files.getAttribute(file, "unix:uid").equals(0), "only root can change the owner");
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/setpriv")), "setpriv is not installed");
    Files.setAttribute(file, "unix:uid", 1234);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
    Process writer =
        new ProcessBuilder(
                "/usr/bin/setpriv",
                "--bounding-set=-chown,-fowner",
                "--inh-caps=-chown,-fowner",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                SecretWriter.class.getName(),
                file.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(writer.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assumeFalse(output.startsWith("setpriv:"), output);
    assertThat(file).as(output).hasContent("new");
    assertThat(Files.getPosixFilePermissions(file)).isEqualTo(SharedFile.OWNER_ONLY);
  }

  /** Writes a secret in a process that has fewer capabilities than the test. */
  static final class SecretWriter {
    private SecretWriter() {}

    static void main(String[] arguments) throws IOException {
      SharedFile.writeSecret(Path.of(arguments[0]), "new".getBytes(StandardCharsets.UTF_8));
    }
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

  @Test
  void aFileSystemWithoutModesIsSupported(@TempDir Path parent) throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(parent.resolve("a.zip"), Map.of("create", "true"))) {
      Path file = zip.getPath("/users.acl");
      SharedFile.writeSecret(file, new byte[] {1});
      SharedFile.write(file, new byte[] {2});
      assertThat(Files.readAllBytes(file)).containsExactly(2);
    }
  }
}
