package io.vedette.tests.process.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.RealTools;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code vedette bench compare}. It checks the report's form, not the speed. */
@Tag("release")
class BenchCompareIT {
  private static ExternalProgram.Output compare(String... options) {
    RealTools.require("redis-server", "redis-server");
    RealTools.require("redis-benchmark", "redis-tools");
    String launcher = Launcher.ofCheckout().script();
    List<String> command =
        new ArrayList<>(List.of("env", "VEDETTE_BUILD=never", launcher, "bench", "compare"));
    command.addAll(List.of(options));
    return ExternalProgram.run(command, Duration.ofMinutes(5));
  }

  @Test
  void reportsARatioForEachWorkload() {
    ExternalProgram.Output bench = compare("--quick", "--rounds=1");

    assertThat(bench.status()).as(bench.text()).isZero();
    assertThat(bench.text().lines().filter(line -> line.contains(" x redis ")))
        .hasSize(16)
        .allMatch(row -> row.matches(".* (us/op|requests/s|MB|ms)( +[0-9.]+){3} +[<>]= .*"));
  }

  @Test
  void namesAProgramThatCannotBeStarted() {
    ExternalProgram.Output bench = compare("--twemproxy=no-such-program");

    assertThat(bench.status()).isNotZero();
    assertThat(bench.text()).contains("cannot start no-such-program");
  }
}
