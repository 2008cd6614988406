package io.vedette.tests.process.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the README's commands in {@code macos-stand-in.sh}, which is not a Mac. */
class MacStandInIT {
  private static final String COMMANDS =
      """
      set -eux
      cd "$1"
      dir="$PWD/my cluster"
      export VEDETTE_BUILD=never
      unset VEDETTE_PORTS

      "$0" up --dir "$dir"
      echo "session leaders: $(ps -A -o stat= -o command= | grep -c '^[^ ]*s.* [-]-config ')"
      "$0" cli --dir "$dir" set foo $'\\xff'
      "$0" drill kill-master --dir "$dir" --seconds 6
      "$0" status --dir "$dir"
      echo "crash records: $(ls tmp | grep -c '^vedette-.*-.*')"
      "$0" down --dir "$dir"
      echo "processes left: $(ps -A -o stat= -o command= | grep -c '[-]-config .*cluster')."

      "$0" server --port 6380 --save '' --daemonize yes --pidfile pid
      "$0" cli -p 6380 eval 'return "byte " .. string.byte(ARGV[1])' 0 $'\\xff'
      "$0" cli -p 6380 info
      """;

  @Test
  void theFirstCommandsWorkWithoutLinuxOnlyFilesAndPrograms() throws IOException {
    RealTools.requireNamespaces();
    RealTools.require("ps", "procps");
    Path directory = TestDirectory.of("mac-stand-in");
    ExternalProgram.Output output =
        ExternalProgram.run(
            List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "bash",
                Checkout.resolve("deploy/tests/src/test/resources/macos-stand-in.sh").toString(),
                directory.toString(),
                "bash",
                "-c",
                COMMANDS,
                Checkout.resolve("deploy/vedette").toString(),
                directory.toString()),
            Duration.ofMinutes(4));
    System.out.println(output.text());
    assertThat(output.status()).as(output.text()).isZero();
    assertThat(output.text())
        .contains("linearizable", "crash records: 3", "processes left: 0.", "byte 255")
        .contains("session leaders: 7", "multiplexing_api:nio")
        .containsPattern("used_memory_rss:[1-9]")
        .containsPattern("total_system_memory:[1-9]")
        .containsPattern("used_cpu_user:[0.]*[1-9]");
  }
}
