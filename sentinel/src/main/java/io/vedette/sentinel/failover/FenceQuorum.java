package io.vedette.sentinel.failover;

import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.Shard;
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
 * ReplicationProgress#isTrusted trusted}, one of them has it. Otherwise any copy may be its last
 * holder, so the election waits for every copy that may hold data.
 */
public record FenceQuorum(SentinelConfig config, HealthMonitor monitor, Shard shard) {
  public enum Verdict {
    /** The voters that answered hold every confirmed write. */
    TRUSTED_HALF,
    /** The copies that answered hold everything that still exists. */
    ALL_COPIES,
    /** An absent copy may hold more, but the shard is not to wait any longer. */
    TIMED_OUT,
    WAIT
  }

  /** What a copy has answered, or would answer according to its last report. */
  public record Answer(String node, long incarnation, ReplicationProgress progress) {}

  public Verdict judge(List<Answer> answers, long nowMs) {
    if (trusted(answers) >= shard.voters().half() && !lacksSoloWrites(answers)) {
      return Verdict.TRUSTED_HALF;
    }
    if (answers.isEmpty()) {
      return Verdict.WAIT;
    }
    List<CopyFailureDetector> absent = absent(answers, nowMs);
    if (absent.isEmpty() && !isExcludedCopyAhead(answers)) {
      return Verdict.ALL_COPIES;
    }
    // A copy that is loading or busy will answer.
    boolean areAllDown = absent.stream().allMatch(CopyFailureDetector::isAbsent);
    boolean mayGiveUp =
        isUncleanElectionDue(nowMs)
            || retention() == Retention.CACHE
                && isOverdue(nowMs)
                && answers.size() >= shard.voters().half();
    return areAllDown && mayGiveUp ? Verdict.TIMED_OUT : Verdict.WAIT;
  }

  /**
   * Returns whether a copy that is out of sync is ahead of every voter that has answered. The
   * voters have then lost data, so promoting any of the copies may lose confirmed writes.
   */
  public boolean isExcludedCopyAhead(List<Answer> answers) {
    List<Answer> voters = answers.stream().filter(it -> shard.voters().contains(it.node)).toList();
    return answers.stream()
        .filter(
            it -> shard.voters().outOfSync().contains(it.node) && it.progress.appliedOffset() > 0)
        .anyMatch(it -> voters.stream().allMatch(voter -> it.progress.isAheadOf(voter.progress)));
  }

  private long trusted(List<Answer> answers) {
    return answers.stream()
        .filter(it -> it.progress.isTrusted(shard, it.node, it.incarnation))
        .count();
  }

  /**
   * Returns whether every answering copy lacks writes that the master acknowledged while it was cut
   * off from its replicas. Its disk then holds more than a failover may lose.
   */
  private boolean lacksSoloWrites(List<Answer> answers) {
    long soloOffset = lastMasterCondition().map(CopyCondition::soloOffset).orElse(0L);
    return soloOffset > 0
        && retention() == Retention.DISK
        && answers.stream().allMatch(answer -> answer.progress.appliedOffset() < soloOffset);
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
    return shard.copies().stream().flatMap(it -> monitor.copy(shard.name(), it.node()).stream());
  }

  private int uncleanElectionAfterMs() {
    return monitor.desiredState().get(AgreedSetting.UNCLEAN_ELECTION_AFTER_MS);
  }
}
