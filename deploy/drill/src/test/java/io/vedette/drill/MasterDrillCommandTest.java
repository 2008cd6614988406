package io.vedette.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.fault.MasterFault;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

class MasterDrillCommandTest {

  @Test
  void helpDescribesEveryDrill() {
    String help = new CommandLine(new MasterDrillCommand()).getUsageMessage(Ansi.OFF);
    for (MasterFault fault : MasterFault.values()) {
      assertThat(help).containsPattern("(?m)^  " + fault.command() + " +[A-Z]");
    }
    assertThat(help).containsPattern("(?m)^  chaos +[A-Z]");
  }
}
