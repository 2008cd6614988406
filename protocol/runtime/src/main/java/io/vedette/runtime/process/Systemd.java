package io.vedette.runtime.process;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Sends status notifications to systemd if this process runs as a {@code Type=notify} service. */
public final class Systemd {
  /** The environment variable with systemd's notification socket. */
  public static final String SOCKET = "NOTIFY_SOCKET";

  /** The environment variable with systemd's watchdog timeout, in microseconds. */
  private static final String WATCHDOG = "WATCHDOG_USEC";

  /** Heartbeats per watchdog timeout. Several are sent, because one may be late under load. */
  private static final int WORDS = 4;

  private Systemd() {}

  /**
   * Reports readiness and starts the watchdog heartbeats. Call it once. Shutdown is not reported,
   * because systemd would then also stop a process that has replaced this one.
   *
   * @param threads the threads that serve clients; heartbeats continue while each is responsive or
   *     busy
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
      new ProgressWatch(socket, threads, everyMs).runAndReschedule();
    }
  }

  /** Makes this the service's main process. Call it before the previous one exits. */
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
    private CompletableFuture<Void> livenessProbe;

    ProgressWatch(String socket, List<? extends Executor> threads, long everyMs) {
      this.socket = socket;
      this.threads = threads;
      this.later = BackgroundThreads.delayed(everyMs);
      this.livenessProbe = Liveness.of(threads);
    }

    void runAndReschedule() {
      turn.run();
      later.execute(this::runAndReschedule);
    }

    private void turn() {
      boolean isHealthy = livenessProbe.isDone();
      if (isHealthy || Watchdog.ofMember().areStalledThreadsBusy()) {
        UnixDatagrams.send(socket, "WATCHDOG=1\n");
      }
      livenessProbe = isHealthy ? Liveness.of(threads) : livenessProbe;
    }
  }
}
