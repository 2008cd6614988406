package io.vedette.cli.importer;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.importer.ImportOptions.End;
import io.vedette.cli.importer.connection.ImportEndpoint;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cli.importer.destination.ImportConfirmation;
import io.vedette.cli.importer.destination.TargetLimits;
import io.vedette.cli.importer.replication.MasterFeed;
import io.vedette.cli.importer.source.Cutover;
import io.vedette.cli.importer.source.ImportSource;
import io.vedette.cli.importer.source.SourceMaster;
import io.vedette.cli.importer.source.SourceUrl;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.cluster.PollSleep;
import io.vedette.runtime.MonotonicClock;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs an import: copies all data from the source, applies the writes that the source receives
 * meanwhile, and optionally performs the cutover of writers to the target.
 */
public final class Importer {
  private static final int FOLLOW_POLL_MS = 1_000;
  private static final int FOLLOW_REPORT_INTERVAL_MS = 10_000;

  /** Short enough that an interrupted import exits soon if the source is unreachable. */
  private static final int CUTOVER_RETRY_TIMEOUT_MS = 10_000;

  private final ImportContext context;
  private final End end;
  private final ImportVerification verification;
  private final SettingsImport settings;
  private final CompatibilityCheck compatibility;
  private final Cutover cutover;

  private Importer(
      ImportContext context,
      List<ReconnectingClient> cutoverClients,
      List<ReconnectingClient> replicaClients) {
    this.context = context;
    this.end = context.options().end();
    this.verification = new ImportVerification(context);
    this.settings = new SettingsImport(context);
    this.compatibility =
        new CompatibilityCheck(
            context.source().masters().stream().<CommandChannel>map(SourceMaster::client).toList(),
            context.target(),
            context.modules(),
            context.log());
    this.cutover =
        new Cutover(
            servers(cutoverClients), servers(replicaClients), MonotonicClock::nowMs, context.log());
  }

  private static List<Cutover.Master> servers(List<ReconnectingClient> clients) {
    return clients.stream()
        .map(client -> new Cutover.Master(client.endpoint().address(), client))
        .toList();
  }

  /**
   * Runs an import, and returns whether the source and the target match at its end. With {@link
   * ImportOptions#checksOnly}, it returns whether the checks have passed.
   *
   * @param log receives messages for the operator, from any thread
   */
  public static boolean run(
      SourceUrl from,
      ClientAccess fromAccess,
      Address to,
      ClientAccess toAccess,
      ImportOptions options,
      Consumer<String> log) {
    try (ReconnectingClient target =
            ReconnectingClient.connect(new ImportEndpoint("target", to, toAccess, log));
        ImportSource source = ImportSource.find(from, fromAccess, options.sentinelLogin(), log)) {
      ImportContext context =
          new ImportContext(
              options,
              source,
              target,
              TargetLimits.of(target),
              new ImportConfirmation(log),
              ModuleData.of(source.masters().getFirst().client(), options.skipsModules()),
              new ImportProgress(source.keyCount()),
              log);
      List<ReconnectingClient> cutoverClients =
          source.masters().stream()
              .map(master -> new ReconnectingClient(master.endpoint(), CUTOVER_RETRY_TIMEOUT_MS))
              .toList();
      List<Address> replicas = from.masterName().isPresent() ? source.replicas() : List.of();
      List<ReconnectingClient> replicaClients =
          replicas.stream()
              .map(replica -> new ImportEndpoint("source", replica, fromAccess, log))
              .map(replica -> new ReconnectingClient(replica, CUTOVER_RETRY_TIMEOUT_MS))
              .toList();
      try {
        return new Importer(context, cutoverClients, replicaClients).run();
      } finally {
        cutoverClients.forEach(ReconnectingClient::close);
        replicaClients.forEach(ReconnectingClient::close);
      }
    }
  }

  private boolean run() {
    CompatibilityCheck.Result findings = compatibility.run(context.source().databases());
    if (context.options().checksOnly()) {
      findings.moduleData().forEach(what -> context.report("the target cannot hold %s", what));
    } else {
      findings.requireNoModuleData();
    }
    ImportChecks.run(context);
    if (end == End.SWITCHED) {
      cutover.checkPermissions();
    }
    settings.runBeforeData();
    if (context.options().checksOnly()) {
      findings.requireNoModuleData();
      context.report(
          findings.usesMissingCommands()
              ? "nothing was copied; check whether your applications need the commands that the target lacks"
              : "nothing was copied; the import can start");
      return !findings.usesMissingCommands();
    }
    ImportProgress progress = context.progress();
    context.report(
        "importing %,d keys from %s to %s",
        progress.expectedKeys(),
        context.source().masters().stream()
            .map(master -> master.endpoint().address().toString())
            .collect(Collectors.joining(", ")),
        context.target().endpoint().address());
    boolean matches = context.options().scans() ? scan() : replicateOrScan();
    if (progress.recopiedKeys() > 0) {
      context.report(
          "copied %,d keys again because writes to them could not be replicated",
          progress.recopiedKeys());
    }
    reportSkippedKeys();
    return matches;
  }

  private void reportSkippedKeys() {
    if (context.progress().skipped() > 0) {
      context.report("skipped %,d keys with module data", context.progress().skipped());
    }
    context.modules().skipped().values().forEach(what -> context.report("skipped %s", what));
  }

  private boolean replicateOrScan() {
    try (ReplicationGroup replication = ReplicationGroup.start(context)) {
      try {
        return replicate(replication);
      } catch (SnapshotImport.UnreadableException e) {
        replication.stop();
        context.progress().resetKeys();
        context.report("cannot read the snapshot, copying key by key: %s", e.getMessage());
      }
    } catch (MasterFeed.RefusedException e) {
      context.report("replication is not available, copying key by key: %s", e.getMessage());
    }
    return scan();
  }

  private boolean replicate(ReplicationGroup replication) {
    replication.awaitSync();
    context.report(
        "in sync: %,d keys after %.1f s",
        context.progress().copied(), context.progress().elapsedSeconds());
    boolean matches = verification.verify(replication::awaitSync);
    replication.forbidResync();
    settings.runAfterData();
    if (end == End.NEVER) {
      reportSkippedKeys();
      replication.allowExpiryWhileInSync();
      follow(replication);
    }
    if (end == End.SWITCHED && matches) {
      Cutover.awaitShortLag(replication::measureLagMs);
      Runnable awaitSync = () -> replication.awaitSync(cutover::checkPause);
      return cutOver(
          () -> {
            awaitSync.run();
            // The paused source hides its expired keys, so the target must do the same.
            replication.endExpiryPause();
          },
          awaitSync);
    }
    replication.stop();
    replication.checkFailure();
    return matches;
  }

  /** Keeps replicating and reports the write rate. Ends only with an exception. */
  private void follow(ReplicationGroup replication) {
    context.report(
        "the target follows the source until you press Ctrl-C; only an import that is started"
            + " with --switch stops writes on the source");
    long reportedMs = MonotonicClock.nowMs();
    context.progress().takeNewWrites();
    while (true) {
      PollSleep.ms(FOLLOW_POLL_MS);
      replication.awaitSync();
      long elapsedMs = MonotonicClock.nowMs() - reportedMs;
      if (elapsedMs >= FOLLOW_REPORT_INTERVAL_MS) {
        reportedMs += elapsedMs;
        context.report(
            "in sync, %,d writes per second",
            context.progress().takeNewWrites() * 1000 / elapsedMs);
      }
    }
  }

  private boolean scan() {
    try (ScanImport scan = new ScanImport(context)) {
      scan.copyAll();
      context.report(
          "%,d keys copied after %.1f s",
          context.progress().copied(), context.progress().elapsedSeconds());
      boolean matches = scan.converge();
      settings.runAfterData();
      return end == End.SWITCHED
          ? cutOver(() -> scan.copyChanges(cutover::checkPause), () -> {})
          : matches;
    }
  }

  private boolean cutOver(Runnable catchUp, Runnable drain) {
    compatibility.requireNoNewModuleCalls();
    // The hook does nothing once the cutover has ended, so it can stay registered.
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().name("undo-cutover").unstarted(cutover::abort));
    return cutover.run(
        () -> {
          catchUp.run();
          return verification.verifyPaused();
        },
        drain,
        context.target().endpoint().address());
  }
}
