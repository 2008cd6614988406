package io.vedette.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileFingerprintsTest {
  private static final FileTime TIME = FileTime.fromMillis(1_000_000);

  @TempDir private Path directory;

  private Path version(String name) throws IOException {
    Path file = Files.createDirectory(directory.resolve(name)).resolve("tls.crt");
    Files.writeString(file, "of " + name);
    return Files.setLastModifiedTime(file, TIME);
  }

  @Test
  void detectsAReplacedDirectoryWithEqualTimestamps() throws IOException {
    Path first = version("1").getParent();
    Path second = version("2").getParent();
    Path mounted = Files.createSymbolicLink(directory.resolve("mounted"), first);
    FileFingerprints before = FileFingerprints.NONE.and(mounted.resolve("tls.crt"));
    assertThat(before.renewed()).isEqualTo(before);
    Files.delete(mounted);
    FileFingerprints without = before.renewed();
    assertThat(without).isNotEqualTo(before).isEqualTo(before.renewed());
    Files.createSymbolicLink(mounted, second);
    assertThat(before.renewed()).isNotEqualTo(before).isNotEqualTo(without);
  }
}
