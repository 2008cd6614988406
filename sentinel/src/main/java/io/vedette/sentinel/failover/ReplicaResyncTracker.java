package io.vedette.sentinel.failover;

import io.vedette.control.message.HealthReport;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.MemberNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the replicas after a promotion until they replicate from the new master, and emits
 * progress events.
 */
public final class ReplicaResyncTracker {
  private static final class Progress {
    final Shard shard;
    final long sinceMs;
    final Set<String> connecting = new HashSet<>();
    final Set<String> done = new HashSet<>();

    Progress(Shard shard, long sinceMs) {
      this.shard = shard;
      this.sinceMs = sinceMs;
    }
  }

  private final Map<String, Progress> shards = new HashMap<>();
  private final int timeoutMs;

  public ReplicaResyncTracker(int timeoutMs) {
    this.timeoutMs = timeoutMs;
  }

  /** Whether this shard's replicas are still switching to the new master. */
  public boolean isInProgress(String shard) {
    return shards.containsKey(shard);
  }

  public void begin(Shard shard, String formerMaster, long nowMs, Outbox out) {
    Progress progress = new Progress(shard, nowMs);
    out.emit("+failover-state-reconf-slaves", MemberNames.master(shard));
    for (CopyLocation replica : shard.replicas()) {
      if (!replica.node().equals(formerMaster)) {
        out.emit("+slave-reconf-sent", MemberNames.replica(shard, replica));
      } else {
        progress.done.add(replica.node());
      }
    }
    shards.put(shard.name(), progress);
  }

  public void tick(Topology committed, HealthMonitor monitor, long nowMs, Outbox out) {
    for (Iterator<Progress> all = shards.values().iterator(); all.hasNext(); ) {
      Progress progress = all.next();
      Optional<Shard> current = committed.shard(progress.shard.name());
      if (current.isEmpty() || current.get().epoch() != progress.shard.epoch()) {
        all.remove();
      } else if (follow(progress, monitor, out)) {
        out.emit("+failover-end", MemberNames.master(progress.shard));
        all.remove();
      } else if (nowMs - progress.sinceMs >= timeoutMs) {
        out.emit("+failover-end-for-timeout", MemberNames.master(progress.shard));
        all.remove();
      }
    }
  }

  private static boolean follow(Progress progress, HealthMonitor monitor, Outbox out) {
    Shard shard = progress.shard;
    boolean all = true;
    for (CopyLocation replica : shard.replicas()) {
      Optional<CopyFailureDetector> seen = monitor.copy(shard.name(), replica.node());
      if (progress.done.contains(replica.node()) || seen.isEmpty() || seen.get().isDown()) {
        continue;
      }
      Optional<HealthReport> report = seen.get().report();
      boolean hasAdoptedEpoch = report.isPresent() && report.get().epoch() >= shard.epoch();
      if (hasAdoptedEpoch && progress.connecting.add(replica.node())) {
        out.emit("+slave-reconf-inprog", MemberNames.replica(shard, replica));
      }
      if (hasAdoptedEpoch
          && report.get().linkUp()
          && report.get().progress().dataEpoch() >= shard.epoch()) {
        progress.done.add(replica.node());
        out.emit("+slave-reconf-done", MemberNames.replica(shard, replica));
      } else {
        all = false;
      }
    }
    return all;
  }
}
