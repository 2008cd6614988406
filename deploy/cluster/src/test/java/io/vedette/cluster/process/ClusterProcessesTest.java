package io.vedette.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.process.ClusterProcesses.Started;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ClusterProcessesTest {
  private static final Path NODE = Path.of("/c d/config/node-1.conf");

  @Test
  void aProcessIsKnownByItsCommandLine() {
    assertThat(read("java", "-cp", "x", "io.vedette.node.NodeMain", "node", "--config", NODE))
        .isEqualTo(new Started(ProcessRole.NODE, NODE));
    assertThat(read("bash", "deploy/vedette", "proxy", "--config", "config/proxy-1.conf"))
        .isEqualTo(new Started(ProcessRole.PROXY, Path.of("config/proxy-1.conf")));
    Started sentinel =
        read("java", "io.vedette.sentinel.SentinelMain", "--config", "/c/config/sentinel-2.conf");
    assertThat(sentinel.role()).isEqualTo(ProcessRole.SENTINEL);
    assertThat(sentinel.name()).isEqualTo("sentinel-2");
  }

  @Test
  void unrelatedProgramsAreNotRecognizedAsClusterProcesses() {
    assertThat(read("vi", NODE)).isNull();
    assertThat(read("nginx", "--config", NODE)).isNull();
    assertThat(read("java", "node", "--config")).isNull();
    assertThat(read("--config", NODE)).isNull();
  }

  /** A process that has just been started executes setsid, the launcher and then the JVM. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /proc")
  void aProcessIsFoundWhileItExecutesAnotherProgram(@TempDir Path dir) throws IOException {
    String again = "exec sh -c \"$0\" \"$0\" \"$@\"";
    Process process =
        new ProcessBuilder(
                "sh", "-c", again, again, "node", "--config", dir + "/config/node-1.conf")
            .start();
    try {
      for (int i = 0; i < 50; i++) {
        assertThat(ClusterProcesses.of(dir)).map(found -> found.id().pid()).contains(process.pid());
      }
    } finally {
      process.destroyForcibly();
    }
  }

  private static Started read(Object... commandLine) {
    return ClusterProcesses.read(List.of(commandLine).stream().map(Object::toString).toList())
        .orElse(null);
  }
}
