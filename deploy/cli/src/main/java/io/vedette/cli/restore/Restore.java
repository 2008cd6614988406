package io.vedette.cli.restore;

import io.vedette.backup.BackupException;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.cli.importer.ImportProgress;
import io.vedette.cli.importer.SnapshotImport;
import io.vedette.cli.importer.connection.ImportEndpoint;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cli.importer.destination.ImportConfirmation;
import io.vedette.cli.importer.destination.ParallelKeyWriter;
import io.vedette.cli.importer.destination.TargetLimits;
import io.vedette.cli.restore.ConfigurationRestore.Change;
import io.vedette.cli.restore.RestoreOptions.Flag;
import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.rdb.RdbReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Restores RDB files into a running database. Nothing changes until the files are verified and the
 * target has passed all checks.
 *
 * <p>Keys are written through a proxy and confirmed by a majority of their shard's copies. Every
 * write overwrites a whole key, so it is safe to repeat after a failover or in a later run.
 */
public final class Restore implements AutoCloseable {
  private static final int PROGRESS_INTERVAL_MS = 2_000;
  private static final int REPLICA_TIMEOUT_MS = 10_000;

  /** A proxy counts the keys of the shards at different moments, and slots can move in between. */
  private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(3);

  private final RestoreTarget target;
  private final RestoreOptions options;
  private final Consumer<String> log;
  private final ReconnectingClient client;
  private final ExistingData existing;
  private final ImportConfirmation confirmation;

  /**
   * Connects to the target.
   *
   * @param log receives messages for the operator, from any thread
   */
  public Restore(RestoreTarget target, RestoreOptions options, Consumer<String> log) {
    this.target = target;
    this.options = options;
    this.log = log;
    this.confirmation = new ImportConfirmation(log);
    this.client =
        ReconnectingClient.connect(
            new ImportEndpoint("target", target.address(), target.access(), log));
    this.existing = new ExistingData(client, target.placement(), options.pattern());
  }

  /** Refuses a target that has data, unless it may be replaced. {@link #run} checks this too. */
  public void checkTarget() {
    if (readMarker().isEmpty() && !options.has(Flag.REPLACE)) {
      existing.requireNone();
    }
  }

  private Optional<RestoreMarker> readMarker() {
    RestoreChecks.requireWholeDatabase(client);
    return RestoreMarker.read(client);
  }

  /**
   * Restores the files at these locations. A scheduled destination yields its newest backup that is
   * neither damaged nor partial.
   *
   * @throws ClusterException if it is refused or fails
   */
  public void run(List<String> locations) throws IOException, BackupException {
    Optional<BackupStorage> destination = RestoreInput.scheduledDestination(locations, log);
    if (destination.isEmpty()) {
      run(RestoreInput.find(locations, log));
      return;
    }
    Optional<String> unfinished = readMarker().map(RestoreMarker::input);
    ScheduledBackups.restoreNewest(
        destination.get(), unfinished, options.has(Flag.ALLOW_PARTIAL), this::attempt, log);
  }

  /**
   * Runs the restore.
   *
   * @throws ClusterException if it is refused or fails
   */
  public void run(RestoreInput input) {
    try {
      attempt(input);
    } catch (UnusableFileException e) {
      throw new ClusterException(e.getMessage(), e);
    }
  }

  private void attempt(RestoreInput input) {
    try {
      restore(input);
    } catch (OutOfMemoryError | CompletionException e) {
      if (e instanceof CompletionException failure && !(e.getCause() instanceof OutOfMemoryError)) {
        throw failure;
      }
      throw new ClusterException("out of memory; set a larger -Xmx in VEDETTE_JVM_OPTS", e);
    }
  }

  private void restore(RestoreInput input) {
    long startNs = System.nanoTime();
    checkTarget();
    Optional<RestoreMarker> unfinished = readMarker();
    target.placementNotice(input.placement()).ifPresent(log);
    RestorePlan plan = verify(input);
    String fingerprint = input.isRebuilt() ? plan.fingerprint(input.name()) : plan.fingerprint();
    RestoreMarker marker = new RestoreMarker(fingerprint, input.name());
    // Only replacing all data supersedes another unfinished restore.
    if (unfinished.isPresent() && (!options.has(Flag.REPLACE) || options.pattern().isPresent())) {
      requireSame(unfinished.get(), marker);
    }
    ConfigurationRestore configuration = new ConfigurationRestore(input, options);
    TargetLimits limits = TargetLimits.of(client);
    RestoreChecks.requireDatabases(client, plan);
    RestoreChecks.requireValueSizes(limits, plan);
    RestoreChecks.requireLibraries(client, plan.libraries());
    if (!options.has(Flag.SKIP_MEMORY_CHECK)) {
      List<MemoryBudget> budgets = MemoryBudget.of(target, configuration.maxMemoryBytes(), log);
      RestoreChecks.requireMemory(budgets, plan, options, existing);
    }

    try (ParallelKeyWriter writer = newWriter(limits)) {
      if (options.has(Flag.REPLACE)) {
        existing.delete(writer, marker, log);
      }
      marker.write(writer);
      long evictedKeys = evictedKeys();
      writeKeys(plan, limits);
      checkResult(plan, evictedKeys() - evictedKeys);
      finish(writer, configuration);
    } catch (UnusableFileException e) {
      // The target has changed, so the operator decides whether another backup replaces this one.
      throw new ClusterException(e.getMessage(), e);
    }
    reportOmissions(plan);
    report(
        "restored %,d keys and %,d function libraries in %.1f s",
        Math.max(0, plan.keys() - plan.sum(survey -> survey.expiredKeys)),
        plan.libraries().size(),
        (System.nanoTime() - startNs) / 1e9);
  }

  private RestorePlan verify(RestoreInput input) {
    LongAdder read = new LongAdder();
    RestorePlan plan;
    try (var _ =
        showProgress(() -> String.format(Locale.ROOT, "verifying: %,d keys", read.sum()))) {
      plan = new RestorePlan(input.files(), target.placement(), options, read, log);
    }
    if (plan.keys() == 0 && options.pattern().isPresent()) {
      throw new ClusterException(
          "no key in " + input.name() + " matches " + Latin1.quoted(options.pattern().get()));
    }
    report(
        "verified %,d files; restoring %,d keys to %s",
        input.files().size(), plan.keys(), target.address());
    return plan;
  }

  private void requireSame(RestoreMarker unfinished, RestoreMarker marker) {
    if (!unfinished.fingerprint().equals(marker.fingerprint())) {
      throw new ClusterException(
          client.endpoint()
              + " holds an unfinished restore of other data, from "
              + unfinished.input()
              + "; run that restore again, use --replace without --match, or delete the key "
              + RestoreMarker.KEY);
    }
    log.accept("repeating an interrupted restore");
  }

  private ParallelKeyWriter newWriter(TargetLimits limits) {
    return new ParallelKeyWriter(client.endpoint(), limits, confirmation);
  }

  private void writeKeys(RestorePlan plan, TargetLimits limits) {
    ImportProgress progress = new ImportProgress(plan.keys());
    try (var _ = showProgress(() -> "restoring: " + progress.text())) {
      plan.forEachFile(survey -> {
        try (ParallelKeyWriter writer = newWriter(limits)) {
          RdbReader reader =
              new RdbReader(
                  new SnapshotImport(
                      writer, plan.filter(survey), options.modules(), progress, log));
          if (!survey.file.read(reader, false).equals(survey.fingerprint)) {
            throw new ClusterException(survey.file.name() + " changed during the restore");
          }
          writer.drain();
        }
      });
    }
  }

  private long evictedKeys() {
    return Long.parseLong(client.info("stats").getOrDefault("evicted_keys", "0"));
  }

  /** Detects keys that the target accepted and then lost. */
  private void checkResult(RestorePlan plan, long evictedKeys) {
    if (evictedKeys > 0) {
      String eviction =
          String.format(Locale.ROOT, "the target evicted %,d keys during the restore", evictedKeys);
      if (!options.has(Flag.SKIP_MEMORY_CHECK)) {
        throw new ClusterException(eviction + "; raise maxmemory and run the restore again");
      }
      log.accept("warning: " + eviction);
      return;
    }
    long permanentKeys = plan.keys() - plan.sum(survey -> survey.expiringKeys);
    // The marker is one of the target's keys.
    if (!Await.until(COUNT_TIMEOUT, () -> client.keyCount() > permanentKeys)) {
      throw ClusterException.format(
          "the target has fewer than the %,d restored keys that do not expire; stop clients"
              + " that delete keys, and run the restore again",
          permanentKeys);
    }
  }

  /** Deletes the marker as late as the restored users and settings allow. */
  private void finish(ParallelKeyWriter writer, ConfigurationRestore configuration) {
    List<Change> changes = configuration.changes(client.call("ACL", "WHOAMI").text());
    List<String> rejections = new ArrayList<>();
    apply(changes.stream().filter(change -> !change.canBlockRestore()), rejections);
    RestoreMarker.delete(writer);
    awaitReplicas();
    apply(changes.stream().filter(Change::canBlockRestore), rejections);
    if (!rejections.isEmpty()) {
      throw new ClusterException(
          "all keys are restored, but the target rejected " + String.join("; ", rejections));
    }
    configuration.summary().forEach(log);
  }

  private void apply(Stream<Change> changes, List<String> rejections) {
    for (Change change : changes.toList()) {
      if (client.ask(0, List.of(change.command())).getFirst()
          instanceof Reply.Failure(String message)) {
        rejections.add(change.subject() + " (" + message + ")");
      }
    }
  }

  /** A standalone server has no majority policy, so its replicas are awaited at the end. */
  private void awaitReplicas() {
    if ("proxy".equals(client.info("server").get("vedette_role"))) {
      return;
    }
    Map<String, String> replication = client.info("replication");
    int needed = (Integer.parseInt(replication.getOrDefault("connected_slaves", "0")) + 1) / 2;
    if (needed == 0) {
      return;
    }
    // WAIT covers the stream up to this connection's last write, which the SET and DEL supply.
    List<List<String>> commands =
        List.of(
            List.of("SET", RestoreMarker.KEY, ""),
            List.of("DEL", RestoreMarker.KEY),
            List.of("WAIT", Integer.toString(needed), Integer.toString(REPLICA_TIMEOUT_MS)));
    if (!(client.ask(0, commands).getLast() instanceof Reply.Number(long replicas)
        && replicas >= needed)) {
      log.accept("warning: the target's replicas have not confirmed the restored data yet");
    }
  }

  private void reportOmissions(RestorePlan plan) {
    long expiredKeys = plan.sum(survey -> survey.expiredKeys);
    if (expiredKeys > 0) {
      report("%,d keys have expired since the backup", expiredKeys);
    }
    long moduleKeys = plan.sum(survey -> survey.moduleKeys);
    if (moduleKeys > 0) {
      report("skipped %,d keys with module data", moduleKeys);
    }
  }

  /** Logs a line periodically until the result is closed. */
  private ExecutorService showProgress(Supplier<String> line) {
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    timer.scheduleWithFixedDelay(
        () -> log.accept(line.get()),
        PROGRESS_INTERVAL_MS,
        PROGRESS_INTERVAL_MS,
        TimeUnit.MILLISECONDS);
    return timer;
  }

  private void report(String format, Object... arguments) {
    log.accept(String.format(Locale.ROOT, format, arguments));
  }

  @Override
  public void close() {
    client.close();
  }
}
