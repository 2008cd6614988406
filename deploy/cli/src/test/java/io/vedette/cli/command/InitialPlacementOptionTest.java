package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class InitialPlacementOptionTest {
  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({
    "--together=a*b, invalid placement rule",
    "--together=rq:job, overlap",
    "--set=cluster-clients=YES, cluster-clients",
    "--standby-of=archive, follows its primary"
  })
  void upRejectsConflictsBeforeItTouchesTheDirectory(String option, String message) {
    LocalClusterCommands.Up up =
        CommandLine.populateCommand(
            new LocalClusterCommands.Up(),
            "--dir=" + dir,
            "--delete-data",
            "--together=rq:",
            option);

    assertThatThrownBy(up::call).hasMessageContainingAll("--together", message);
    assertThat(dir).isEmptyDirectory();
  }

  @Test
  void initWritesTheRulesForTheSentinels() throws IOException {
    CommandLine.populateCommand(
            new InitCommand(),
            "--dir=" + dir,
            "--hosts=127.0.0.1",
            "--together=rq:",
            "--together=bull:*")
        .call();

    assertThat(Files.readAllLines(dir.resolve("127.0.0.1/sentinel.conf")))
        .contains("together bull:* rq:");
  }
}
