package io.vedette.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.check.Outcome;
import io.vedette.drill.check.Violation;
import io.vedette.drill.fault.ChaosFault;
import io.vedette.drill.fault.FaultRunner.Event;
import io.vedette.drill.workload.ChaosWorkload;
import io.vedette.drill.workload.Statistics;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ChaosDrillTest {
  private static List<String> gaps(Outcome ofRenames, String faultError) {
    Statistics statistics = new Statistics(() -> 0);
    for (ChaosWorkload workload : ChaosWorkload.values()) {
      for (int i = 0; i < ChaosDrill.MIN_OPERATIONS; i++) {
        statistics.addOperation(
            workload, workload == ChaosWorkload.RENAME ? ofRenames : Outcome.CONFIRMED);
      }
    }
    List<Event> events = List.of(new Event(ChaosFault.HANDOVER, "shard-0", 0, 1, faultError));
    return ChaosDrill.coverageGaps(statistics, events).stream().map(Violation::detail).toList();
  }

  @Test
  void aVerdictNeedsEveryWorkloadAndAFault() {
    assertThat(gaps(Outcome.CONFIRMED, "")).isEmpty();
    assertThat(gaps(Outcome.REFUSED, ""))
        .containsExactly("RENAME: 0 confirmed, but a verdict needs 20");
    assertThat(gaps(Outcome.CONFIRMED, "refused")).containsExactly("no fault was injected");
  }

  @Test
  void rejectsOptionsBeforeTheSubcommand(@TempDir Path dir) {
    StringWriter errors = new StringWriter();
    int status =
        new CommandLine(new MasterDrillCommand())
            .setErr(new PrintWriter(errors, true))
            .execute("--seconds", "10", "chaos", "--dir", dir.toString());
    assertThat(status).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(errors.toString()).contains("put all options after 'drill chaos'");
  }
}
