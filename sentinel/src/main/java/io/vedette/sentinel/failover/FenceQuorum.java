package io.vedette.sentinel.failover;

import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Voters;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether enough copies of a shard have answered a fence to elect a master.
 *
 * <p>A confirmed write is on a majority of the voters. If half of the voters are {@linkplain
 * ReplicationProgress#isTrusted trusted}, one of them has it. After a power failure, the files of
 * half of the voters have it too, unless it was not yet synced. Without the voters' {@linkplain
 * ReplicationProgress#hasFsyncPromise promise} that it was, the election gives the other voters
 * time to return. Without such files, any copy may be the write's last holder, so the election
 * waits for every copy that may hold data.
 */
public record FenceQuorum(SentinelConfig config, HealthMonitor monitor, Shard shard) {
  public enum Verdict {
    /** The voters that answered hold every confirmed write. */
    TRUSTED_HALF,
    /** The files of the voters that answered hold every confirmed write. */
    FSYNCED,

    /** The copies that answered hold everything that still exists. */
    ALL_COPIES,
    /** An absent copy may hold newer data, but the wait for it has timed out. */
    TIMED_OUT,
    WAIT;

    boolean isLossless() {
      return this == TRUSTED_HALF || this == FSYNCED;
    }
  }

  /** What a copy has answered, or would answer according to its last report. */
  public record Answer(String node, long incarnation, ReplicationProgress progress) {
    public static List<Answer> allOf(List<HealthReport> reports) {
      return reports.stream()
          .map(it -> new Answer(it.node(), it.incarnation(), it.progress()))
          .toList();
    }
  }

  public Verdict evaluateAnswers(List<Answer> answers, long nowMs) {
    if (trusted(answers) >= shard.voters().half() && !lacksSoloWrites(answers)) {
      return Verdict.TRUSTED_HALF;
    }
    if (answers.isEmpty() || mayHoldReplicaLease(answers)) {
      return Verdict.WAIT;
    }
    List<CopyFailureDetector> absent = absent(answers, nowMs);
    int majorityElectionAfterMs = majorityElectionAfterMs();
    boolean trustsFiles = majorityElectionAfterMs > 0;
    // A copy that is loading or busy will answer.
    boolean areAllDown = absent.stream().allMatch(CopyFailureDetector::isAbsent);
    boolean mayTrustFiles = trustsFiles || absent.isEmpty();
    if ((areConfirmedWritesFsynced(answers, mayTrustFiles)
            || mayTrustFiles && hasPromiseQuorum(answers))
        && (areAllDown || !hasUnverifiedLoneVoter())) {
      return Verdict.FSYNCED;
    }
    if (absent.isEmpty() && !isExcludedCopyAhead(answers)) {

      return Verdict.ALL_COPIES;
    }
    if (trustsFiles
        && areAllDown
        && isDownFor(majorityElectionAfterMs, nowMs)
        && hasMajorityRecovered(readyFor(majorityElectionAfterMs, answers, nowMs))) {
      return Verdict.TIMED_OUT;
    }
    boolean mayGiveUp =
        isUncleanElectionDue(nowMs)
            || retention() == Retention.CACHE
                && isOverdue(nowMs)
                && answers.size() >= shard.voters().half();
    return areAllDown && mayGiveUp ? Verdict.TIMED_OUT : Verdict.WAIT;
  }

  /**
   * Returns whether the master may still hold a lease from copies that have not answered. It knows
   * every member of its shard, but may have missed the addition of any other copy.
   */
  private boolean mayHoldReplicaLease(List<Answer> answers) {
    return !monitor.isMasterDead(shard)
        && answers.stream().noneMatch(it -> shard.voters().isMember(it.node));
  }

  /**
   * Returns whether the policy waits for fsyncs, and each confirmed write is on the disk of a voter
   * that answered.
   */
  private boolean areConfirmedWritesFsynced(List<Answer> answers, boolean trustsFiles) {
    int voters = shard.voters().nodes().size();
    return 2 * withOwnData(answers) > voters
        && answers.stream()
            .filter(answer -> shard.voters().contains(answer.node))
            .allMatch(answer ->
                switch (policy(answer)) {
                  // In an earlier epoch, this voter may not have been alone.
                  case IN_SYNC -> voters == 1 && answer.progress.dataEpoch() >= shard.epoch();
                  case MAJORITY_DISK -> trustsFiles || voters == 1;
                  case NO, REPLICA, DISK, MAJORITY -> false;
                });
  }

  /**
   * Returns whether each confirmed write was acknowledged by a voter that has answered, and that
   * still has all such writes. Half of the voters suffice if their data is of the current epoch. In
   * an earlier one, the voters may have been others.
   */
  private boolean hasPromiseQuorum(List<Answer> answers) {
    Voters voters = shard.voters();
    List<Answer> complete =
        answers.stream().filter(it -> isTrusted(it) || hasKeptPromise(it)).toList();
    long current = complete.stream().filter(it -> it.progress.dataEpoch() >= shard.epoch()).count();
    boolean isMajority = complete.size() > 1 && 2 * complete.size() > voters.nodes().size();
    return (isMajority || current >= voters.half() && hasMajorityRecovered(answers))
        && !lacksSoloWrites(answers);
  }

  private boolean hasKeptPromise(Answer answer) {
    return answer.progress.hasFsyncPromise()
        && shard.voters().contains(answer.node)
        && policy(answer).countsCopies()
        && hasOwnAof(answer);
  }

  /**
   * Returns whether the master is the only voter and its fsynced position is unknown. Only an
   * excluded copy could then show that the master's data directory is outdated.
   */
  private boolean hasUnverifiedLoneVoter() {
    return shard.voters().isMasterAlone()
        && monitor
            .copy(shard.name(), shard.master())
            .flatMap(CopyFailureDetector::fsynced)
            .isEmpty();
  }

  /**
   * Returns whether these answers come from a majority of the voters or of the members, and at most
   * the unsynced writes are missing from them.
   */
  public boolean hasMajorityRecovered(List<Answer> answers) {
    Voters voters = shard.voters();
    long members = answers.stream().filter(it -> voters.isMember(it.node)).count();
    return 2 * withOwnData(answers) > voters.nodes().size()
        || hasOwnDataOfHalf(answers) && 2 * members > voters.members().size();
  }

  private List<Answer> readyFor(long durationMs, List<Answer> answers, long nowMs) {
    return answers.stream()
        .filter(answer ->
            monitor
                .copy(shard.name(), answer.node)
                .filter(copy -> copy.isReadyFor(durationMs, nowMs))
                .isPresent())
        .toList();
  }

  /**
   * Returns whether each confirmed write was on at least one of these voters when that voter
   * stopped.
   */
  boolean hasOwnDataOfHalf(List<Answer> answers) {
    return withOwnData(answers) >= shard.voters().half();
  }

  /**
   * Counts the voters that are trusted, or have restarted with an AOF that is not known to be old.
   */
  private long withOwnData(List<Answer> answers) {
    return answers.stream()
        .filter(it -> shard.voters().contains(it.node))
        .filter(it -> isTrusted(it) || hasOwnAof(it))
        .count();
  }

  private boolean hasOwnAof(Answer answer) {
    ReplicationProgress progress = answer.progress;
    return progress.dataEpoch() > 0
        && progress.fsyncedOffset() >= progress.appliedOffset()
        && monitor
            .copy(shard.name(), answer.node)
            .flatMap(CopyFailureDetector::fsynced)
            .filter(seen -> seen.isMissingFrom(progress))
            .isEmpty();
  }

  /**
   * Returns whether the voters have lost their directories, and a copy that is out of sync is ahead
   * of them. Promoting any of the copies may then lose confirmed writes.
   */
  public boolean isExcludedCopyAhead(List<Answer> answers) {

    List<Answer> voters = answers.stream().filter(it -> shard.voters().contains(it.node)).toList();
    return !hasOwnDataOfHalf(answers)
        && answers.stream()
            .filter(it ->
                shard.voters().outOfSync().contains(it.node) && it.progress.appliedOffset() > 0)
            .anyMatch(
                it -> voters.stream().allMatch(voter -> it.progress.isAheadOf(voter.progress)));
  }

  /** Returns whether the old master has answered with every write that it acknowledged. */
  boolean hasCompleteMaster(List<Answer> answers) {
    return answers.stream()
        .filter(it -> it.node.equals(shard.master()))
        .anyMatch(
            it -> isTrusted(it) || hasKeptPromise(it) || policy(it).wantsDisk() && hasOwnAof(it));
  }

  private long trusted(List<Answer> answers) {
    return answers.stream().filter(this::isTrusted).count();
  }

  /**
   * A replica's files prove nothing if the policy lets the master go on without the voters, because
   * the replica may have been stopped for hours.
   */
  private boolean isTrusted(Answer answer) {
    ReplicationProgress progress = answer.progress;
    return progress.isTrusted(shard, answer.node, answer.incarnation)
        && (progress.intact()
            || shard.isMaster(answer.node, progress.predecessor())
            || policy(answer).countsCopies());
  }

  private ConfirmPolicy policy(Answer answer) {
    return monitor
        .copy(shard.name(), answer.node)
        .flatMap(CopyFailureDetector::reportedCondition)
        .map(CopyCondition::policy)
        .orElse(ConfirmPolicy.NO);
  }

  /**
   * Returns whether every answering copy lacks writes that the master acknowledged while it was cut
   * off from its replicas. The master's disk then holds writes that a failover must not lose.
   */
  private boolean lacksSoloWrites(List<Answer> answers) {
    long soloOffset = soloOffset();
    return soloOffset > 0
        && retention() == Retention.DISK
        && answers.stream().allMatch(answer -> answer.progress.appliedOffset() < soloOffset);
  }

  long soloOffset() {
    return lastMasterCondition().map(CopyCondition::soloOffset).orElse(0L);
  }

  Optional<CopyCondition> lastMasterCondition() {
    return monitor
        .copy(shard.name(), shard.master())
        .flatMap(CopyFailureDetector::conditionAsMaster);
  }

  /**
   * Returns the copies that have not answered and may hold data. A stopped copy without files holds
   * none, but it may have saved its first snapshot after its last report. It therefore gets time to
   * restart if the alternative is an empty master.
   */
  public List<CopyFailureDetector> absent(List<Answer> answers, long nowMs) {
    boolean mayHaveFiles =
        retention() == Retention.DISK || trusted(answers) == 0 && !isOverdue(nowMs);
    return copies()
        .filter(copy -> answers.stream().noneMatch(it -> it.node.equals(copy.copy().node())))
        .filter(copy -> mayHaveFiles || !copy.isRefused())
        .toList();
  }

  /** Returns the recorded retention, or a higher one that a copy has reported since. */
  Retention retention() {
    return copies()
        .flatMap(copy -> copy.reportedCondition().stream())
        .map(CopyCondition::retention)
        .reduce(shard.retention(), Retention::max);
  }

  boolean isUncleanElectionDue(long nowMs) {
    return uncleanElectionAfterMs() > 0 && isDownFor(uncleanElectionAfterMs(), nowMs);
  }

  boolean isOverdue(long nowMs) {
    return isDownFor(config.failoverTimeoutMs(), nowMs);
  }

  private boolean isDownFor(long durationMs, long nowMs) {
    long sinceMs = monitor.downQuorum().sinceMs(shard);
    return sinceMs >= 0 && nowMs - sinceMs >= durationMs;
  }

  Stream<CopyFailureDetector> copies() {
    return monitor.copies(shard);
  }

  public int majorityElectionAfterMs() {
    return monitor.desiredState().get(AgreedSetting.MAJORITY_ELECTION_AFTER_MS);
  }

  private int uncleanElectionAfterMs() {
    return monitor.desiredState().get(AgreedSetting.UNCLEAN_ELECTION_AFTER_MS);
  }
}
