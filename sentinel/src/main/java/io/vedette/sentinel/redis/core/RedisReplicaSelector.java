package io.vedette.sentinel.redis.core;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Selects the replica to promote. All other servers will copy its dataset, so the data comes first;
 * priority, replication offset and run ID decide only among replicas that were replicating.
 *
 * <p>A replica that was already promoted by a sentinel that then failed is preferred, because it
 * may have accepted writes. A former master that has just returned is eligible only if it has data
 * that the master lost.
 */
final class RedisReplicaSelector {
  /** How long a replica's link may have been down, in multiples of down-after-milliseconds. */
  private static final int MAX_LINK_DOWN_FACTOR = 10;

  /** How a replica's dataset relates to the master's, best first. */
  private enum Lineage {
    SAME_HISTORY,
    UNVERIFIED,
    EMPTY
  }

  private RedisReplicaSelector() {}

  /**
   * @param isForced true for SENTINEL FAILOVER, which replaces a master that is down even if no
   *     replica has its data
   */
  static Optional<RedisInstance> best(
      MonitoredMaster master, SentinelContext context, boolean isForced) {
    List<RedisInstance> available =
        master.replicas.values().stream()
            .filter(replica -> isAvailable(replica, master, context))
            .toList();
    List<RedisInstance> candidates = available.stream().filter(master::isBehind).toList();
    if (candidates.isEmpty()) {
      candidates = available.stream().filter(replica -> hasData(replica, master)).toList();
    }
    if (candidates.isEmpty() && isForced && master.server.isDown()) {
      candidates = available;
    }
    if (isForced
        && master.isServing()
        && candidates.stream().anyMatch(replica -> replica.info.linkUp())) {
      // Only a connected replica can catch up.
      candidates = candidates.stream().filter(replica -> replica.info.linkUp()).toList();
    }
    return best(candidates, master.trusted.dataset());
  }

  /** Whether a replica that can be promoted has data that the master lost in a restart. */
  static boolean hasCandidateAhead(MonitoredMaster master, SentinelContext context) {
    return master.replicas.values().stream()
        .anyMatch(replica -> master.isBehind(replica) && isAvailable(replica, master, context));
  }

  private static Optional<RedisInstance> best(List<RedisInstance> candidates, DatasetStatus data) {
    Comparator<RedisInstance> byOffsetDescending =
        Comparator.<RedisInstance, Lineage>comparing(replica -> lineage(replica, data))
            .thenComparing(replica -> !(replica.info.isMaster() && replica.hasFollowed))
            .thenComparingLong(replica -> -replica.info.dataset().offsetIn(data))
            .thenComparing(replica -> !replica.info.wasStreaming())
            .thenComparingLong(replica -> -replica.info.offset())
            .thenComparing(replica -> replica.runId().isEmpty())
            .thenComparing(RedisInstance::runId);
    Optional<RedisInstance> first = candidates.stream().min(byOffsetDescending);
    if (first.isEmpty() || !first.get().info.wasStreaming()) {
      return first;
    }
    Lineage lineage = lineage(first.get(), data);
    return candidates.stream()
        .filter(replica -> replica.info.wasStreaming() && lineage(replica, data) == lineage)
        .min(
            Comparator.<RedisInstance>comparingInt(replica -> replica.info.priority())
                .thenComparing(byOffsetDescending));
  }

  private static Lineage lineage(RedisInstance replica, DatasetStatus master) {
    DatasetStatus own = replica.info.dataset();
    if (own.isRelatedTo(master)) {
      return Lineage.SAME_HISTORY;
    }
    return own.keys() > 0 ? Lineage.UNVERIFIED : Lineage.EMPTY;
  }

  /** Whether promoting a replica preserves as much of the master's dataset as is known to exist. */
  static boolean hasData(RedisInstance replica, MonitoredMaster master) {
    DatasetStatus wanted = master.trusted.dataset();
    if (wanted.id().isEmpty()) {
      // This sentinel started while the master was down.
      return replica.info.dataset().keys() > 0 || replica.info.hasSynced();
    }
    return wanted.keys() == 0 || master.hasCopyOn(replica);
  }

  private static boolean isAvailable(
      RedisInstance server, MonitoredMaster master, SentinelContext context) {
    long nowMs = context.nowMs;
    long masterDownMs = master.server.isDown() ? nowMs - master.server.downSinceMs() : 0;
    if (master.hasRestarted()) {
      // A master that loads its dataset is not down, but its replicas cannot connect.
      masterDownMs = Math.max(masterDownMs, nowMs - master.trustedMs);
    }
    return server.link.isOpen()
        && !server.isDown()
        && server.info.priority() != 0
        && server.infoMs >= 0
        && !server.info.isLoading()
        && (server.hasFollowed || master.isBehind(server))
        && nowMs - server.infoMs <= context.validMs(SentinelInterval.INFO_PERIOD)
        && nowMs - server.link.lastOkPingReplyMs <= context.validMs(SentinelInterval.PING_PERIOD)
        && server.info.linkDownMs()
            <= masterDownMs + MAX_LINK_DOWN_FACTOR * master.settings.downAfterMs;
  }
}
