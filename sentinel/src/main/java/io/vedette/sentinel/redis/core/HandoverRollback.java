package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;

/**
 * Restores the roles after a failed {@link PlannedHandover}, and repeats each command until INFO
 * confirms it. The master comes first, so that the two servers do not replicate from each other.
 */
final class HandoverRollback {
  private static final long QUERY_INTERVAL_MS = 100;

  private final SentinelContext context;
  private final MonitoredMaster master;
  private final InstanceCommands commands;
  private final RedisInstance successor;
  private final boolean mayBeDemoted;
  private long lastCommandMs;

  HandoverRollback(
      SentinelContext context,
      MonitoredMaster master,
      InstanceCommands commands,
      RedisInstance successor,
      boolean mayBeDemoted) {
    this.context = context;
    this.master = master;
    this.commands = commands;
    this.successor = successor;
    this.mayBeDemoted = mayBeDemoted;
    this.lastCommandMs = context.nowMs;
  }

  /** Sends the next command, and returns whether the rollback is complete. */
  boolean advance() {
    RedisInstance former = master.server;
    if (mayBeDemoted && !refreshInfo(former)) {
      return false;
    }
    if (master.replicatesFrom(former, successor)) {
      if (!mayBeDemoted) {
        // Another sentinel has completed the same handover.
        return true;
      }
      reconfigure(former, null);
      return false;
    }
    if (successor.isDown()) {
      return true;
    }
    if (!refreshInfo(successor)) {
      return false;
    }
    if (successor.info.isMaster()) {
      reconfigure(successor, master.announced());
      return false;
    }
    return true;
  }

  /** Returns whether the server's INFO is newer than the last command, and requests it if not. */
  private boolean refreshInfo(RedisInstance server) {
    boolean isFresh = server.hasInfoSince(lastCommandMs + 1);
    if (!isFresh
        && server.link.awaited.isEmpty()
        && context.nowMs - server.infoAskedMs >= QUERY_INTERVAL_MS) {
      commands.requestInfo(server);
    }
    return isFresh;
  }

  private void reconfigure(RedisInstance server, Endpoint leader) {
    lastCommandMs = context.nowMs;
    commands.sendReplicaOf(server, leader, _ -> {});
  }
}
