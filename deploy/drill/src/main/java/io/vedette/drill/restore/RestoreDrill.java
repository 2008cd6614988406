package io.vedette.drill.restore;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import io.vedette.drill.check.Check;
import io.vedette.drill.check.Findings;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.fault.ChaosTarget;
import io.vedette.drill.report.RestoreDrillReport;
import io.vedette.drill.report.RestoreDrillReport.Backup;
import io.vedette.drill.report.RestoreDrillReport.Recovery;
import io.vedette.drill.workload.Accounts;
import io.vedette.drill.workload.ChaosKeys;
import io.vedette.drill.workload.ChaosLoad;
import io.vedette.drill.workload.ChaosWorkload;
import io.vedette.drill.workload.Statistics;
import io.vedette.protocol.topology.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs one restore drill: backups under a transfer workload, a restore into a temporary cluster,
 * and the cleanup. The steps run on a thread of their own, so that {@link #stop} can interrupt them
 * without interrupting the cleanup.
 */
public final class RestoreDrill {
  /**
   * The drill's settings.
   *
   * @param clusterOptions the command-line options that select the cluster
   * @param targetShards the size of the temporary cluster; empty for one more shard than the source
   * @param timeout the time limit for each backup and for the restore
   */
  public record Options(
      List<String> clusterOptions,
      int backups,
      Optional<Integer> targetShards,
      int ratePerSecond,
      Duration timeout) {}

  private static final int WARM_UP_TRANSFERS = 50;
  private static final int MAX_WARM_UP_MS = 30_000;
  private static final int POLL_MS = 50;

  private final ClusterView source;
  private final Options options;
  private final Consumer<String> output;
  private final long startNs = System.nanoTime();
  private final Findings findings = new Findings(this::elapsedMs, _ -> {});
  private final Statistics statistics = new Statistics(this::elapsedMs);
  private final Accounts accounts;
  private final ChaosLoad load;
  private final CompletableFuture<Void> stopRequested = new CompletableFuture<>();
  private final List<Backup> backups = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private Optional<Recovery> recovery = Optional.empty();

  /**
   * Prepares a drill on a ready cluster.
   *
   * @param output receives progress lines, from several threads
   */
  public RestoreDrill(ClusterView source, Options options, Consumer<String> output) {
    this.source = source;
    this.options = options;
    this.output = output;
    Address proxy = source.requireProxy("the restore drill needs a proxy");
    String prefix = "drill:restore:" + Long.toString(System.currentTimeMillis(), 36) + ":";
    ChaosKeys keys = new ChaosKeys(prefix, slotGroups(source));
    this.accounts = Accounts.of(keys);
    this.load =
        new ChaosLoad(
            proxy, source.inventory().access(), "", keys, findings, statistics, this::elapsedMs);
  }

  /** A transfer connects two groups of slots, so the slots of a single shard form two groups. */
  private static List<String> slotGroups(ClusterView view) {
    List<String> groups =
        view.shards().stream().map(ShardView::slots).filter(slots -> !slots.isEmpty()).toList();
    return groups.size() > 1
        ? groups
        : List.of(SlotSet.even(0, 2).toString(), SlotSet.even(1, 2).toString());
  }

  /** Ends the drill early. {@link #run} still cleans up. */
  public void stop() {
    progress("stopping: removing the drill's keys and the temporary cluster");
    stopRequested.complete(null);
  }

  /** Runs the drill and removes its keys, files and processes. */
  public RestoreDrillReport run() {
    try (RestoreWorkspace workspace = new RestoreWorkspace(options.timeout())) {
      CompletableFuture<Void> finished = new CompletableFuture<>();
      Thread steps = Thread.ofPlatform().start(() -> runSteps(workspace, finished));
      stopRequested.thenRun(steps::interrupt);
      finished.join();
      load.stop();
      load.deleteKeys();
    } catch (IOException e) {
      throw new ClusterException("cannot use a temporary directory: " + e, e);
    }
    for (Findings.Result result : findings.results()) {
      // The workload uses the database's confirmation policy, under which a failover may lose
      // writes.
      if (result.status() == Findings.Status.FAILED && result.check() != Check.DURABILITY) {
        violations.add("workload: " + result.details().getFirst());
      }
    }
    return new RestoreDrillReport(
        source.shards().size(), targetShards(), backups, recovery, violations);
  }

  private void runSteps(RestoreWorkspace workspace, CompletableFuture<Void> finished) {
    try {
      load.startTransfers(startNs, options.ratePerSecond());
      while (transfers() < WARM_UP_TRANSFERS && elapsedMs() < MAX_WARM_UP_MS) {
        PollSleep.ms(POLL_MS);
      }
      BackupContents last = backUp(workspace);
      while (backups.size() < options.backups()) {
        last = backUp(workspace);
      }
      load.stop();
      if (backups.stream().allMatch(backup -> backup.transfers() == 0)) {
        fail("no transfer committed during a backup; errors: " + statistics.errors());
      }
      restore(workspace, last);
    } catch (IOException | RuntimeException e) {
      String reason = e instanceof ClusterException ? e.getMessage() : e.toString();
      violations.add(stopRequested.isDone() ? "the drill was interrupted" : reason);
    } catch (Error e) {
      violations.add(e.toString());
    } finally {
      finished.complete(null);
    }
  }

  private BackupContents backUp(RestoreWorkspace workspace) throws IOException {
    long startedAtMs = elapsedMs();
    long transfersBefore = transfers();
    load.takeLongestStallMs();
    Path directory = workspace.backUp(options.clusterOptions());
    long durationMs = elapsedMs() - startedAtMs;
    double stallMs = load.takeLongestStallMs();
    long transfers = transfers() - transfersBefore;
    BackupContents contents = BackupContents.read(directory, accounts);
    backups.add(new Backup(durationMs, stallMs, transfers, contents.keys(), contents.bytes()));
    String name = "backup " + backups.size();
    progress(
        String.format(
            Locale.ROOT,
            "%s: %d keys, longest write stall %.1f ms",
            name,
            contents.keys(),
            stallMs));
    contents.checkTotal().ifPresent(problem -> fail(name + ": " + problem));
    return contents;
  }

  private void restore(RestoreWorkspace workspace, BackupContents backup) throws IOException {
    Address master = source.shards().getFirst().master().address();
    String databases = ChaosTarget.setting(master, source.inventory().access(), "databases");
    progress("starting a temporary cluster with " + targetShards() + " shards");
    long startedAtMs = elapsedMs();
    workspace.startCluster(targetShards(), databases);
    long startedMs = elapsedMs();
    progress("restoring backup " + backups.size());
    workspace.restore();
    long restoreMs = elapsedMs() - startedMs;
    long keys = workspace.countKeys();
    recovery = Optional.of(new Recovery(startedMs - startedAtMs, restoreMs, keys));
    backup.checkKeyCount(keys).ifPresent(problem -> fail("restored cluster: " + problem));
    backup
        .checkBalances(workspace.readBalances(accounts))
        .ifPresent(problem -> fail("restored cluster: " + problem));
  }

  private int targetShards() {
    return options.targetShards().orElse(source.shards().size() + 1);
  }

  private long transfers() {
    return statistics.count(ChaosWorkload.MULTI_TRANSFER, Outcome.CONFIRMED)
        + statistics.count(ChaosWorkload.SCRIPT_TRANSFER, Outcome.CONFIRMED);
  }

  private void fail(String violation) {
    violations.add(violation);
    progress("VIOLATION: " + violation);
  }

  private long elapsedMs() {
    return (System.nanoTime() - startNs) / 1_000_000;
  }

  private void progress(String line) {
    output.accept(String.format(Locale.ROOT, "%7.1f s  %s", elapsedMs() / 1e3, line));
  }
}
