package io.vedette.cli.command;

import io.vedette.cli.recovery.RecoveryTime;
import io.vedette.client.Await;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.SiteClient;
import io.vedette.protocol.topology.SiteHealth;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code standby} commands, which change the roles of a primary and its standby. */
@Command(
    name = "standby",
    description = "Promote a standby cluster, or turn a replaced primary into a standby.",
    subcommands = {
      StandbyCommand.Switchover.class,
      StandbyCommand.Promote.class,
      StandbyCommand.Rejoin.class,
      StandbyCommand.Forget.class
    })
final class StandbyCommand implements Runnable {
  private static final int NOT_CHANGED = 1;

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "specify switchover, promote, rejoin or forget");
  }

  /** The options that all these commands have. */
  static final class Target {
    @Mixin private ClusterSelection cluster;

    @Option(
        names = "--timeout",
        paramLabel = "SECONDS",
        description =
            "Give up after this many seconds without progress (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds = 60;

    private SiteClient client;

    SiteStatus status() {
      if (timeoutSeconds < 1) {
        throw new ClusterException("--timeout must be at least 1");
      }
      client = new SiteClient(cluster.inventory());
      return client.status();
    }

    /**
     * Waits for the role after {@link #status}, or fails with the site's error or else the hint.
     */
    SiteStatus run(SiteRequest request, SiteRole goal, String hint) {
      SiteStatus last =
          client.run(request, goal, Duration.ofSeconds(timeoutSeconds), System.out::println);
      if (!last.hasReached(goal)) {
        throw new ClusterException(
            "no progress for "
                + timeoutSeconds
                + " s ("
                + last.summary()
                + "): "
                + (last.error().isEmpty() ? hint : last.error())
                + "\nThe request ends in 10 s, but a step that has begun still completes; check 'vedette status' on both sites.");
      }
      return last;
    }
  }

  private static int reportPromoted(SiteStatus status) {
    System.out.println(
        "This cluster is now the primary, in term "
            + status.term()
            + ". Direct the clients to it.");
    return 0;
  }

  @Command(
      name = "switchover",
      description = "Make this standby the primary, and the primary its standby. No write is lost.")
  static final class Switchover implements Callable<Integer> {
    @Mixin private Target target;

    @Override
    public Integer call() {
      SiteStatus status = target.status();
      if (!status.health().obstacle().isEmpty()) {
        throw new ClusterException("this standby cannot take over: " + status.health().obstacle());
      }
      SiteRequest request = new SiteRequest(SiteRequest.Kind.SWITCHOVER, status.term());
      return reportPromoted(
          target.run(
              request,
              SiteRole.PRIMARY,
              "the primary has not handed over. It must be archiving, with all shards available and"
                  + " no reshard. If it is lost, use 'vedette standby promote'"));
    }
  }

  @Command(
      name = "promote",
      description =
          "Make this cluster the primary without the other site's help. Shows what may be lost, and asks first.")
  static final class Promote implements Callable<Integer> {
    /** A primary whose newest cut is younger than this is probably running. */
    private static final long RUNNING_MS = 10_000;

    @Mixin private Target target;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean isConfirmed;

    @Option(
        names = "--until",
        paramLabel = "TIME",
        description = "Stop a delayed standby at this time, as in 'restore' (default: latest).")
    private String until = "latest";

    @Option(
        names = "--allow-partial",
        description =
            "Proceed even if the shards cannot reach one cut. This can tear transactions.")
    private boolean allowsPartial;

    @Option(
        names = "--allow-missing-keys",
        description = "Like --allow-partial, but also lose the keys of a half-applied reshard.")
    private boolean allowsMissingKeys;

    private SiteRequest.Kind kind() {
      if (allowsMissingKeys) {
        return SiteRequest.Kind.PROMOTE_MISSING_KEYS;
      }
      return allowsPartial ? SiteRequest.Kind.PROMOTE_PARTIAL : SiteRequest.Kind.PROMOTE;
    }

    @Override
    public Integer call() throws IOException {
      long untilMs = RecoveryTime.parse(until, ZoneId.systemDefault()).orElse(SiteRequest.LATEST);
      SiteStatus status = target.status();
      requirePromotable(status, untilMs);
      describeLoss(status, untilMs, System.currentTimeMillis()).forEach(System.out::println);
      if (!isConfirmed && !Confirmation.ask()) {
        return NOT_CHANGED;
      }
      // The standby has advanced while the operator was reading.
      requirePromotable(target.status(), untilMs);

      reportPromoted(
          target.run(
              new SiteRequest(kind(), status.term(), untilMs, keptMs(status, untilMs)),
              SiteRole.PRIMARY,
              "every shard needs a master; --allow-partial does not wait for the rest of the archive"));
      System.out.println("When the other site is back, run 'vedette standby rejoin' there.");
      return 0;
    }

    private static void requirePromotable(SiteStatus status, long untilMs) {
      if (status.role().ownsStreams()) {
        throw new ClusterException("this cluster is already the primary, in term " + status.term());
      }
      if (untilMs != SiteRequest.LATEST
          && (untilMs < status.health().lastWriteMs() || !status.role().isFollowing())) {
        throw new ClusterException(
            "this cluster already has later writes than --until; use 'vedette restore --until'");
      }
    }

    /** Returns the time up to which a promotion is expected to keep the writes. */
    private static long keptMs(SiteStatus status, long untilMs) {
      return status.error().isEmpty()
          ? Math.min(untilMs, status.health().restorableMs())
          : status.cutMs();
    }

    private static List<String> describeLoss(SiteStatus status, long untilMs, long nowMs) {
      if (status.role() == SiteRole.FENCED || status.role() == SiteRole.HANDING_OVER) {
        return List.of(
            "This cluster was the primary, and continues with its own data.",
            "All writes that the other site has accepted since its promotion will be lost.");
      }
      List<String> lines = new ArrayList<>();
      lines.add(
          "The standby has applied the writes up to " + describe(status.cutMs(), nowMs) + ".");
      lines.add(
          status.error().isEmpty()
              ? "The archive is restorable up to "
                  + describe(status.health().restorableMs(), nowMs)
                  + "."
              : "The standby cannot apply the rest of the archive: " + status.error());
      boolean isLatest = untilMs == SiteRequest.LATEST;
      lines.add(
          "Writes after "
              + describe(keptMs(status, untilMs), nowMs)
              + (isLatest ? " may be lost." : " will be discarded."));
      if (!status.health().obstacle().isEmpty()) {
        lines.add("Warning: " + status.health().obstacle() + ".");
      }
      if (!status.health().isRecorded()) {
        lines.add("Warning: " + SiteHealth.NOT_RECORDED + ". Keep its clients away from it.");
      }
      if (isLatest && nowMs - status.archiveMs() < RUNNING_MS) {
        lines.add("If the primary is still running, 'vedette standby switchover' loses nothing.");
      }
      return lines;
    }

    private static String describe(long timeMs, long nowMs) {
      return timeMs == 0
          ? "an unknown time"
          : String.format(
              Locale.ROOT, "%s (%.1f s ago)", RecoveryTime.format(timeMs), (nowMs - timeMs) / 1e3);
    }
  }

  @Command(
      name = "rejoin",
      description =
          "Turn this replaced primary into a standby. Writes that the new primary lacks are saved for 'vedette lost-writes'.")
  static final class Rejoin implements Callable<Integer> {
    /** A restarted site reads the destination a few seconds after it is ready. */
    private static final Duration FENCE_TIMEOUT = Duration.ofSeconds(15);

    @Mixin private Target target;

    @Override
    public Integer call() {
      Await.until(FENCE_TIMEOUT, () -> !target.status().role().ownsStreams());
      SiteRequest request = new SiteRequest(SiteRequest.Kind.REJOIN, target.status().term());
      SiteStatus status =
          target.run(request, SiteRole.STANDBY, "the new primary must be archiving");
      System.out.println("This cluster is now a standby, in term " + status.term() + ".");
      System.out.println("'vedette lost-writes' shows its writes that the new primary lacks.");
      return 0;
    }
  }

  @Command(
      name = "forget",
      description = "Make this primary forget the standbys that have not reported for a minute.")
  static final class Forget implements Callable<Integer> {
    @Mixin private Target target;

    @Override
    public Integer call() {
      SiteStatus status = target.status();
      int count = status.health().silentStandbys();
      target.client.submit(new SiteRequest(SiteRequest.Kind.FORGET, status.term()));
      if (!Await.until(
          Duration.ofSeconds(target.timeoutSeconds),
          () -> target.client.status().health().silentStandbys() == 0)) {
        throw new ClusterException(
            "the standbys are still recorded; check the backups in 'vedette status'");
      }
      System.out.println(
          count == 0
              ? "No standby has been silent for a minute."
              : "Standbys forgotten: " + count + ".");
      return count == 0 ? NOT_CHANGED : 0;
    }
  }
}
