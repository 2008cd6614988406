package io.vedette.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.process.ClusterProcesses.Started;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PsEntryTest {
  /** The lines follow the format strings in the source of Apple's ps. */
  @Test
  void parsesTheColumnsOfMacOs() {
    String output =
        """
          412 Ts   123:04.56 Fri Jan  2 00:00:01 1970     java -cp a b
        ps: a warning
        99998 ?E     0:00.00 Sun Jan 11 00:00:00 1970     (java)
        """;
    assertThat(PsEntry.parse(output))
        .containsExactly(
            new PsEntry(new ProcessId(412, 86_401), "Ts", 7_384_560_000_000L, "java -cp a b"),
            new PsEntry(new ProcessId(99_998, 864_000), "?E", 0, "(java)"));
  }

  @Test
  void findsAConfigurationFileWithSpacesIfTheJdkHasNoArguments() {
    String command = "java -cp x Main proxy --config /c d/config/proxy-1.conf --take-over yes";
    PsEntry entry = new PsEntry(new ProcessId(Integer.MAX_VALUE, 1), "S", 0, command);
    assertThat(ClusterProcesses.read(entry.arguments()))
        .contains(new Started(ProcessRole.PROXY, Path.of("/c d/config/proxy-1.conf")));
  }
}
