package io.vedette.control.lease;

import io.vedette.control.message.CopyActivity;
import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.Heartbeat;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Answers a sentinel's checks of one shard copy without the copy's thread. The copy publishes its
 * report at every tick, or confirms it while idle, and the answer is that report with the current
 * time. This serves two cases: routine {@link Heartbeat}s, which should not wake the copy, and
 * single checks that wait behind a long command.
 *
 * <p>Lease safety is not affected. A grant counts from the echoed timestamp, which is taken before
 * the sentinel receives the report, no matter which thread takes it or how late the copy collects
 * the grant. Fence requests and topology updates are never answered here. Thread-safe.
 */
public final class HeartbeatResponder {
  /** A copy that has not published for this long is busy. */
  public static final int BUSY_MS = 200;

  /** A copy hangs if it has not published for this long and its thread waits or sleeps. */
  public static final int MAX_BUSY_MS = 10_000;

  /**
   * A copy whose thread is still running counts as hung only after this long. The cause is a long
   * command or a shortage of CPU time, which a failover would only repeat on the next master.
   */
  public static final int MAX_RUNNING_MS = 60_000;

  /** An idle sentinel checks a replica every 400 ms. Both times shrink with a lease below 1 s. */
  private static final int MAX_SILENCE_MS = 450;

  /** Why the copy does not answer. Each variant of its last report has a revision of its own. */
  private enum Delay {
    BUSY,
    DISK_SLOW,
    DISK_STALLED,
    DISK_FAILED;

    CopyCondition applyTo(CopyCondition condition) {
      return switch (this) {
        case BUSY -> condition.asBusy();
        case DISK_SLOW -> condition.with(DiskHealth.SLOW, CopyActivity.BUSY);
        case DISK_STALLED -> condition.with(DiskHealth.STALLED, CopyActivity.BUSY);
        // The sentinels would wait for a busy copy instead of excluding it.
        case DISK_FAILED -> condition.with(DiskHealth.FAILED, CopyActivity.IDLE);
      };
    }
  }

  private static final int REVISIONS_PER_REPORT = 1 + Delay.values().length;

  /** The newest grant of each sentinel that the copy may not have seen yet. */
  private final Map<Endpoint, HealthCheck> grants = new HashMap<>();

  /**
   * A sentinel's last check.
   *
   * @param epoch the shard's epoch
   * @param overdueMs when the sentinel counts as silent
   */
  private record Contact(long epoch, long overdueMs) {}

  private final Map<Endpoint, Contact> contacts = new HashMap<>();

  /** When each sentinel's oldest unanswered check was left to the copy. */
  private final Map<Endpoint, Long> forwardedMs = new HashMap<>();

  /** The last published state; null before the first. */
  private HealthReport state;

  /** The last published state together with its revision. */
  private HealthReport published;

  private LoopWriteMonitor writes = new LoopWriteMonitor();

  /**
   * The epoch of the last fence that arrived while a write blocked the copy's thread; 0 if there is
   * none.
   */
  private long missedFenceEpoch;

  /** Whether the sentinels have since appointed another copy in that epoch or a later one. */
  private boolean hasOtherMaster;

  private final Predicate<Thread> isRunning;
  private final Supplier<LoopWriteMonitor> monitorOfLoop;
  private Thread publisher;
  private boolean isSuspended;
  private long publishedMs;

  private long lastGrantMs = Long.MIN_VALUE;

  public HeartbeatResponder() {
    this(thread -> thread.getState() == Thread.State.RUNNABLE);
  }

  /** For a simulation, which decides whether the copy's thread runs or is blocked. */
  public HeartbeatResponder(Predicate<Thread> isRunning) {
    this(isRunning, LoopWriteMonitor::ofCurrentThread);
  }

  /** For a simulation in which several event loops share a thread. */
  public HeartbeatResponder(Predicate<Thread> isRunning, Supplier<LoopWriteMonitor> monitorOfLoop) {
    this.isRunning = isRunning;
    this.monitorOfLoop = monitorOfLoop;
  }

  /** Records the copy's current report and returns its revision. */
  public synchronized long publish(HealthReport report) {
    publisher = Thread.currentThread();
    writes = monitorOfLoop.get();
    missedFenceEpoch = 0;
    hasOtherMaster = false;
    publishedMs = report.clockMs();
    if (report.seq() > 0) {
      forwardedMs.clear();
    }
    isSuspended = false;
    HealthReport current = report.state();
    if (!current.equals(state)) {
      // Start from the random incarnation, so that two processes do not use the same revisions.
      long previous = state == null ? report.incarnation() : published.revision();
      state = current;
      published = current.withRevision(previous + REVISIONS_PER_REPORT);
    }
    return published.revision();
  }

  /** Records that the copy's thread runs and that its last report is still current. */
  public synchronized void republish(long nowMs) {
    publishedMs = nowMs;
  }

  /**
   * Handles a check that the copy does not receive, because it is part of a heartbeat.
   *
   * @param nowMs the clock that the copy's own reports carry
   * @return the answer; empty if the copy has not started or hangs
   */
  public synchronized Optional<HealthReport> onHeartbeat(HealthCheck check, long nowMs) {
    long silenceMs = (long) Math.min(check.leaseMs(), 1_000) * MAX_SILENCE_MS / 1_000;
    contacts.put(check.from(), new Contact(check.epoch(), nowMs + silenceMs));
    if (check.leaseEchoMs() >= 0) {
      grants.put(check.from(), check);
      lastGrantMs = nowMs;
    }
    if (state == null || isSuspended) {
      return Optional.empty();
    }
    return currentReport(nowMs).map(report -> report.at(check.seq(), nowMs));
  }

  private Optional<HealthReport> currentReport(long nowMs) {
    long blockedMs = writes.sampleBlockedMs(nowMs);
    if (blockedMs < DiskHealth.SLOW_MS) {
      return isHung(nowMs)
          ? Optional.empty()
          : Optional.of(nowMs - publishedMs >= BUSY_MS ? delayedReport(Delay.BUSY) : published);
    }
    if (!hasOtherMaster && (missedFenceEpoch > 0 || blockedMs >= MAX_RUNNING_MS)) {
      return Optional.empty();
    }
    if (hasOtherMaster || blockedMs >= DiskHealth.FAILED_MS) {
      return Optional.of(delayedReport(Delay.DISK_FAILED));
    }
    return Optional.of(
        delayedReport(blockedMs >= DiskHealth.STALLED_MS ? Delay.DISK_STALLED : Delay.DISK_SLOW));
  }

  /**
   * Handles a fence for a change of master. A copy whose write has stalled cannot answer it, so it
   * stops answering heartbeats until the sentinels have elected a master without it. If all disks
   * stall, the sentinels send no fence.
   */
  public synchronized void onFence(long epoch, long nowMs) {
    if (writes.sampleBlockedMs(nowMs) >= DiskHealth.STALLED_MS
        && epoch > Math.max(missedFenceEpoch, state.epoch())) {
      missedFenceEpoch = epoch;
      hasOtherMaster = false;
    }
  }

  /** Handles the copy's shard in a topology that the copy may be unable to receive. */
  public synchronized void onTopology(Shard shard) {
    if (missedFenceEpoch > 0 && shard.epoch() >= missedFenceEpoch) {
      hasOtherMaster = !shard.master().equals(state.node());
    }
  }

  /** Answers nothing until the next {@link #publish}. */
  public synchronized void suspend() {
    isSuspended = true;
  }

  /** Counts the sentinels whose last check named no newer epoch than this one. */
  public synchronized long sentinelsUpTo(long epoch) {
    return contacts.values().stream().filter(it -> it.epoch <= epoch).count();
  }

  /** Returns whether checks still arrive from a majority of the lease's sentinels. */
  public synchronized boolean hearsMajority(Lease lease, long nowMs) {
    return contacts.entrySet().stream()
            .filter(it -> lease.isVoter(it.getKey()) && nowMs < it.getValue().overdueMs)
            .count()
        >= lease.majority();
  }

  private boolean isHung(long nowMs) {
    long silentMs = nowMs - publishedMs;
    return silentMs >= MAX_RUNNING_MS || silentMs >= MAX_BUSY_MS && !isRunning.test(publisher);
  }

  private HealthReport delayedReport(Delay delay) {
    return published
        .with(published.more().with(delay.applyTo(published.condition())))
        .withRevision(published.revision() + 1 + delay.ordinal());
  }

  /**
   * Handles a single check. Returns an answer only if the copy is too busy to give its own, or if
   * an earlier check is overdue. Checks reach the copy through its node's actor, which can be
   * delayed too.
   */
  public synchronized Optional<HealthReport> onCheck(HealthCheck check, long nowMs) {
    Optional<HealthReport> answer = onHeartbeat(check, nowMs);
    long oldestMs = forwardedMs.computeIfAbsent(check.from(), _ -> nowMs);
    if (nowMs - Math.min(publishedMs, oldestMs) < BUSY_MS) {
      return Optional.empty();
    }
    forwardedMs.remove(check.from());
    return answer;
  }

  /** Adds the grants that have arrived since the last call to the copy's lease. */
  public synchronized void renew(Lease lease, long nowMs) {
    // The caller may have read the clock before these grants arrived.
    long latestMs = Math.max(nowMs, lastGrantMs);
    for (HealthCheck grant : grants.values()) {
      lease.onGrant(grant.from(), grant.epoch(), grant.leaseEchoMs(), grant.leaseMs(), latestMs);
    }
    grants.clear();
  }
}
