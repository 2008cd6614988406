package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InitCommandTest {
  @TempDir private Path directory;

  private int initWithPassword(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("old"), text);
    return VedetteCommand.execute(
        "init", "--hosts", "db1", "--dir", directory + "/new", "--password-file", file.toString());
  }

  @Test
  void aPasswordFromAWindowsEditorReachesEveryProcess() throws IOException {
    assertThat(initWithPassword("\uFEFFmy #wörd\r\n")).isZero();

    assertThat(Files.readString(directory.resolve("new/password"))).isEqualTo("my #wörd\n");
    for (String role : new String[] {"node", "proxy", "sentinel"}) {
      assertThat(Files.readAllLines(directory.resolve("new/db1/" + role + ".conf")))
          .contains("requirepass \"my #w\\xc3\\xb6rd\"");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "one\ntwo\n"})
  void aFileWithoutExactlyOnePasswordIsRejected(String text) throws IOException {
    assertThat(initWithPassword(text)).isOne();
    assertThat(directory.resolve("new")).doesNotExist();
  }
}
