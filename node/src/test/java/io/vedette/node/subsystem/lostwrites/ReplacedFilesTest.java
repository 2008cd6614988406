package io.vedette.node.subsystem.lostwrites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplacedFilesTest {
  @TempDir private Path directory;

  @Test
  void preservedFilesSurviveTheDeletionOfTheOriginals() throws IOException {
    Path snapshot = Files.writeString(directory.resolve("dump.rdb"), "snapshot");
    Path aof = Files.writeString(Files.createDirectory(directory.resolve("aof")).resolve("1"), "x");
    Path kept = keep().orElseThrow();
    Files.delete(snapshot);
    Files.delete(aof);

    assertThat(kept.resolve("dump.rdb")).hasContent("snapshot");
    assertThat(kept.resolve("aof/1")).hasContent("x");
    assertThat(keep()).isEmpty();
    assertThat(kept.resolve("dump.rdb")).hasContent("snapshot");
  }

  @Test
  void onlyTheLastGenerationIsKept() throws IOException {
    Path aof = Files.writeString(Files.createDirectory(directory.resolve("aof")).resolve("1"), "x");
    keep().orElseThrow();
    Files.delete(aof);
    Files.writeString(directory.resolve("dump.rdb"), "second");

    Path kept = keep().orElseThrow();
    assertThat(kept.resolve("dump.rdb")).hasContent("second");
    assertThat(kept.resolve("aof")).doesNotExist();
  }

  private Optional<Path> keep() throws IOException {
    return ReplacedFiles.keep(directory, directory.resolve("dump.rdb"), directory.resolve("aof"));
  }
}
