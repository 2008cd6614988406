package io.vedette.runtime.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileTest {
  @TempDir private Path directory;

  @Test
  void linesGoToANewFileOnceTheOldOneWasRotated() throws IOException {
    Path path = directory.resolve("server.log");
    Path rotated = directory.resolve("server.log.1");
    Files.writeString(path, "earlier\n");
    try (PrintStream log = new PrintStream(new LogFile(path), true, StandardCharsets.UTF_8)) {
      log.println("one");
      Files.move(path, rotated);
      log.println("two");
      Files.delete(path);
      log.println("three");
    }
    assertThat(rotated).hasContent("earlier\none\n");
    assertThat(path).hasContent("three\n");
  }

  @Test
  void keepsWritingToTheOldFileIfANewOneCannotBeCreated() throws IOException {
    Path inside = Files.createDirectory(directory.resolve("log"));
    Path moved = directory.resolve("moved");
    try (PrintStream log =
        new PrintStream(new LogFile(inside.resolve("a")), true, StandardCharsets.UTF_8)) {
      Files.move(inside, moved);
      log.println("one");
      assertThat(log.checkError()).isFalse();
    }
    assertThat(moved.resolve("a")).hasContent("one\n");
  }

  @Test
  void aFullFileIsRotatedAndTheOldestOneIsDropped() throws IOException {
    Path path = directory.resolve("node.log");
    try (PrintStream log = new PrintStream(new LogFile(path, 4), true, StandardCharsets.UTF_8)) {
      IntStream.rangeClosed(1, 9).forEach(log::println);
    }
    assertThat(path).hasContent("9\n");
    assertThat(directory.resolve("node.log.1")).hasContent("7\n8\n");
    assertThat(directory.resolve("node.log.3")).hasContent("3\n4\n");
    assertThat(directory.resolve("node.log.4")).doesNotExist();
  }
}
