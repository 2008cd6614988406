package io.vedette.sentinel.redis.core;

import io.vedette.client.Reply;

/**
 * Keeps a master that restarted with less data than a replica from overwriting that replica before
 * a failover promotes it.
 *
 * <p>The guard pauses the master's clients, which include replicas that have not finished their
 * handshake. A pause expires by itself, so a sentinel that dies leaves nothing to undo.
 */
final class MasterRestartGuard {
  /**
   * The duration of one CLIENT PAUSE. It is short, because the pause also delays the command that
   * turns the master into a replica.
   */
  private static final long PAUSE_MS = 1_000;

  /** How long the replicas have to report data that a restarted master lacks. */
  private static final long REPORT_MS = 5_000;

  private final SentinelContext context;
  private final MonitoredMaster master;
  private final InstanceCommands commands;
  private String restartedRunId = "";
  private long restartedMs;
  private long suspectUntilMs;
  private boolean isHolding;
  private long pauseDueMs;
  private boolean isPauseFailureReported;

  MasterRestartGuard(SentinelContext context, MonitoredMaster master, InstanceCommands commands) {
    this.context = context;
    this.master = master;
    this.commands = commands;
  }

  /** Whether the master must be replaced although it answers. */
  boolean isHolding() {
    return isHolding;
  }

  /**
   * Makes the next pause due at once, because the reply to a pending one was lost with the previous
   * connection.
   */
  void onMasterConnected() {
    pauseDueMs = 0;
  }

  /**
   * Updates {@link MonitoredMaster#trusted}, unless a restart may have lost data.
   *
   * @param isNewProcess whether this is the first INFO with this run ID
   */
  void onMasterInfo(boolean isNewProcess) {
    ReplicationStatus info = master.server.info;
    // After a long partition, replacing the master would discard all its writes since the restart.
    boolean isTooLate = isNewProcess && info.uptimeMs() > maxHoldMs();
    if (!master.hasRestarted() || isTooLate) {
      if (!info.isLoading()) {
        master.trustServer();
      }
    } else if (info.isMaster() && !info.isLoading()) {
      if (!info.runId().equals(restartedRunId)) {
        restartedRunId = info.runId();
        restartedMs = context.nowMs;
        suspectUntilMs = context.nowMs + REPORT_MS;
        pauseDueMs = 0;
        master.replicas.values().forEach(commands::requestInfo);
      } else if (context.nowMs >= suspectUntilMs
          || isHolding && context.nowMs - restartedMs > maxHoldMs()) {
        master.trustServer();
      }
    }
  }

  /**
   * Returns the longest time that the master is kept paused. It allows for a leader that dies,
   * after which its voters wait before they start an election.
   */
  private long maxHoldMs() {
    return master.settings.failoverTimeoutMs + 2 * context.ms(SentinelInterval.ELECTION_TIMEOUT);
  }

  /** Starts, renews or ends the pause of the master's clients. */
  void advance() {
    boolean wasHolding = isHolding;
    isHolding = master.hasRestarted() && RedisReplicaSelector.hasCandidateAhead(master, context);
    if (!isHolding) {
      if (master.hasRestarted() && isRestartHarmless()) {
        master.trustServer();
      }
      return;
    }
    suspectUntilMs = context.nowMs + REPORT_MS;
    if (context.nowMs >= pauseDueMs) {
      // The master runs the next pause when this one expires, so only one may be pending.
      pauseDueMs = Long.MAX_VALUE;
      commands.suspendReplication(master.server, PAUSE_MS, this::onPauseReply);
    }
    if (!wasHolding) {
      isPauseFailureReported = false;
      context.warn(master, "+master-lost-data", master.describe());
    }
  }

  private void onPauseReply(Reply reply) {
    pauseDueMs = context.nowMs + PAUSE_MS / 2;
    if (reply.isError() && isHolding && !isPauseFailureReported) {
      isPauseFailureReported = true;
      context.warn(master, "-master-pause-failed", master.describe() + " " + reply.text());
    }
  }

  private boolean isRestartHarmless() {
    return restartedRunId.equals(master.server.runId())
        && !master.server.info.isLoading()
        && master.replicas.values().stream()
            .allMatch(replica ->
                !master.isBehind(replica)
                    && (replica.hasInfoSince(restartedMs) || !replica.link.isOpen()));
  }
}
