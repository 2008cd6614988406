package io.vedette.protocol.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsupportedCommandsTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = " = ",
      value = {
        "migrate = ERR MIGRATE is not supported: use DUMP and RESTORE to copy keys to"
            + " another server",
        "module|load = ERR MODULE is not supported: this server cannot load modules",
        "cluster|nodes = ERR This instance has cluster support disabled",
        "readonly = ERR This instance has cluster support disabled",
      })
  void theErrorGivesTheReason(String name, String error) {
    assertThat(UnsupportedCommands.errorMessage(CommandTable.standard().find(name)))
        .isEqualTo(error);
  }
}
