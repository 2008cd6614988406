package io.vedette.sentinel.redis.core;

import java.util.Comparator;
import java.util.Optional;

/**
 * Selects the replica to promote: by priority, then replication offset, then run id.
 *
 * <p>A replica that was already promoted by a sentinel that then failed comes first, because it may
 * have accepted writes. A former master that has just returned is not eligible.
 */
final class RedisReplicaSelector {
  /** A replica may have been without its master for so many times what makes a server down. */
  private static final int DOWN_TIMES = 10;

  private static final Comparator<RedisInstance> BEST_FIRST =
      Comparator.<RedisInstance, Boolean>comparing(server -> !server.info.isMaster())
          .thenComparing(server -> server.info.priority())
          .thenComparing(server -> server.info.offset(), Comparator.reverseOrder())
          .thenComparing(server -> server.runId().isEmpty())
          .thenComparing(RedisInstance::runId);

  private RedisReplicaSelector() {}

  static Optional<RedisInstance> best(MonitoredMaster master, SentinelContext context) {
    return master.replicas.values().stream()
        .filter(server -> isGood(server, master, context))
        .min(BEST_FIRST);
  }

  private static boolean isGood(
      RedisInstance server, MonitoredMaster master, SentinelContext context) {
    long nowMs = context.nowMs;
    long masterDownMs = master.server.isDown() ? nowMs - master.server.downSinceMs() : 0;
    return server.link.isOpen()
        && !server.isDown()
        && server.info.priority() != 0
        && server.infoMs >= 0
        && server.hasFollowed
        && nowMs - server.infoMs <= context.validMs(SentinelInterval.INFO_PERIOD)
        && nowMs - server.link.wellMs <= context.validMs(SentinelInterval.PING_PERIOD)
        && server.info.linkDownMs() <= masterDownMs + DOWN_TIMES * master.settings.downAfterMs;
  }
}
