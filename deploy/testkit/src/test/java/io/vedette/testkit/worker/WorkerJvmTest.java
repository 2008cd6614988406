package io.vedette.testkit.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class WorkerJvmTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Replies with its own PID, or with that of a process that it starts. */
  static final class Worker {
    static void main() throws IOException {
      WorkerProtocol.serve(String.class, Worker::answer);
    }

    private static Long answer(String request) {
      System.out.print("unfinished line of " + request);
      switch (request) {
        case "hang" -> new Semaphore(0).acquireUninterruptibly();
        case "spin" -> {
          while (true) {
            Thread.onSpinWait();
          }
        }
        case "crash" -> Runtime.getRuntime().halt(9);
        case "throw" -> {
          Thread.ofPlatform().start(new Semaphore(0)::acquireUninterruptibly);
          throw new IllegalStateException("broken handler");
        }
        case "start" -> {
          try {
            return new ProcessBuilder("sleep", "600").start().pid();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        }
        default -> {}
      }
      return ProcessHandle.current().pid();
    }
  }

  @AutoClose private final WorkerJvm jvm = new WorkerJvm(Worker.class, List.of(), Map.of());
  private final StringWriter output = new StringWriter();

  private WorkerJvm.Outcome<Long> call(String request, Duration timeout) throws IOException {
    return jvm.call(request, Long.class, timeout, output);
  }

  private long reply(String request) throws IOException {
    return ((WorkerJvm.Replied<Long>) call(request, TIMEOUT)).reply();
  }

  /** An orphan can stay a zombie, which has no command line. */
  private static void awaitExit(ProcessHandle process) {
    await().atMost(TIMEOUT).until(() -> WorkerJvm.readProcFile(process, "cmdline").isEmpty());
  }

  @Test
  void aWorkerIsReusedUntilItFails() throws IOException {
    long first = reply("pid");
    assertThat(reply("pid")).isEqualTo(first);
    assertThat(call("throw", TIMEOUT)).isEqualTo(new WorkerJvm.Exited<>(1));
    assertThat(output.toString()).contains("unfinished line of pid\n", "broken handler");
    assertThat(reply("pid")).isNotEqualTo(first);
  }

  @Test
  void aHungWorkerIsKilledWithItsProcesses() throws IOException {
    ProcessHandle server = ProcessHandle.of(reply("start")).orElseThrow();
    assertThat(call("hang", Duration.ofMillis(100))).isEqualTo(new WorkerJvm.TimedOut<>());
    assertThat(output.toString()).contains("Full thread dump");
    awaitExit(server);
  }

  @Test
  void aBusyWorkerIsKilledAtItsLimitOfCpuTime() throws IOException {
    Duration limit = Duration.ofMillis(300);

    assertThat(jvm.call("spin", Long.class, Duration.ofDays(1), limit, output))
        .isEqualTo(new WorkerJvm.TimedOut<>());
    assertThat(jvm.cpuTime()).isGreaterThanOrEqualTo(limit);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "orphans are found in Linux's /proc")
  void theProcessesOfACrashedWorkerAreKilled() throws IOException {
    ProcessHandle server = ProcessHandle.of(reply("start")).orElseThrow();
    assertThat(jvm.startedProcesses()).containsExactly(server);
    assertThat(call("crash", TIMEOUT)).isEqualTo(new WorkerJvm.Exited<>(9));
    awaitExit(server);
  }
}
