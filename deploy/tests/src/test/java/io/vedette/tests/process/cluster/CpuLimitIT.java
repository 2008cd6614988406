package io.vedette.tests.process.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Changes the CPU limit of a running cluster, as a resize of a Kubernetes pod does. The cgroup's
 * files are imitated in a mount namespace, so the kernel enforces no limit.
 */
@Tag("release")
class CpuLimitIT {
  private static final String COMMANDS =
      """
      set -eux
      cd "$1"
      export VEDETTE_BUILD=never
      ip link set lo up
      mount -t tmpfs none /sys/fs/cgroup
      limit() { echo "$1 100000" >/sys/fs/cgroup/cpu.max; }
      warnings() { "$0" status --json --dir db | grep -o 'has a CPU limit of 50m' | wc -l; }
      members() { grep -l 'Joined the cluster membership' db/log/* | wc -l; }
      await() {
        local deadline=$((SECONDS + $3))
        until [ "$($1)" = "$2" ]; do [ $SECONDS -lt $deadline ]; sleep 1; done
      }

      limit 5000
      "$0" up --dir db
      await warnings 3 30
      "$0" drill kill-master --dir db --seconds 6
      [ "$(members)" = 0 ]

      limit max
      await warnings 0 30
      await members 7 240

      limit 5000
      await warnings 3 30
      """;

  @Test
  void theStatusAndTheMembershipFollowALimitThatChanges() throws IOException {
    RealTools.requireNamespaces();
    ExternalProgram.Output output =
        ExternalProgram.run(
            List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "unshare",
                "--mount-proc",
                "--net",
                "--pid",
                "--kill-child",
                "bash",
                "-c",
                COMMANDS,
                Checkout.resolve("deploy/vedette").toString(),
                TestDirectory.of("cpu-limit").toString()),
            Duration.ofMinutes(8));
    assertThat(output.status()).as(output.text()).isZero();
  }
}
