package io.vedette.sentinel.monitor;

import io.vedette.control.message.CopyActivity;
import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.FsyncedPosition;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * This sentinel's view of one shard copy. The copy is subjectively down (SDOWN) if it has been
 * silent for {@code down-after-milliseconds}, its port refuses connections, or its process is dead.
 * A process is dead if a refusal follows a {@link LivenessEnd#FIN} or, for a master, if another
 * incarnation answers. A refusal alone may come from a firewall.
 */
public final class CopyFailureDetector {
  /** The maximum number of extra checks that help a new master get its lease quickly. */
  private static final int EAGER_CHECKS = 8;

  /** The grace period for the first report, because the process may still be starting. */
  static final int FIRST_REPORT_MS = 5_000;

  /** The time that a node with a cold JVM on a busy machine needs to start one copy. */
  private static final int COPY_START_MS = 200;

  /** An fsync that is reported this soon after a stall may be the one that stalled. */
  private static final int AFTER_STALL_MS = 1_000;

  private static final int LEASE_GRACE_MS = 1_500;

  /** Longer than a replica needs to follow a new master, or to copy an empty shard. */
  private static final int CONNECT_MS = 3_000;

  /** The kernel closes the port of an exiting process within this time after its connections. */
  static final int MAX_REFUSAL_AFTER_FIN_MS = 200;

  private final String shard;
  private CopyLocation copy;
  private long seq;
  private long lastCheckMs = Long.MIN_VALUE;
  private long skippedMs = Long.MIN_VALUE;

  /** When the copy last responded, by the {@link AwakeClock}. */
  private long lastSeenAwakeMs;

  private Optional<HealthReport> report = Optional.empty();
  private long reportedMs = -1;
  private long roleSinceMs;
  private boolean seenAlive;
  private boolean isSilent;
  private boolean isReplicating;
  private Optional<CopyCondition> conditionAsMaster = Optional.empty();
  private Optional<FsyncedPosition> fsynced = Optional.empty();

  /** Whether the node sent the last master's report in place of the copy's blocked thread. */
  private boolean isBlockedAsMaster;

  private long servedAsMasterMs;
  private long incarnationAsMaster;
  private boolean wasSilentFirst;
  private long readySinceMs;
  private long diskStalledMs = Long.MIN_VALUE / 2;
  private long promptFsyncMs = Long.MIN_VALUE / 2;
  private boolean refused;
  private long damagedUntilMs = Long.MIN_VALUE;
  private long refusedAtSeq;

  /** Until when a refusal proves that the process has exited. */
  private long exitProofUntilMs = Long.MIN_VALUE;

  private boolean hasReconnectedSinceFin;
  private boolean hasExited;

  /** Whether the pending attempt to connect may have begun before the known process listened. */
  private boolean isAttemptOutdated;

  private long appointedAtSeq;
  private long leasedOrAppointedMs;
  private long downSinceMs = -1;
  private int eagerChecks = EAGER_CHECKS;
  private long masterSinceEpoch;
  private TopologyVersion converting = TopologyVersion.NONE;
  private Optional<CopyWeight> weight = Optional.empty();

  /** Size and load reports that were made under an older topology than this are ignored. */
  private TopologyVersion minWeightTopology = TopologyVersion.NONE;

  private SlotSet slots = SlotSet.NONE;
  private KeyPlacement placement = KeyPlacement.DEFAULT;
  private boolean isResampling;

  CopyFailureDetector(String shard, CopyLocation copy, long awakeMs, long nowMs) {
    this.shard = shard;
    this.copy = copy;
    this.lastSeenAwakeMs = awakeMs;
    this.roleSinceMs = nowMs;
  }

  public String shard() {
    return shard;
  }

  public CopyLocation copy() {
    return copy;
  }

  /** Records the shard's slots in a newly committed topology. */
  void updateSlots(SlotSet newSlots, Topology topology) {
    boolean isRehashed = !slots.isEmpty() && !placement.equals(topology.placement());
    placement = topology.placement();
    if (isRehashed || !newSlots.equals(slots)) {
      slots = newSlots;
      isResampling = isRehashed;
      minWeightTopology = topology.version();
      weight = Optional.empty();
    }
  }

  /** Whether the placement rules have changed since the copy's last report of its weight. */
  public boolean isResampling() {
    return isResampling;
  }

  /** Returns the copy's size and load, and their distribution over the shard's current slots. */
  public Optional<CopyWeight> weight() {
    return weight;
  }

  void readdress(CopyLocation changed) {
    copy = changed;
    seenAlive = false;
    refused = false;
    forgetExit();
  }

  /**
   * Whether a new check interval has begun. Intervals are aligned across copies, so that checks are
   * batched and wake this sentinel and each node only once.
   */
  boolean isCheckDue(int intervalMs, long nowMs) {
    long lastRoundMs = Math.max(lastCheckMs, skippedMs);
    return lastRoundMs == Long.MIN_VALUE
        || Math.floorDiv(nowMs, intervalMs) != Math.floorDiv(lastRoundMs, intervalMs);
  }

  /**
   * Whether the copy is a master with a lease and a working disk, or a connected replica, and has
   * missed no check.
   */
  boolean isHealthy(int intervalMs, long nowMs) {
    return !isDown()
        && nowMs - Math.max(reportedMs, skippedMs) < intervalMs + intervalMs / 2
        && report.isPresent()
        && (report.get().role() == CopyRole.MASTER
            ? report.get().leaseHeld() && report.get().condition().disk().isWorking()
            : report.get().linkUp());
  }

  /** Returns the sequence number of the last check. */
  long seq() {
    return seq;
  }

  long nextSeq(long nowMs) {
    lastCheckMs = nowMs;
    return ++seq;
  }

  /** Whether the copy's offset changed with its last report, so that its lag is worth tracking. */
  boolean isReplicating() {
    return isReplicating;
  }

  /**
   * Skips one health check. It still counts toward the next request for the copy's size and load.
   */
  void skipCheck(long nowMs) {
    seq++;
    skippedMs = nowMs;
  }

  /**
   * Whether the next check asks for the copy's size and load, which only the copy's thread can
   * compute.
   */
  boolean isWeightDue() {
    return isResampling || HealthCheck.requestsWeight(seq + 1);
  }

  long revision() {
    return report.isPresent() ? report.get().revision() : HealthReport.NO_REVISION;
  }

  /** Uses up one of the extra checks; returns false if none is left. */
  boolean takeEagerCheck() {
    return eagerChecks > 0 && eagerChecks-- > 0;
  }

  /** Records the epoch in which this copy is master, and returns whether it has changed. */
  boolean updateAppointment(Shard appointed, long nowMs) {
    if (appointed.epoch() == masterSinceEpoch) {
      return false;
    }
    masterSinceEpoch = appointed.epoch();
    // A sentinel that was cut off has seen only the end of an earlier process.
    if (report.isEmpty() || isRestartedMaster(appointed)) {
      isAttemptOutdated = true;
      forgetExit();
    }
    appointedAtSeq = seq;
    leasedOrAppointedMs = nowMs;
    return true;
  }

  /** Whether this master has been without a lease for longer than a handover takes. */
  public boolean isLeaseOverdue(long nowMs) {
    return report.isPresent()
        && !report.get().leaseHeld()
        && nowMs - leasedOrAppointedMs >= LEASE_GRACE_MS;
  }

  /** Whether this replica has lacked its link, or any role, for longer than a planned change. */
  public boolean isLinkOverdue(long nowMs) {
    return report.orElse(null) instanceof HealthReport last
        && !last.linkUp()
        && (last.role() == CopyRole.NONE ? nowMs - roleSinceMs : last.linkDownMs()) >= CONNECT_MS;
  }

  void renewEagerChecks() {
    eagerChecks = EAGER_CHECKS;
  }

  /**
   * Returns false for a report that answers none of this sentinel's checks, is older than the last
   * one, or was sent by a process that has died since.
   */
  boolean onReport(HealthReport newReport, long awakeMs, long nowMs) {
    if (newReport.seq() > seq) {
      return false;
    }
    if (report.isPresent() && newReport.seq() < report.get().seq()) {
      // Keep the size and load from this outdated report. A busy copy sends them after its node has
      // replied to later checks.
      if (newReport.incarnation() == report.get().incarnation()) {
        recordWeight(newReport);
      }
      return false;
    }
    boolean wasReady =
        isRunning() && !isLoading() && report.get().incarnation() == newReport.incarnation();
    boolean sameProcess =
        report.isPresent() && report.get().incarnation() == newReport.incarnation();
    isAttemptOutdated |= !sameProcess;
    if (refused) {
      if (sameProcess && newReport.seq() <= refusedAtSeq) {
        return false;
      }
      refused = false;
      forgetExit();
    }
    if (report.isEmpty() || report.get().role() != newReport.role()) {
      roleSinceMs = nowMs;
    }
    isReplicating =
        report.isPresent()
            && report.get().progress().appliedOffset() != newReport.progress().appliedOffset();
    seenAlive = true;
    if (newReport.role() == CopyRole.MASTER) {
      recordMasterReport(newReport, nowMs);
    }
    recordDiskProgress(newReport, nowMs);
    report = Optional.of(newReport);
    readySinceMs = wasReady ? readySinceMs : nowMs;
    ReplicationProgress progress = newReport.progress();
    if (progress.intact() && progress.fsyncedOffset() > 0) {
      recordFsynced(
          new FsyncedPosition(shard, copy.node(), progress.dataEpoch(), progress.fsyncedOffset()));
    }
    recordWeight(newReport);
    reportedMs = nowMs;
    leasedOrAppointedMs = newReport.leaseHeld() ? nowMs : leasedOrAppointedMs;
    lastSeenAwakeMs = awakeMs;
    return true;
  }

  private void recordMasterReport(HealthReport newReport, long nowMs) {
    CopyCondition condition = newReport.condition();
    boolean wasMaster =
        report.isPresent()
            && report.get().role() == CopyRole.MASTER
            && incarnationAsMaster == newReport.incarnation();
    // The node stops calling a blocked copy busy once its disk counts as failed.
    isBlockedAsMaster =
        condition.activity() == CopyActivity.BUSY
            || wasMaster && isBlockedAsMaster && condition.disk() == DiskHealth.FAILED;
    if (!isBlockedAsMaster || !wasMaster) {
      servedAsMasterMs = nowMs;
    }
    conditionAsMaster = Optional.of(condition);
    incarnationAsMaster = newReport.incarnation();
  }

  private void recordDiskProgress(HealthReport newReport, long nowMs) {
    long offset = newReport.progress().fsyncedOffset();
    boolean hasFsynced =
        offset >= newReport.progress().appliedOffset()
            || report.isPresent() && offset > report.get().progress().fsyncedOffset();
    if (!newReport.condition().disk().isWorking()) {
      diskStalledMs = nowMs;
    } else if (hasFsynced && nowMs - diskStalledMs >= AFTER_STALL_MS) {
      promptFsyncMs = nowMs;
    }
  }

  /** Returns whether the copy's fsyncs have kept up, without a stall, at some time since then. */
  public boolean hasFsyncedPromptlySince(long sinceMs) {
    return promptFsyncMs >= sinceMs && promptFsyncMs > diskStalledMs;
  }

  /**
   * Records the copy's fsynced position as seen by this or another sentinel, unless a later one is
   * known.
   */
  public void recordFsynced(FsyncedPosition seen) {
    if (fsynced.filter(known -> !seen.isAheadOf(known)).isEmpty()) {
      fsynced = Optional.of(seen);
    }
  }

  /** Returns the latest position that the copy is known to have fsynced; empty if none is known. */
  public Optional<FsyncedPosition> fsynced() {
    return fsynced;
  }

  /** Returns how much fsynced data the running copy lacks, because its directory was replaced. */
  public long lostBytes() {
    return report
        .filter(_ -> isRunning() && !isLoading())
        .map(HealthReport::progress)
        .flatMap(progress ->
            fsynced
                .filter(seen -> seen.isMissingFrom(progress))
                .map(seen -> seen.offset() - progress.appliedOffset()))
        .orElse(0L);
  }

  /** Returns whether one process has been running with its data loaded for this long. */
  public boolean isReadyFor(long durationMs, long nowMs) {
    return isRunning() && !isLoading() && nowMs - readySinceMs >= durationMs;
  }

  private void recordWeight(HealthReport newReport) {
    if (newReport.weight().isPresent() && !minWeightTopology.isNewerThan(newReport.known())) {
      weight = newReport.weight();
      isResampling = false;
    }
  }

  /** Records that a former master is sent this topology; returns true the first time. */
  boolean startsConversion(TopologyVersion topology) {
    boolean first = !converting.equals(topology);
    converting = topology;
    return first;
  }

  void onOpened() {
    seenAlive = true;
    refused = false;
    isAttemptOutdated = false;
    // The port of an exiting process can still accept one connection.
    if (hasExited || hasReconnectedSinceFin) {
      forgetExit();
    }
    hasReconnectedSinceFin = true;
  }

  void onClosed(LivenessEnd end, long nowMs) {
    isAttemptOutdated = false;
    if (end == LivenessEnd.FIN) {
      exitProofUntilMs = nowMs + MAX_REFUSAL_AFTER_FIN_MS;
      hasReconnectedSinceFin = false;
    }
  }

  private void forgetExit() {
    hasExited = false;
    exitProofUntilMs = Long.MIN_VALUE;
  }

  /**
   * Records a refused connection, and returns whether the state changed. Refusals are ignored until
   * the copy has been seen alive, because it may still be starting.
   */
  boolean onRefused(long nowMs) {
    if (isAttemptOutdated) {
      isAttemptOutdated = false;
      return false;
    }
    if (!seenAlive || refused) {
      return false;
    }
    refused = true;
    hasExited = nowMs <= exitProofUntilMs;
    refusedAtSeq = seq;
    return true;
  }

  public Optional<HealthReport> report() {
    return report;
  }

  /** Whether this replica is listed to clients ({@code replica-announced}). */
  public boolean isAnnounced() {
    return report.map(HealthReport::announced).orElse(true);
  }

  /** When the last report came; -1 before the first. */
  public long reportedMs() {
    return reportedMs;
  }

  public long lastCheckMs() {
    return lastCheckMs;
  }

  public long roleSinceMs() {
    return roleSinceMs;
  }

  /** Whether the port has refused a connection, with no newer report since. */
  public boolean isRefused() {
    return refused;
  }

  /** Returns the condition in the last report, even if the copy has stopped since. */
  public Optional<CopyCondition> reportedCondition() {
    return report.map(HealthReport::condition);
  }

  /** Returns the last report, unless the copy is down. */
  public Optional<HealthReport> liveReport() {
    return isDown() ? Optional.empty() : report;
  }

  public boolean isLoading() {
    return reportedCondition().filter(CopyCondition::loading).isPresent();
  }

  /** Returns the last condition that the copy reported as a master, before any restart. */
  public Optional<CopyCondition> conditionAsMaster() {
    return conditionAsMaster;
  }

  /** Whether the process that was appointed as master is known to be dead. */
  public boolean isDeadMaster(Shard appointed) {
    return hasExited || isRestartedMaster(appointed) && report.orElseThrow().seq() > appointedAtSeq;
  }

  /** Whether the master's node replies with a different incarnation than the appointed one. */
  public boolean isRestartedMaster(Shard appointed) {
    return report.isPresent()
        && copy.node().equals(appointed.master())
        && report.get().incarnation() != appointed.masterIncarnation();
  }

  /**
   * Returns whether the copy has been silent for too long, or its process is dead.
   *
   * @param otherCopies how many other copies its node may have to start before this one reports
   */
  boolean checkDown(Shard appointed, int downAfterMs, int otherCopies, long awakeMs) {
    int startMs = FIRST_REPORT_MS + otherCopies * COPY_START_MS;
    int timeoutMs = report.isPresent() ? downAfterMs : Math.max(downAfterMs, startMs);
    isSilent = awakeMs - lastSeenAwakeMs >= timeoutMs;
    return refused || isSilent || isRestartedMaster(appointed);
  }

  /**
   * Returns whether a process answers for the copy. A restarted master does, although it is down as
   * the appointed process.
   */
  public boolean isRunning() {
    return report.isPresent() && !refused && !isSilent;
  }

  public void onFilesDamaged(long nowMs) {
    damagedUntilMs = nowMs + Members.FRESH_MS;
  }

  /** Returns whether the copy has recently reported that it cannot load its files. */
  public boolean hasDamagedFiles(long nowMs) {
    return nowMs < damagedUntilMs;
  }

  /** Returns whether the copy is down, and no other process of its node answers in its place. */
  public boolean isAbsent() {
    return isDown() && !isRunning();
  }

  /** The facts about a copy that decide whether an election can succeed. */
  public record Presence(boolean absent, boolean refused, boolean loading, long incarnation) {}

  public Presence presence() {
    return new Presence(
        isAbsent(), refused, isLoading(), report.map(HealthReport::incarnation).orElse(0L));
  }

  /** Sets the SDOWN state, and returns whether it changed. */
  boolean updateDownState(boolean down, long nowMs) {
    if (down == isDown()) {
      return false;
    }
    downSinceMs = down ? nowMs : -1;
    wasSilentFirst = isSilent && !refused;
    return true;
  }

  /** Describes why the copy is down. A hang, a power failure and a partition all look alike. */
  public String describeFailure(Shard appointed) {
    String node = copy.node();
    if (isDeadMaster(appointed)) {
      String end = refused || stoppedServingMs(appointed).isPresent() ? "exited" : "restarted";
      return node + (wasSilentFirst ? " did not respond, and then " : "'s process ") + end;
    }
    if (refused) {
      return node + (wasSilentFirst ? " did not respond, and then" : "") + " refused connections";
    }
    return node
        + " did not respond"
        + reportedCondition().map(CopyFailureDetector::describeSymptom).orElse("");
  }

  private static String describeSymptom(CopyCondition last) {
    boolean wasBusy = last.activity() == CopyActivity.BUSY;
    return switch (last.disk()) {
      case FAILED -> " after reporting a full, failed or hung disk";
      case STALLED -> " after reporting a stalled disk";
      case SLOW -> wasBusy ? " after reporting a busy thread and a slow disk" : "";
      case OK -> wasBusy ? " after reporting a busy thread" : "";
    };
  }

  /** Returns when a master that is down stopped serving; empty if it was never seen serving. */
  public OptionalLong stoppedServingMs(Shard appointed) {
    if (conditionAsMaster.isEmpty() || incarnationAsMaster != appointed.masterIncarnation()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        isDown() && refused && !wasSilentFirst && !isBlockedAsMaster
            ? downSinceMs
            : servedAsMasterMs);
  }

  /** Whether the copy was subjectively down at the last evaluation. */
  public boolean isDown() {
    return downSinceMs >= 0;
  }

  public long downSinceMs() {
    return downSinceMs;
  }
}
