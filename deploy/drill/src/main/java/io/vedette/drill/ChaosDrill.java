package io.vedette.drill;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import io.vedette.cluster.view.VerifyClient;
import io.vedette.drill.check.Check;
import io.vedette.drill.check.Findings;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.check.UnknownOutcomes;
import io.vedette.drill.check.Violation;
import io.vedette.drill.fault.ChaosFault;
import io.vedette.drill.fault.ChaosTarget;
import io.vedette.drill.fault.FaultRunner;
import io.vedette.drill.fault.FaultRunner.Event;
import io.vedette.drill.fault.FaultSchedule;
import io.vedette.drill.report.ChaosOptions;
import io.vedette.drill.report.ChaosReport;
import io.vedette.drill.workload.ChaosKeys;
import io.vedette.drill.workload.ChaosLoad;
import io.vedette.drill.workload.ChaosWorkload;
import io.vedette.drill.workload.Statistics;
import io.vedette.protocol.health.Verification;
import io.vedette.protocol.status.UpgradeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs one chaos drill: load and faults, then the final checks and the cleanup. */
public final class ChaosDrill {
  /** With fewer confirmed operations of a workload, the absence of violations proves nothing. */
  static final int MIN_OPERATIONS = 20;

  private static final int WARM_UP_OPERATIONS = 10;
  private static final int MAX_WARM_UP_MS = 30_000;
  private static final int POLL_MS = 100;

  /** The faults that exactly-once writes hide from clients. */
  private static final Set<ChaosFault> MASKED =
      Set.of(ChaosFault.KILL_NODE, ChaosFault.PAUSE_NODE, ChaosFault.HANDOVER);

  private static final Duration READY_TIMEOUT = Duration.ofSeconds(10);

  private final ChaosTarget cluster;
  private final ChaosOptions options;
  private final Consumer<String> output;
  private final CountDownLatch stopRequested = new CountDownLatch(1);
  private final Findings findings = new Findings(this::elapsedMs, this::progress);
  private final Statistics statistics = new Statistics(this::elapsedMs);
  private volatile long startNanos = System.nanoTime();

  /**
   * @param output receives progress lines, from several threads
   */
  public ChaosDrill(ChaosTarget cluster, ChaosOptions options, Consumer<String> output) {
    this.cluster = cluster;
    this.options = options;
    this.output = output;
  }

  /** Ends the drill early. {@link #run} still undoes the fault, checks and cleans up. */
  public void stop() {
    progress("stopping: undoing the current fault and deleting the drill's keys");
    stopRequested.countDown();
  }

  /** Runs the drill. Throws a {@link ClusterException} if the cluster is not suitable. */
  public ChaosReport run() {
    // Fails at once, without retries, if there is no such cluster.
    cluster.roster().get();
    ClusterView view = cluster.awaitReady(READY_TIMEOUT);
    ChaosCapabilities plan = ChaosCapabilities.of(view, cluster.local().isPresent(), options);
    ChaosKeys keys =
        new ChaosKeys(
            "drill:chaos:" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX) + ":",
            view.shards().stream().map(ShardView::slots).toList());
    ChaosLoad load =
        new ChaosLoad(
            plan.proxy(),
            view.inventory().access(),
            plan.policy(),
            keys,
            findings,
            statistics,
            this::elapsedMs);
    Duration recoveryTimeout = Duration.ofSeconds(options.recoverySeconds());
    FaultRunner faults = new FaultRunner(cluster, recoveryTimeout, this::elapsedMs, this::progress);
    startNanos = System.nanoTime();
    progress(
        "seed " + options.seed() + ", policy " + plan.policy() + ", keys " + keys.prefix() + "*");
    plan.impossible().forEach((kind, why) -> progress("skipping " + kind.id() + ": " + why));
    boolean isExactlyOnce = isExactlyOnce(view);
    if (!isExactlyOnce) {
      findings.skip(Check.EXACTLY_ONCE, "exactly-once is off");
    } else if (plan.faults().stream().noneMatch(MASKED::contains)) {
      findings.skip(Check.EXACTLY_ONCE, "no selected fault replaces a master");
    }
    long loadMs;
    try {
      load.start(options.seed(), options.ratePerSecond());
      warmUp();
      injectFaults(
          faults,
          new FaultSchedule(options.seed(), plan.faults(), view.shards().size()),
          isExactlyOnce);
      load.stop();
      loadMs = elapsedMs();
      progress("running the final checks");
      checkLockTables();
      load.verify();
      // Before the upgrade is finished, no retry can succeed.
      checkCopies(
          view.upgrade().filter(UpgradeView::isRollbackPossible).isPresent()
              ? Duration.ZERO
              : recoveryTimeout);
    } finally {
      load.stop();
      load.deleteKeys();
    }
    List<Event> events = faults.events();
    coverageGaps(statistics, events).forEach(findings::add);
    return new ChaosReport(
        options,
        plan.policy(),
        loadMs,
        events,
        skipped(plan, events),
        statistics,
        findings.results());
  }

  /** The drill's connections confirm their writes, so {@code auto} counts as on. */
  private static boolean isExactlyOnce(ClusterView view) {
    return view.shards().stream()
        .map(shard -> ChaosCapabilities.setting(view, shard, "exactly-once"))
        .allMatch(Set.of("yes", "auto")::contains);
  }

  /** Cold processes are slow, and a fault proves little before every workload is running. */
  private void warmUp() {
    while (!isStopRequested()
        && elapsedMs() < MAX_WARM_UP_MS
        && Arrays.stream(ChaosWorkload.values())
            .anyMatch(one -> statistics.count(one, Outcome.CONFIRMED) < WARM_UP_OPERATIONS)) {
      sleep(POLL_MS);
    }
  }

  private boolean isStopRequested() {
    return stopRequested.getCount() == 0;
  }

  private void injectFaults(FaultRunner faults, FaultSchedule schedule, boolean isExactlyOnce) {
    long deadlineMs = elapsedMs() + options.seconds() * 1000L;
    while (true) {
      FaultSchedule.Step step = schedule.next();
      sleep(step.quietMs());
      if (isStopRequested() || elapsedMs() >= deadlineMs) {
        return;
      }
      try {
        Map<String, Long> errorsBefore = statistics.errors();
        faults.run(step, this::sleep);
        if (isExactlyOnce
            && step.injections().stream().allMatch(one -> MASKED.contains(one.kind()))) {
          UnknownOutcomes.between(
                  errorsBefore, statistics.errors(), step.injections().getFirst().kind().id())
              .ifPresent(findings::add);
        }
      } catch (ClusterException e) {
        // Another fault on a degraded cluster could lose data by design.
        findings.add(new Violation(Check.RECOVERY, e.getMessage()));
        return;
      }
      progress(
          "ready; operations confirmed: "
              + statistics.total(Outcome.CONFIRMED)
              + ", violations: "
              + findings.violations());
    }
  }

  private void checkCopies(Duration retryTime) {
    try {
      VerifyClient client = new VerifyClient(cluster.roster().get(), retryTime, this::progress);
      for (String shard : client.shards()) {
        Verification result = client.verify(shard);
        if (result.outcome().isFault()) {
          findings.add(new Violation(Check.COPIES_AGREE, shard + ": " + result.summary()));
        } else if (!result.isConclusive()) {
          findings.skip(Check.COPIES_AGREE, shard + ": " + result.summary());
        }
      }
    } catch (ClusterException e) {
      findings.skip(Check.COPIES_AGREE, e.getMessage());
    }
  }

  private void checkLockTables() {
    try {
      LockTableProbe.run(cluster.awaitReady(READY_TIMEOUT), findings);
    } catch (ClusterException e) {
      findings.skip(Check.LOCK_TABLES, "the cluster is not ready");
      findings.add(new Violation(Check.RECOVERY, e.getMessage()));
    }
  }

  /** Returns the reasons why the drill tested too little to pass. */
  static List<Violation> coverageGaps(Statistics statistics, List<Event> events) {
    List<Violation> gaps = new ArrayList<>();
    for (ChaosWorkload workload : ChaosWorkload.values()) {
      long confirmed = statistics.count(workload, Outcome.CONFIRMED);
      if (confirmed < MIN_OPERATIONS) {
        gaps.add(
            new Violation(
                Check.COVERAGE,
                workload.description()
                    + ": "
                    + confirmed
                    + " confirmed, but a verdict needs "
                    + MIN_OPERATIONS));
      }
    }
    if (events.stream().noneMatch(Event::wasInjected)) {
      gaps.add(new Violation(Check.COVERAGE, "no fault was injected"));
    }
    return gaps;
  }

  private static Map<ChaosFault, String> skipped(ChaosCapabilities plan, List<Event> events) {
    Map<ChaosFault, String> skipped = new EnumMap<>(ChaosFault.class);
    skipped.putAll(plan.impossible());
    plan.faults().forEach(kind -> skipped.put(kind, "the drill ended before this fault"));
    events.forEach(event -> skipped.put(event.kind(), event.error()));
    events.stream().filter(Event::wasInjected).forEach(event -> skipped.remove(event.kind()));
    return skipped;
  }

  private void sleep(long durationMs) {
    try {
      stopRequested.await(durationMs, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      // Treated as a request to stop. A restored interrupt flag would abort the cleanup.
      stopRequested.countDown();
    }
  }

  private long elapsedMs() {
    return (System.nanoTime() - startNanos) / 1_000_000;
  }

  private void progress(String line) {
    output.accept(String.format(Locale.ROOT, "%7.1f s  %s", elapsedMs() / 1e3, line));
  }
}
