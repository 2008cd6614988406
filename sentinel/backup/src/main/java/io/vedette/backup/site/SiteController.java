package io.vedette.backup.site;

import io.vedette.backup.SiteRecords;
import io.vedette.backup.archive.ArchiveTail;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.protocol.topology.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Carries out the role of a site in rounds. Each round starts from the topology and the
 * destination, so another sentinel can take over at any time. It has no thread and no clock of its
 * own.
 */
public final class SiteController {
  private static final long ROUND_MS = 1_000;

  /** The pause while a role is changing, during which writes may be refused. */
  private static final long BUSY_ROUND_MS = 40;

  private static final long RETRY_MS = 200;

  /** A primary without a standby looks for one less often, because a listing can cost money. */
  private static final long IDLE_LISTING_MS = 10_000;

  /** The command line repeats a request while it waits, so an interrupt withdraws it. */
  private static final long REQUEST_MS = 10_000;

  /** An error is reported only if it lasts longer than a failover. */
  private static final long ERROR_GRACE_MS = 3_000;

  /** How long a round waits for the masters to learn of a promotion. */
  private static final long MAX_MASTER_WAIT_MS = 500;

  private static final long NEVER = Long.MAX_VALUE;

  private record Pending(SiteRequest request, long untilMs) {}

  private final SiteCluster cluster;
  private final SiteDestination destination;
  private final ArchiveTail archive;
  private final PrimarySite primary;
  private final Consumer<String> log;
  private volatile StandbySite standby;
  private volatile Pending pending;
  private volatile long delayMs;

  /** The delay with which the current round has started; unlimited between rounds. */
  private volatile long roundDelayMs = Long.MAX_VALUE;

  private volatile long archiveIntervalMs;
  private volatile String error = "";
  private long failingSinceMs = NEVER;
  private long unusedUntilMs;
  private SiteRecords records = new SiteRecords(List.of(), List.of());
  private volatile long writableTerm;
  private SiteState logged = SiteState.INITIAL;

  public SiteController(SiteCluster cluster, BackupStorage storage, Consumer<String> log) {
    this.cluster = cluster;
    this.destination = new SiteDestination(storage, cluster);
    this.archive = new ArchiveTail(storage);
    this.primary = new PrimarySite(cluster, destination, archive);
    this.standby = new StandbySite(cluster, destination, archive, log);
    this.log = log;
  }

  /** Thread-safe. */
  public void request(SiteRequest request) {
    pending = new Pending(request, cluster.nowMs() + REQUEST_MS);
  }

  /** Sets {@code backup-archive-interval}, which a standby takes from the primary. Thread-safe. */
  public void setArchiveIntervalMs(long intervalMs) {
    archiveIntervalMs = intervalMs;
  }

  /** Sets {@code backup-standby-delay}. Thread-safe. */
  public void setDelayMs(long newDelayMs) {
    delayMs = newDelayMs;
  }

  /** Thread-safe. */
  public SiteStatus status() {
    StandbySite current = standby;
    ArchiveFollower follower = current.follower();
    SiteState site = cluster.topology().site();
    return new SiteStatus(
            SiteRole.PRIMARY,
            0,
            follower.appliedUntilMs(),
            -1,
            current.archiveMs(),
            Math.min(delayMs, roundDelayMs) / 1000,
            follower.appliedBytes(),
            error,
            site.role().isArchiving()
                ? primary.health(writableTerm)
                : current.health(archiveIntervalMs))
        .at(site, cluster.nowMs());
  }

  /** Does what is due, and returns the time until the next round. */
  public long runRound() {
    Topology topology = cluster.topology();
    if (!topology.site().equals(logged)) {
      logged = topology.site();
      log.accept("This site's role is " + logged.role().text() + ", in term " + logged.term());
    }
    Optional<SiteRequest> request = pendingRequest(topology);
    roundDelayMs = delayMs;
    try {
      boolean isBusy = step(topology, request);
      failingSinceMs = NEVER;
      error = "";
      return isBusy ? BUSY_ROUND_MS : ROUND_MS;
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      return onFailure(e, request.isPresent());
    } finally {
      roundDelayMs = Long.MAX_VALUE;
    }
  }

  private Optional<SiteRequest> pendingRequest(Topology topology) {
    return Optional.ofNullable(pending)
        .filter(it -> cluster.nowMs() < it.untilMs && it.request.refusal(topology.site()) == null)
        .map(Pending::request);
  }

  /** Whether writes wait for a step that can do without the destination. Thread-safe. */
  public boolean isUrgent() {
    Topology topology = cluster.topology();
    return topology.site().role() == SiteRole.DRAINING
        || isAwaitingMasters(topology.site())
            && pending != null
            && cluster.nowMs() < pending.untilMs
        || pendingRequest(topology).filter(SiteRequest::isForced).isPresent();
  }

  private long onFailure(Throwable cause, boolean isAwaited) {
    failingSinceMs = Math.min(failingSinceMs, cluster.nowMs());
    if (cluster.nowMs() - failingSinceMs < ERROR_GRACE_MS) {
      return cause instanceof ShardUnavailableException ? BUSY_ROUND_MS : RETRY_MS;
    }
    // The message of a file system error is often only the path.
    boolean isPlain =
        cause.getClass() == IOException.class
            || cause instanceof ShardUnavailableException
            || cause instanceof TakeoverRefusedException;
    String text =
        isPlain
            ? cause.getMessage()
            : cause.getMessage() + " (" + cause.getClass().getSimpleName() + ")";
    // A primary's backups report a failure of the destination.
    if (cluster.topology().site().role() != SiteRole.PRIMARY) {
      if (error.isEmpty()) {
        log.accept("This site makes no progress: " + text);
      }
      error = text;
    }
    return isAwaited ? RETRY_MS : ROUND_MS;
  }

  private boolean step(Topology topology, Optional<SiteRequest> request) throws IOException {
    SiteState site = topology.site();
    if (!site.role().isArchiving()) {
      // After a promotion, the other sites are this one's standbys.
      cluster.recordStandby(true);
    }
    if (site.role().isFollowing() || site.role() == SiteRole.PROMOTING) {
      return standby.step(topology, request, delayMs);
    }
    // Forget the position as a standby, which this site's own writes have outdated.
    standby = new StandbySite(cluster, destination, archive, log);
    if (request.filter(SiteRequest::isForced).isPresent()) {
      resume(topology);
      return true;
    }
    if (site.role() == SiteRole.FENCED) {
      request.ifPresent(_ -> cluster.request(SiteChange.of(topology, site.in(SiteRole.SYNCING))));
      return request.isPresent();
    }
    awaitMasters(topology);
    if (request.filter(it -> it.kind() == SiteRequest.Kind.FORGET).isPresent()) {
      primary.forgetSilentStandbys(destination.read());
      // The cached listing would record them again.
      unusedUntilMs = 0;
    }
    try {
      return primary.step(topology, readAsPrimary(topology));
    } catch (ShardUnavailableException e) {
      throw e;
    } catch (IOException e) {
      primary.onDestinationFailed(topology);
      throw e;
    }
  }

  private boolean isAwaitingMasters(SiteState site) {
    return site.role() == SiteRole.PRIMARY && writableTerm < site.term();
  }

  /** Waits only briefly, because a shard without a master must not prevent fencing. */
  private void awaitMasters(Topology topology) throws IOException {
    long endMs = cluster.nowMs() + MAX_MASTER_WAIT_MS;
    while (isAwaitingMasters(topology.site()) && cluster.nowMs() < endMs) {
      try {
        new SiteMasters(cluster, topology).read();
        writableTerm = topology.site().term();
      } catch (ShardUnavailableException _) {
        cluster.sleep(BUSY_ROUND_MS);
      }
    }
  }

  private SiteRecords readAsPrimary(Topology topology) throws IOException {
    if (cluster.nowMs() < unusedUntilMs && unusedUntilMs <= cluster.nowMs() + IDLE_LISTING_MS) {
      return records;
    }
    records = destination.read();
    unusedUntilMs =
        records.isShared() || topology.site().term() > 0 ? 0 : cluster.nowMs() + IDLE_LISTING_MS;
    return records;
  }

  /**
   * Makes a former primary the primary again, with its own data. Its term exceeds that of a
   * switchover that another sentinel may still be recording. The next round records the term.
   */
  private void resume(Topology topology) {
    SiteState site = topology.site();
    boolean isHandingOver = site.role() == SiteRole.HANDING_OVER;
    long term = isHandingOver ? site.term() + 1 : site.term();
    long cutMs = isHandingOver ? cluster.nowMs() : site.cutMs();
    try {
      term = Math.max(term, destination.read().primary().term());
    } catch (IOException e) {
      log.accept("Promoting without the archive, which fails: " + e.getMessage());
    }
    cluster.request(SiteChange.of(topology, site.in(SiteRole.PRIMARY, term + 1, cutMs)));
  }
}
