package io.vedette.drill;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RestoreDrillCommandTest {

  @Test
  void passesOnlyTheClusterOptionsToTheBackup() {
    RestoreDrillCommand command = new RestoreDrillCommand();
    new CommandLine(command)
        .parseArgs("--sentinel", "a:1,b:2", "--backups", "3", "--tls", "--pass", "x y");
    assertThat(command.clusterOptions())
        .containsExactlyInAnyOrder("--sentinel=a:1,b:2", "--tls", "--password=x y");
  }
}
