package io.vedette.drill.site;

import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.view.SiteClient;
import io.vedette.drill.report.SiteDrillReport;
import io.vedette.drill.report.SiteDrillReport.Result;
import io.vedette.drill.site.SiteWrites.Transaction;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.config.ConfigTokenizer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Rehearses a disaster on two temporary clusters under load: it kills the primary, promotes the
 * standby, lets the old primary rejoin, and switches back.
 */
public final class SiteDrill {
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(2);

  /** The writes before and after each change of roles; they take several uploads of the archive. */
  private static final int WRITES_PER_PHASE = 500;

  private final DrillSite first;
  private final DrillSite second;
  private final Consumer<String> progress;
  private final SiteWrites writes = new SiteWrites();
  private final AtomicLong lastId = new AtomicLong();
  private final Map<Result, Long> results = new EnumMap<>(Result.class);
  private final List<String> violations = new ArrayList<>();
  private volatile boolean isStopped;

  /**
   * Prepares the drill.
   *
   * @param directory an empty directory for both clusters and their archive
   */
  public SiteDrill(Path directory, int shards, Consumer<String> progress) {
    String archive = directory.resolve("archive").toString();
    FreePorts ports = FreePorts.search();
    this.first =
        new DrillSite(
            directory.resolve("first"),
            shards,
            ports.block(1),
            List.of(
                new Setting("backup-destination", ConfigTokenizer.quoteIfNeeded(archive)),
                new Setting("backup-archive", "yes")));
    this.second =
        new DrillSite(
            directory.resolve("second"),
            shards,
            ports.block(1),
            List.of(new Setting("standby-of", archive)));
    this.progress = progress;
  }

  /** Ends the drill after its current step. Any thread may call it. */
  public void stop() {
    isStopped = true;
  }

  /** Runs the drill, and stops both clusters. */
  public SiteDrillReport run() {
    try {
      report("starting a primary");
      first.start();
      report("starting its standby");
      second.start();
      List<Transaction> lost = loseFirstSite();
      rejoin(lost);
      switchBack(lost);
    } catch (IOException | ClusterException e) {
      violations.add(e.getMessage());
    } finally {
      first.destroy();
      second.destroy();
    }
    return new SiteDrillReport(results, violations);
  }

  private List<Transaction> loseFirstSite() throws IOException {
    require(
        second.call("SET", "drill:probe", "1").is(ErrorCode.READONLY_SITE),
        "the standby accepts writes");
    long killedNs;
    long loadStartNs = System.nanoTime();
    try (SiteLoad _ = new SiteLoad(List.of(first.proxy()), writes, lastId)) {
      awaitWrites();
      results.put(
          Result.WRITES_PER_SECOND,
          writes.acknowledgedSince(loadStartNs).size()
              * 1000L
              / msBetween(loadStartNs, System.nanoTime()));
      report("killing every process of the primary");
      killedNs = System.nanoTime();
      first.kill();
    }
    report("promoting the standby");
    long startNs = System.nanoTime();
    change(second, SiteRequest.Kind.PROMOTE, SiteRole.PRIMARY);
    await("the first write", () -> isAccepted(second));
    results.put(Result.PROMOTION_MS, msBetween(startNs, System.nanoTime()));
    List<Transaction> lost = verify(second, List.of());
    results.put(Result.LOST_WRITES, (long) lost.size());
    results.put(
        Result.LOST_MS, lost.isEmpty() ? 0 : msBetween(lost.getFirst().acknowledgedNs(), killedNs));
    return lost;
  }

  private void rejoin(List<Transaction> lost) throws IOException {
    try (SiteLoad _ = new SiteLoad(List.of(second.proxy()), writes, lastId)) {
      report("restarting the old primary");
      first.start();
      await(
          "the old primary to step down", () -> first.client().status().role() == SiteRole.FENCED);
      await("the old primary to refuse writes", () -> !isAccepted(first));
      report("turning it into a standby");
      change(first, SiteRequest.Kind.REJOIN, SiteRole.STANDBY);
      awaitWrites();
    }
    String saved = first.readLostWrites();
    long count = lost.stream().filter(one -> saved.contains(one.value())).count();
    results.put(Result.SAVED_WRITES, count);
    require(
        count == lost.size(),
        "rejoin has saved only " + count + " of " + lost.size() + " lost writes");
  }

  private void switchBack(List<Transaction> lostEarlier) throws IOException {
    report("switching back under load");
    long startNs = System.nanoTime();
    try (SiteLoad _ = new SiteLoad(List.of(second.proxy(), first.proxy()), writes, lastId)) {
      awaitWrites();
      change(first, SiteRequest.Kind.SWITCHOVER, SiteRole.PRIMARY);
      awaitWrites();
    }
    List<Transaction> lost = verify(first, lostEarlier);
    results.put(Result.SWITCHOVER_LOST_WRITES, (long) lost.size());
    require(lost.isEmpty(), "the switchover has lost acknowledged writes");
    List<Transaction> acknowledged = writes.acknowledgedSince(startNs);
    results.put(
        Result.SWITCHOVER_GAP_MS,
        IntStream.range(1, acknowledged.size())
            .mapToLong(i ->
                msBetween(
                    acknowledged.get(i - 1).acknowledgedNs(), acknowledged.get(i).acknowledgedNs()))
            .max()
            .orElseThrow());
    long endMs = System.currentTimeMillis();
    await("the new standby to catch up", () -> second.client().status().cutMs() > endMs);
    require(second.readLists().equals(first.readLists()), "the standby differs from the primary");
    results.put(Result.VERIFIED_WRITES, (long) writes.acknowledgedSince(Long.MIN_VALUE).size());
  }

  /** Checks a site's data, and returns the acknowledged writes that it lacks. */
  private List<Transaction> verify(DrillSite site, List<Transaction> lostEarlier)
      throws IOException {
    SiteWrites.Verdict verdict = writes.check(site.readLists(), lostEarlier);
    violations.addAll(verdict.violations());
    return verdict.lost();
  }

  private void change(DrillSite site, SiteRequest.Kind kind, SiteRole goal) {
    SiteClient client = site.client();
    SiteRequest request = new SiteRequest(kind, client.status().term());
    SiteStatus status = client.run(request, goal, STEP_TIMEOUT, this::report);
    if (status.role() != goal) {
      throw new ClusterException(
          "the site has not become "
              + goal.text()
              + ": "
              + status.summary()
              + "; "
              + status.error());
    }
  }

  /** Probes with a write that changes nothing. */
  private static boolean isAccepted(DrillSite site) {
    try {
      return site.call("DEL", "drill:probe") instanceof Reply.Number;
    } catch (IOException _) {
      return false;
    }
  }

  private void awaitWrites() {
    long startNs = System.nanoTime();
    await("writes", () -> writes.acknowledgedSince(startNs).size() >= WRITES_PER_PHASE);
  }

  private void await(String what, BooleanSupplier condition) {
    if (!Await.until(STEP_TIMEOUT, () -> isStopped || condition.getAsBoolean())) {
      throw new ClusterException("timed out waiting for " + what);
    }
    requireRunning();
  }

  private void report(String line) {
    requireRunning();
    progress.accept(line);
  }

  private void requireRunning() {
    if (isStopped) {
      throw new ClusterException("the drill was interrupted");
    }
  }

  private void require(boolean holds, String violation) {
    if (!holds) {
      violations.add(violation);
    }
  }

  private static long msBetween(long startNs, long endNs) {
    return Math.max(0, endNs - startNs) / 1_000_000;
  }
}
