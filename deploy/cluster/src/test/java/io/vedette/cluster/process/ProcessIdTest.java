package io.vedette.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vedette.client.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ProcessIdTest {
  private static final Duration SOON = Duration.ofSeconds(60);

  @Test
  void aProcessIsHaltedWhileStoppedAndWhenItHasEnded() throws Exception {
    Process process = new ProcessBuilder("sleep", "60").start();
    try {
      ProcessId id = ProcessId.of(process.pid());
      assertThat(id.isHalted()).isFalse();
      id.signal("STOP");
      assertThat(Await.until(SOON, id::isHalted)).isTrue();
      assertThat(id.isAlive()).isTrue();
      id.signal("CONT");
      assertThat(Await.until(SOON, () -> !id.isHalted())).isTrue();
      id.signal("KILL");
      assertThat(Await.until(SOON, id::isHalted)).isTrue();
      process.waitFor();
      assertThat(id.isHalted()).isTrue();
      assertThat(id.isAlive()).isFalse();
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  @EnabledOnOs(
      value = OS.LINUX,
      disabledReason = "only Linux reports the main thread of a process as exited")
  void aProcessIsAliveUntilItsLastThreadHasExited() throws Exception {
    Path python = Path.of("/usr/bin/python3");
    assumeTrue(Files.isExecutable(python), "python3 is not installed");
    String script =
        "import ctypes, os, threading; threading.Thread(target=os.read, args=(0, 1)).start();"
            + " ctypes.CDLL(None).pthread_exit(None)";
    Process process = new ProcessBuilder(python.toString(), "-c", script).start();
    try {
      ProcessId id = ProcessId.of(process.pid());
      assertThat(Await.until(SOON, () -> id.isExiting() || !id.isAlive())).isTrue();
      assertThat(id.isAlive()).isTrue();
      id.signal("KILL");
      id.awaitExit();
      assertThat(id.isHalted()).isTrue();
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void cpuTimeGrowsWhileAProcessComputesAndOnlyThen() throws Exception {
    Process process = new ProcessBuilder("sh", "-c", "while :; do :; done").start();
    try {
      ProcessId id = ProcessId.of(process.pid());
      assertThat(Await.until(SOON, () -> id.cpuNanos() > 10_000_000)).isTrue();
      id.signal("STOP");
      assertThat(Await.until(SOON, id::isHalted)).isTrue();
      assertThat(id.cpuNanos()).isEqualTo(id.cpuNanos());
      id.signal("KILL");
      process.waitFor();
      assertThatThrownBy(id::cpuNanos).hasMessageContaining("has exited");
    } finally {
      process.destroyForcibly();
    }
  }
}
