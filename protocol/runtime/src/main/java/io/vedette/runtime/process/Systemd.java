package io.vedette.runtime.process;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Sends status notifications to systemd if this process runs as a {@code Type=notify} service. */
public final class Systemd {
  /** Where systemd listens; only its services have this variable. */
  public static final String SOCKET = "NOTIFY_SOCKET";

  /** After how many microseconds without a word it takes the process for hung. */
  private static final String WATCHDOG = "WATCHDOG_USEC";

  /** Words come so much more often than they must: one may be late on a busy machine. */
  private static final int WORDS = 4;

  private Systemd() {}

  /**
   * Says that the process serves; to be called once. Its end is for systemd to see: word of it from
   * a process whose place another one took would end that one.
   *
   * @param threads that serve clients: as long as all of them get on, or are at long work, a
   *     watchdog hears so
   */
  public static void notifyReady(
      Map<String, String> environment, List<? extends Executor> threads) {
    String socket = environment.get(SOCKET);
    if (socket == null) {
      return;
    }
    UnixDatagrams.send(socket, "STATUS=Ready to accept connections\nREADY=1\n");
    String limitMicros = environment.getOrDefault(WATCHDOG, "");
    if (limitMicros.matches("[1-9]\\d{0,17}")) {
      long everyMs = Math.max(1, Long.parseLong(limitMicros) / 1_000 / WORDS);
      new ProgressWatch(socket, threads, everyMs).goOn();
    }
  }

  /**
   * Says that this process is the service from now on, in the place of the one that systemd
   * started. To be called before that one ends.
   */
  public static void notifyMainPid(Map<String, String> environment) {
    String socket = environment.get(SOCKET);
    if (socket != null) {
      UnixDatagrams.send(socket, "MAINPID=" + ProcessHandle.current().pid() + "\n");
    }
  }

  private static final class ProgressWatch {
    private final String socket;
    private final List<? extends Executor> threads;
    private final Executor later;
    private final Runnable turn = new PeriodicTask("systemd notification", this::turn);
    private CompletableFuture<Void> pulse;

    ProgressWatch(String socket, List<? extends Executor> threads, long everyMs) {
      this.socket = socket;
      this.threads = threads;
      this.later = CompletableFuture.delayedExecutor(everyMs, TimeUnit.MILLISECONDS);
      this.pulse = Liveness.of(threads);
    }

    void goOn() {
      turn.run();
      later.execute(this::goOn);
    }

    private void turn() {
      boolean isWell = pulse.isDone();
      if (isWell || Watchdog.ofProcess().isAtWork()) {
        UnixDatagrams.send(socket, "WATCHDOG=1\n");
      }
      pulse = isWell ? Liveness.of(threads) : pulse;
    }
  }
}
