package io.vedette.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LauncherTest {
  @Test
  void theTailOfALogStartsWithAWholeLineIfItHasOne(@TempDir Path dir) throws IOException {
    Path log = dir.resolve("log");
    String longLine = "x".repeat(5000) + "\n";
    assertThat(Launcher.tailOf(Files.writeString(log, longLine + "last\n"))).isEqualTo("last");
    assertThat(Launcher.tailOf(Files.writeString(log, longLine))).startsWith("x");
    assertThat(Launcher.tailOf(Files.writeString(log, "a\nb\nc\n"), 2)).isEqualTo("b\nc");
  }
}
