package io.vedette.sentinel;

import static io.vedette.runtime.MonotonicClock.nowMs;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import akka.actor.typed.ActorSystem;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.Usage;
import io.vedette.runtime.process.CpuTimes;
import io.vedette.runtime.process.NegativeDnsCache;
import io.vedette.runtime.process.ProcessSignals;
import io.vedette.runtime.process.QuietPeriod;
import io.vedette.runtime.process.StartupFailure;
import io.vedette.runtime.process.WarmUpThreads;
import io.vedette.sentinel.redis.RedisSentinelMain;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Entry point of a sentinel process: {@code --config FILE [--directive value]...}. */
public final class SentinelMain {
  private SentinelMain() {}

  /** Runs until SIGTERM or SHUTDOWN. On failure, prints an error and exits with status 1. */
  public static void main(String[] args) {
    // Keep formatting and case conversion in libraries independent of the system locale.
    Locale.setDefault(Locale.ROOT);
    NegativeDnsCache.applyCommandLine();
    ProcessSignals.installServerHandlers();
    Optional<String> answer = usage().answer(Arrays.asList(args));
    if (answer.isPresent()) {
      System.out.println(answer.get());
      return;
    }
    ActorSystem<?> system = null;
    try {
      system = start(new ArrayList<>(Arrays.asList(args)));
    } catch (Exception | Error e) {
      StartupFailure.exit("sentinel", e);
    }
    system.getWhenTerminated().toCompletableFuture().join();
    // Also reached after SIGTERM, in which case the signal determines the exit status.
    System.exit(SentinelProcess.exitStatus(system));
  }

  private static Usage usage() {
    return new Usage(
        "sentinel",
        """
        usage: vedette sentinel --config FILE [--DIRECTIVE VALUE]...

        Runs a sentinel, which monitors the shards of a database and fails over their masters.
        FILE must set name, control-port, sentinels and dir. See docs/reference/DIRECTIVES.md for
        all directives. If FILE is a Redis sentinel.conf, the sentinel monitors the Redis masters
        listed in it.\
        """);
  }

  private static ActorSystem<?> start(List<String> arguments) throws ConfigException, IOException {
    if (arguments.size() >= 2 && arguments.getFirst().equals("--config")) {
      arguments.removeFirst();
    }
    Optional<ActorSystem<?>> ofRedis = RedisSentinelMain.start(arguments);
    if (ofRedis.isPresent()) {
      return ofRedis.get();
    }
    ActorSystem<Void> system = SentinelProcess.start(SentinelSettings.parse(arguments));
    WarmUpThreads.startIfEnabled(SentinelMain::warmUpWhenQuiet);
    return system;
  }

  private static void warmUpWhenQuiet() {
    QuietPeriod quiet = QuietPeriod.ofMachine(QuietPeriod.CLUSTER_MS, nowMs());
    while (!quiet.isOver(nowMs())) {
      LockSupport.parkNanos(MILLISECONDS.toNanos(QuietPeriod.nextSampleDelayMs(nowMs())));
      quiet.recordIdleTime(CpuTimes.machineIdleMs(), nowMs());
    }
    new ElectionWarmUp().run();
  }
}
