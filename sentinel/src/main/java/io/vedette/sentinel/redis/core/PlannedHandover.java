package io.vedette.sentinel.redis.core;

import io.vedette.client.Reply;

/**
 * Keeps a manual failover of a running master from losing acknowledged writes.
 *
 * <p>It pauses the master's writes until the successor has caught up. After the promotion it pauses
 * them again, checks that the master has accepted none in between, and demotes it. Clients learn of
 * the successor only then, so the handover can be undone at any earlier point. A pause expires by
 * itself if this sentinel dies.
 */
final class PlannedHandover {
  /** The outcome of a step. */
  enum Progress {
    WAITING,
    DONE,
    /** The master is unreachable or refuses the pause. */
    CANNOT_PAUSE,
    /** Continuing would lose writes. */
    FAILED
  }

  private static final long MIN_PAUSE_MS = 250;
  private static final long MAX_PAUSE_MS = 5_000;

  /** How often a pause is renewed because too little of it is left for the demotion. */
  private static final int MAX_RENEWALS = 3;

  /** After this much silence the master counts as unreachable, even if it is not down yet. */
  private static final long MAX_SILENCE_MS = 5_000;

  /** A paused master still sends PING to its replicas. Every write is longer. */
  private static final long PING_BYTES = 14;

  private static final long QUERY_INTERVAL_MS = 10;

  /** One CLIENT PAUSE and the commands that follow it on the same connection. */
  private final class Pause {
    final InstanceLink link = former.link;
    final int opening = link.openings();
    final long sentMs = context.nowMs;

    /** When the master had confirmed the pause and reported its offset; -1 until then. */
    long confirmedMs = -1;

    boolean isDemotionSent;

    boolean isConnectionLost() {
      return link != former.link || opening != link.openings();
    }
  }

  private final SentinelContext context;
  private final MonitoredMaster master;
  private final InstanceCommands commands;
  private final RedisInstance former;
  private final RedisInstance successor;
  private final long pauseMs;
  private Pause pause;
  private String refusal;
  private boolean mayBeDemoted;
  private int renewals;

  PlannedHandover(
      SentinelContext context,
      MonitoredMaster master,
      InstanceCommands commands,
      RedisInstance successor) {
    this.context = context;
    this.master = master;
    this.commands = commands;
    this.former = master.server;
    this.successor = successor;
    // A pause blocks the other sentinels' hello messages, and their pings behind them. Both pauses
    // together must therefore end well before those sentinels consider the master down.
    this.pauseMs = Math.clamp(master.settings.downAfterMs / 3, MIN_PAUSE_MS, MAX_PAUSE_MS);
  }

  /** Starts or renews the pause, and requests the offset at which the master has stopped. */
  void pauseWrites() {
    Pause next = new Pause();
    pause = next;
    former.isWritePaused = true;
    commands.pauseWrites(former, pauseMs, this::recordRefusal);
    commands.requestInfo(former, () -> next.confirmedMs = context.nowMs);
  }

  private void recordRefusal(Reply reply) {
    if (reply.isError()) {
      refusal = reply.text();
    }
  }

  /** Returns why the master cannot be paused. */
  String obstacle() {
    return refusal == null ? "the master does not answer" : refusal;
  }

  /** Advances the step before the promotion. */
  Progress catchUp() {
    if (refusal != null || isUnreachable()) {
      return Progress.CANNOT_PAUSE;
    }
    if (pause.isConnectionLost()) {
      pauseWrites();
    }
    if (pause.confirmedMs < 0) {
      return Progress.WAITING;
    }
    DatasetStatus wanted = former.info.dataset();
    if (successor.info.dataset().id().equals(wanted.id())
        && successor.info.offset() >= wanted.offset()) {
      return Progress.DONE;
    }
    if (context.nowMs - pause.confirmedMs >= pauseMs) {
      return Progress.FAILED;
    }
    if (successor.link.awaited.isEmpty()
        && context.nowMs - successor.infoAskedMs >= QUERY_INTERVAL_MS) {
      commands.requestInfo(successor);
    }
    return Progress.WAITING;
  }

  /** Advances the step after the promotion. */
  Progress demote() {
    if (successor.isDown() || !successor.info.isMaster() || hasUnreplicatedWrites()) {
      return Progress.FAILED;
    }
    if (!former.info.isMaster()) {
      // Another sentinel may have handed over to a different successor.
      return master.replicatesFrom(former, successor) ? Progress.DONE : Progress.FAILED;
    }
    if (isUnreachable()) {
      return Progress.CANNOT_PAUSE;
    }
    if (refusal != null || renewals > MAX_RENEWALS) {
      return Progress.FAILED;
    }
    boolean isDue = pause.confirmedMs >= 0 && !pause.isDemotionSent && former.link.isOpen();
    long remainingMs = pause.sentMs + pauseMs - context.nowMs;
    if (pause.isConnectionLost()) {
      pauseWrites();
    } else if (isDue && remainingMs < pauseMs / 3) {
      renewals++;
      pauseWrites();
    } else if (isDue) {
      pause.isDemotionSent = true;
      mayBeDemoted = true;
      // If these commands arrive after the pause has expired, the first INFO reveals new writes.
      commands.requestInfo(former);
      commands.sendReplicaOf(former, master.announced(successor), this::recordRefusal);
      commands.requestInfo(former);
    }
    return Progress.WAITING;
  }

  private boolean isUnreachable() {
    return former.isDown() || former.link.silentMs(context.nowMs) > MAX_SILENCE_MS;
  }

  private boolean hasUnreplicatedWrites() {
    DatasetStatus source = former.info.dataset();
    DatasetStatus promoted = successor.info.dataset();
    if (source.id().equals(promoted.id())) {
      // A demoted master keeps its own ID and offset until it has synchronized.
      return false;
    }
    long missingBytes = source.offset() - promoted.forkOffset();
    return !source.id().equals(promoted.previousId())
        || missingBytes > 0 && missingBytes != PING_BYTES;
  }

  boolean mayBeDemoted() {
    return mayBeDemoted;
  }

  /** Starts to give both servers their original roles back. */
  HandoverRollback undo() {
    boolean isDemotionInFlight =
        pause.isDemotionSent && !pause.isConnectionLost() && former.info.isMaster();
    if (isDemotionInFlight || mayBeDemoted && master.replicatesFrom(former, successor)) {
      // This cannot wait for INFO, because a full resync would discard the master's last writes.
      commands.sendReplicaOf(former, null, _ -> {});
    }
    return new HandoverRollback(context, master, commands, successor, mayBeDemoted);
  }

  void resumeWrites() {
    commands.resumeWrites(former);
  }

  /** Ends the handover. A pause that is still in effect expires by itself. */
  void close() {
    former.isWritePaused = false;
  }
}
