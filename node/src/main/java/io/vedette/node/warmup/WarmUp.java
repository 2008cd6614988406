package io.vedette.node.warmup;

import static io.vedette.runtime.MonotonicClock.nowMs;

import io.vedette.control.MembershipAdapter;
import io.vedette.node.process.RunningCopies;
import io.vedette.node.process.RunningCopies.RunningCopy;
import io.vedette.node.process.ShardCopyLauncher;
import io.vedette.node.process.StartedProcess;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.node.warmup.WarmUpPolicy.Decision;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.runtime.process.CpuQuota;
import io.vedette.runtime.process.CpuTimes;
import io.vedette.runtime.process.MemberContext;
import io.vedette.runtime.process.QuietPeriod;
import io.vedette.runtime.process.WarmUpThreads;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the synthetic load in the background, for as long as the {@link WarmUpPolicy} allows. */
public final class WarmUp {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /**
   * The rounds of each pass. Each pass has a new target, so that the compiler's profile includes
   * the first commands and the shutdown of one. These would otherwise invalidate the compiled code.
   * The last pass must be long enough for the command path to reach the C2 compiler.
   */
  private static final List<Integer> PASS_ROUNDS = List.of(500, 2_000, 25_000);

  private static final int MAX_ATTEMPTS = 3;
  private static final int ROUNDS_PER_BURST = 8;
  private static final long POLL_MS = 100;
  private static final long MEMBER_START_INTERVAL_MS = 6_000;

  private final StartedProcess process;
  private final WarmUpPolicy policy;
  private final Queue<Runnable> memberStarts = new ArrayDeque<>();
  private long nextMemberStartMs;

  private WarmUp(StartedProcess process) {
    this.process = process;
    policy =
        new WarmUpPolicy(
            QuietPeriod.ofMachine(
                process.membership().isPresent() ? QuietPeriod.CLUSTER_MS : QuietPeriod.SERVER_MS,
                nowMs()),
            process.host().isPresent()
                ? WarmUpPolicy.MIN_FREE_BYTES
                : WarmUpPolicy.MIN_PROXY_FREE_BYTES,
            CpuQuota.ofProcess(),
            nowMs());
    process.membership().ifPresent(it -> memberStarts.addAll(it.startActions()));
  }

  /** Returns at once. Does nothing if {@code VEDETTE_WARM_UP} is {@code never}. */
  public static void start(StartedProcess process) {
    WarmUpThreads.startIfEnabled(() -> new WarmUp(process).run());
  }

  private void run() {
    try {
      if (process.host().isPresent() && process.membership().isPresent()) {
        loadFailoverCode(process.host().get());
      }
      if (awaitPermission()) {
        LOG.info(
            "Warming up with a synthetic load while idle (VEDETTE_WARM_UP=never turns this off)");
        nextMemberStartMs = nowMs() + MEMBER_START_INTERVAL_MS;
        LOG.info(runPasses() ? "Warm-up complete" : "Warm-up stopped");
      }
    } catch (Exception | Error e) {
      LOG.info("The warm-up ended early, so the first commands may be slower: {}", e.toString());
    } finally {
      // The action would keep the last scratch copies in memory.
      process.host().ifPresent(host -> host.gracefulShutdown().setCleanup(() -> {}));
    }
  }

  /**
   * Fails a scratch shard over. A replica has never run a master's code, and would load it while
   * writes wait.
   */
  private void loadFailoverCode(ShardCopyLauncher.Host host) throws Exception {
    if (!await(policy::decideFailover)) {
      return;
    }
    ScratchShardAdapter shard = createShard(host);
    String password = UUID.randomUUID().toString();
    try (SyntheticLoad load =
        new SyntheticLoad(open(() -> shard.startAndFailOver(password)), password, true)) {
      load.run(ROUNDS_PER_BURST);
    } catch (IOException | TimeoutException e) {
      LOG.info(
          "The warm-up could not load the failover code, so the first failover may be slower: {}",
          e.toString());
    } finally {
      stop(shard);
    }
  }

  private static ScratchShardAdapter createShard(ShardCopyLauncher.Host host) {
    ScratchShardAdapter shard = new ScratchShardAdapter(host.config(), host.loops().transport());
    host.gracefulShutdown().setCleanup(shard::onProcessExit);
    return shard;
  }

  /** Returns false if the policy has stopped the load. */
  private boolean runPasses() throws Exception {
    for (int rounds : PASS_ROUNDS) {
      for (Supplier<ScratchTarget> targets : targetFactories()) {
        if (!runPass(targets, rounds)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Repeats a pass that fails, because a target can time out on a busy machine. */
  private boolean runPass(Supplier<ScratchTarget> targets, int rounds) throws Exception {
    for (int attempt = 1; awaitPermission(); attempt++) {
      try {
        return exercise(targets.get(), rounds);
      } catch (IOException | TimeoutException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
    return false;
  }

  private static int open(Callable<Integer> target) throws Exception {
    return MemberContext.WARM_UP.call(target);
  }

  private static void stop(ScratchTarget target) throws Exception {
    MemberContext.WARM_UP.call(() -> {
      target.stop();
      return null;
    });
  }

  private List<Supplier<ScratchTarget>> targetFactories() {
    List<Supplier<ScratchTarget>> targets = new ArrayList<>();
    process.host().ifPresent(host -> targets.add(() -> createShard(host)));
    process.proxy().ifPresent(_ -> targets.add(ScratchProxy::new));
    return targets;
  }

  /** Returns false if the policy has stopped the load. */
  private boolean exercise(ScratchTarget target, int rounds) throws Exception {
    String password = UUID.randomUUID().toString();
    try (SyntheticLoad load =
        new SyntheticLoad(open(() -> target.start(password)), password, target.isBehindProxy())) {
      while (load.rounds() < rounds) {
        if (!awaitPermission()) {
          return false;
        }
        target.maintain();
        startNextMember();
        for (long untilMs = nowMs() + POLL_MS; nowMs() < untilMs; ) {
          long startNs = System.nanoTime();
          load.run(ROUNDS_PER_BURST);
          // Leaves CPU time to the compilers.
          LockSupport.parkNanos(System.nanoTime() - startNs);
        }
      }
      return true;
    } finally {
      stop(target);
    }
  }

  /**
   * The membership waits for an idle CPU, so the load would delay it until clients are there. Its
   * start cannot be interrupted, and the starts of all processes together would slow a failover.
   */
  private void startNextMember() {
    if (!memberStarts.isEmpty() && nowMs() >= nextMemberStartMs) {
      nextMemberStartMs = nowMs() + MEMBER_START_INTERVAL_MS;
      memberStarts.remove().run();
    }
  }

  private boolean awaitPermission() throws Exception {
    return await(policy::decide);
  }

  private boolean await(BiFunction<WarmUpPolicy.Sample, Long, Decision> rule) throws Exception {
    Decision decision;
    while ((decision = rule.apply(sample(), nowMs())) == Decision.WAIT) {
      Thread.sleep(QuietPeriod.nextSampleDelayMs(nowMs()));
    }
    return decision == Decision.RUN;
  }

  private WarmUpPolicy.Sample sample() throws Exception {
    long operations = 0;
    long commandsPerSecond = 0;
    boolean isSettled = true;
    if (process.host().isPresent()) {
      RunningCopies copies = process.host().get().copies();
      for (long count : copies.query(RunningCopy::operations)) {
        operations += count;
      }
      for (long rate : copies.query(copy -> copy.context().stats().commandsPerSecond())) {
        commandsPerSecond = Math.max(commandsPerSecond, rate);
      }
      List<Boolean> settled = copies.query(RunningCopy::isSettled);
      isSettled = !settled.isEmpty() && !settled.contains(false);
    }
    if (process.proxy().isPresent()) {
      ProxyPort proxy = process.proxy().get();
      operations += proxy.commandCount();
      isSettled &= proxy.readinessProblems().isEmpty() && proxy.unreachableShards().isEmpty();
    }
    MemoryLedger ledger = MemoryLedger.ofProcess();
    long freeBytes = ledger.budgets().heap().liveBytes() - ledger.storedBytes();
    CpuTimes cpu = CpuTimes.ofProcess();
    return new WarmUpPolicy.Sample(
        operations,
        commandsPerSecond,
        isSettled,
        process.membership().map(MembershipAdapter::topologyVersion).orElse(TopologyVersion.NONE),
        process.isShuttingDown(),
        freeBytes,
        CpuTimes.machineIdleMs(),
        Math.round(1_000 * (cpu.userSeconds() + cpu.systemSeconds())));
  }
}
