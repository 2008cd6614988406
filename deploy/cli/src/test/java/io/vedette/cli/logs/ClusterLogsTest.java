package io.vedette.cli.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterLogsTest {
  private static final String TIME = "2027-01-01 10:00:00.00";

  @TempDir private Path dir;

  private Path append(String file, String text) throws IOException {
    return Files.writeString(
        Files.createDirectories(dir.resolve("log")).resolve(file),
        text,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  @Test
  void mergesTheSelectedLogsByTimeAndKeepsStackTracesTogether() throws IOException {
    append("node-1.log", TIME + "2 failed\n\tat Main\n");
    append("node-2.log.1", TIME + "0 too old\n" + TIME + "1 rotated\n");
    append("node-2.log", TIME + "3 current\n");
    append("proxy-1.log", TIME + "1 not selected\n");
    try (ClusterLogs logs = new ClusterLogs(dir, List.of("node"), 2)) {
      assertThat(logs.read())
          .containsExactly(
              "node-2     | " + TIME + "1 rotated",
              "node-1     | " + TIME + "2 failed",
              "node-1     | \tat Main",
              "node-2     | " + TIME + "3 current");
    }
  }

  @Test
  void followsALogAcrossARotation() throws IOException {
    append("node-1.log", "one\ntw");
    try (ClusterLogs logs = new ClusterLogs(dir, List.of(), 10)) {
      assertThat(logs.read()).containsExactly("one");
      Files.move(append("node-1.log", "o\n"), dir.resolve("log/node-1.log.1"));
      append("node-1.log", "three\n");
      assertThat(logs.read()).containsExactly("two", "three");
      assertThat(logs.read()).isEmpty();
    }
  }

  @Test
  void aMissingLogIsAnError() throws IOException {
    assertThatThrownBy(() -> new ClusterLogs(dir, List.of(), 1)).hasMessageContaining("no logs");
    append("node-10.log", "");
    assertThatThrownBy(() -> new ClusterLogs(dir, List.of("node-1"), 1))
        .hasMessageEndingWith("choose from node-10");
  }
}
