package io.vedette.node.subsystem.drill;

import io.vedette.node.subsystem.drill.socket.NetworkPartition;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Injects a drill's fault into this process: exit, pause, suspend, network partition or slow disk.
 */
final class ProcessFaults implements DrillCommand.Faults {
  private static final Logger LOG = LoggerFactory.getLogger("Drill");

  /** The delay before a fault, so that the reply can be sent. */
  private static final long ANSWER_MS = 50;

  /** The startup time allowed for the helper process that stops this one. */
  private static final long STARTING_MS = 1_000;

  /** The exit status that a shell reports after SIGKILL. */
  private static final int KILLED = 137;

  @Override
  public void end() {
    soon("will exit", () -> Runtime.getRuntime().halt(KILLED));
  }

  @Override
  public void pause(long ms) {
    soon("will pause for " + ms + " ms", () -> run(stopAndResumeCommand(ms)));
  }

  @Override
  public void suspend(long ms, boolean includesWallClock) {
    soon(
        "will be suspended for "
            + ms
            + " ms, "
            + (includesWallClock
                ? "with its monotonic and wall clocks stopped"
                : "with its monotonic clock stopped"),
        () -> suspendNow(ms, includesWallClock));
  }

  private static void suspendNow(long ms, boolean includesWallClock) {
    SuspendedClocks clocks = SuspendedClocks.OF_PROCESS;
    clocks.beginSuspend(includesWallClock);
    run(stopAndResumeCommand(ms));
    long awakeNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms + STARTING_MS);
    while (System.nanoTime() - awakeNs < 0) {
      clocks.monotonicMs();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    clocks.wake();
  }

  /** Returns a shell command to stop and resume this process, which cannot resume itself. */
  private static String stopAndResumeCommand(long ms) {
    long pid = ProcessHandle.current().pid();
    return String.format(
        Locale.ROOT, "kill -STOP %d; sleep %d.%03d; kill -CONT %d", pid, ms / 1000, ms % 1000, pid);
  }

  private static void run(String script) {
    try {
      new ProcessBuilder("sh", "-c", script)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      LOG.error("Could not pause the process: {}", e.getMessage());
    }
  }

  @Override
  public void cutOff(long ms) {
    soon("will be cut off from the network for " + ms + " ms", () -> NetworkPartition.begin(ms));
  }

  @Override
  public void slowDisk(long ms, long delayMs) {
    soon(
        "will add " + delayMs + " ms of disk latency for " + ms + " ms",
        () -> SlowDisk.begin(ms, delayMs));
  }

  private static void soon(String what, Runnable fault) {
    LOG.warn("Drill requested: this process {}", what);
    Thread.ofPlatform()
        .daemon()
        .name("drill")
        .start(() -> {
          try {
            TimeUnit.MILLISECONDS.sleep(ANSWER_MS);
            fault.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }
}
