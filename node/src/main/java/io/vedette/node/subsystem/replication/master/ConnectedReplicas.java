package io.vedette.node.subsystem.replication.master;

import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.node.subsystem.aof.backlog.BacklogEvent;
import io.vedette.node.subsystem.replication.common.Downstream;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import io.vedette.node.subsystem.replication.common.SpillEvent;
import io.vedette.protocol.resp.CommandText;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.snapshot.SnapshotSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Manages the replicas of a shard copy, from the first REPLCONF to the live stream. A replica can
 * have replicas of its own. Confined to the shard's thread.
 */
public final class ConnectedReplicas implements Downstream {
  private static final byte[] GETACK = CommandText.of("REPLCONF", "GETACK", "*");

  /**
   * How long a backup client may stop reading while a replica waits for a snapshot, or while the
   * backup's lag exceeds the backlog.
   */
  private static final long MAX_STALL_MS = 5_000;

  /** How long a backup client may stop reading its snapshot while no replica is waiting. */
  static final long MAX_SNAPSHOT_STALL_MS = 20_000;

  /** How long a replica or an importing shard waits for a backup that makes progress. */
  private static final long MAX_SNAPSHOT_WAIT_MS = 30_000;

  private final ReplicationSettings settings;
  private final ReplicationLog log;
  private final ReplicationPort port;
  private final Map<Long, ConnectedReplica> members = new LinkedHashMap<>();
  private final AofCatchUpStarter catchUps;
  private final FullResyncs fullResyncs;
  private final PartialResyncs partialResyncs;
  private final WriteThrottle throttle;
  private final ReplicaOffsets offsets;

  private long lastKeepAliveMs;
  private long logOffsetSeen;
  private long logOffsetAtTick;

  public ConnectedReplicas(
      ReplicationSettings settings,
      ReplicationLog log,
      ReplicationHistory history,
      ReplicationPort port,
      SnapshotSource snapshots,
      RandomGenerator random) {
    this.settings = settings;
    this.log = log;

    this.port = port;
    this.offsets = new ReplicaOffsets(members.values(), settings);
    this.throttle = new WriteThrottle(settings, log, port);
    this.catchUps = new AofCatchUpStarter(log, port);
    this.fullResyncs = new FullResyncs(settings, log, history, port, snapshots, random, members);
    this.partialResyncs =
        new PartialResyncs(settings, log, history, port, catchUps, fullResyncs, this::close);
  }

  /** Sets the supplier of the AOF's location, which is empty unless the AOF matches the log. */
  public void backlogFiles(Supplier<Optional<AofLocation>> place) {
    catchUps.files(place);
  }

  /** Sets the source of the memory that the process has left for data and logs. */
  public void freeMemory(LongSupplier bytes) {
    throttle.setFreeMemory(bytes);
  }

  public ReplicaOffsets offsets() {
    return offsets;
  }

  /** Whether writes must wait, so that a lagging replica can catch up. */
  public boolean throttlesWrites() {
    return throttle.isHolding();
  }

  public long throttledMs() {
    return throttle.heldMs();
  }

  /** Sets the action that runs right after a snapshot of some slots has started. */
  public void onSlotSnapshot(Runnable action) {
    fullResyncs.onSlotSnapshot(action);
  }

  /** Returns a session's replica, registering it on first use. */
  ReplicaProgress member(long sessionId, String remoteHost, ClientSocket socket, long nowMs) {
    return members.computeIfAbsent(
            sessionId,
            id -> new ConnectedReplica(new ReplicaProgress(id, remoteHost, nowMs), socket))
        .progress;
  }

  /** Returns a session's replica, or null. */
  public ReplicaProgress progress(long sessionId) {
    ConnectedReplica member = members.get(sessionId);
    return member == null ? null : member.progress;
  }

  /** Returns the link of a session whose PSYNC was accepted. */
  public ChildActorsAdapter.Child<ReplicaLinkMessage> link(long sessionId) {
    return members.get(sessionId).link();
  }

  /** Starts the link for a replica, and chooses between a partial and a full resync. */
  void psync(
      long sessionId,
      ClientSocket socket,
      String requestedReplId,
      long requestedOffset,
      long nowMs) {
    ConnectedReplica member = members.get(sessionId);
    member.setLink(port.openReplicaLink(sessionId, socket));
    replaceEarlier(member);
    log.keepBacklog();
    partialResyncs.begin(member, requestedReplId, requestedOffset, nowMs);
  }

  /** Starts the snapshot of a backup; returns false while another snapshot is in progress. */
  boolean snapshotAtCut(long sessionId, ClientSocket socket, CutSnapshot cut, long nowMs) {
    if (!fullResyncs.isIdle()) {
      return false;
    }
    ConnectedReplica member = members.get(sessionId);
    member.setLink(port.openReplicaLink(sessionId, socket));
    fullResyncs.beginAtCut(member, cut, nowMs);
    return true;
  }

  /**
   * Closes any earlier connection of a replica that has reconnected, even if TCP still has it open.
   */
  private void replaceEarlier(ConnectedReplica member) {
    String runId = member.progress.runId();
    String node = member.progress.node();
    for (ConnectedReplica other : List.copyOf(members.values())) {
      boolean isSameCopy =
          !runId.isEmpty() && other.progress.runId().equals(runId)
              || !node.isEmpty() && other.progress.node().equals(node);
      if (other != member && isSameCopy) {
        port.logInfo(
            "Replica " + other.describe() + " reconnected; closing its previous connection");
        close(other);
      }
    }
  }

  public void onBacklog(BacklogEvent event, long nowMs) {
    ConnectedReplica member = members.get(event.reader());
    if (member != null && member.catchUp != null) {
      partialResyncs.onBacklog(member, event, nowMs);
    }
  }

  public void onSpill(long sessionId, SpillEvent event) {
    ConnectedReplica member = members.get(sessionId);
    if (member == null || member.spill == null) {
      return;
    }
    switch (event) {
      case SpillEvent.Written _ -> member.spill.onWritten();
      case SpillEvent.Read(byte[] bytes) -> member.spill.onRead(bytes);
      case SpillEvent.Full(String reason) -> {
        port.logWarning(
            "Keeping the stream for replica "
                + member.describe()
                + " in memory, because its file cannot grow: "
                + reason);
        member.spill.onFull();
      }
      case SpillEvent.ReadFailed(String reason) -> {
        onLinkDown(new ReplicationMessage.ReplicaLinkDown(sessionId, reason));
        return;
      }
    }
    member.sendSpilled();
    spillIfBehind(member);
  }

  /**
   * Moves a syncing replica's pending stream to a file once it exceeds a quarter of the backlog.
   * The backlog is in memory anyway, and no output buffer limit is smaller than the backlog.
   */
  private void spillIfBehind(ConnectedReplica member) {
    LogReader cursor = member.progress.reader();
    long keptBytes = log.backlogBytes() / 4;
    if (member.spill == null
        && member.maySpill()
        && cursor != null
        && !cursor.isClosed()
        && cursor.lagBytes() > keptBytes) {
      member.spill = new LogSpill(cursor, member, port.openSpillFile(member.progress.sessionId()));
    }
    if (member.spill != null) {
      member.spill.spillDownTo(keptBytes);
    }
  }

  public void onPayloadSent(ReplicationMessage.PayloadSent sent) {
    ConnectedReplica member = members.get(sent.sessionId());
    if (member == null) {
      return;
    }
    boolean wasFull = !member.hasCapacity();
    member.onPayloadSent(sent.bytes());
    if (member.catchUp != null) {
      member.catchUp.pull();
    } else if (member.spill != null && member.progress.state() == ReplicaProgress.State.ONLINE) {
      member.sendSpilled();
    } else if (wasFull && member.hasCapacity()) {
      fullResyncs.resume();
    }
  }

  /** Whether the replica of a session has sent an acknowledgment on its current link. */
  public boolean hasAcknowledged(long sessionId) {
    ConnectedReplica member = members.get(sessionId);
    return member != null && member.progress.hasAcknowledged();
  }

  /** Records an acknowledgment. Returns false if its link is closed or belongs to a backup. */
  public boolean recordAck(ReplicationMessage.ReplicaAck ack, AckGate gate, long nowMs) {
    ConnectedReplica member = members.get(ack.sessionId());
    if (member == null || member.progress.state() != ReplicaProgress.State.ONLINE) {
      return false;
    }
    member.startStream();
    if (member.progress.isBackup()) {
      return false;
    }
    gate.judge(member.progress);
    member.progress.acknowledged(ack, log.offset(), nowMs);
    return true;
  }

  public void onLinkDown(ReplicationMessage.ReplicaLinkDown down) {
    ConnectedReplica member = members.get(down.sessionId());
    if (member != null) {
      port.logWarning("Disconnecting replica " + member.describe() + ": " + down.reason());
      close(member);
    }
  }

  /** Forgets the replica of a session that has ended, if there is one. */
  public void disconnected(long sessionId) {
    ConnectedReplica member = members.remove(sessionId);
    if (member != null && member.hasLink()) {
      close(member);
    }
  }

  /** Closes a link. The replica stops counting at once, not only when its socket has closed. */
  private void close(ConnectedReplica member) {
    members.remove(member.progress.sessionId());
    fullResyncs.remove(member.progress.sessionId());
    member.close();
    if (member.progress.state() != ReplicaProgress.State.ANNOUNCED) {
      port.logInfo("Connection with replica " + member.describe() + " lost");
    }
  }

  /**
   * Disconnects all replicas, so that they reconnect and learn the new history or epoch. A replica
   * that is still in its handshake stays, unless it has already been told the old epoch.
   */
  @Override
  public void closeAll() {
    fullResyncs.forgetAll();
    for (ConnectedReplica member : List.copyOf(members.values())) {
      if (member.hasLink() || member.progress.knownEpoch() != 0) {
        members.remove(member.progress.sessionId());
        member.close();
        port.logInfo("Disconnected replica " + member.describe() + " to make it resynchronize");
      }
    }
  }

  /** Asks the replicas to acknowledge their offsets now. */
  public void requestAcks() {
    log.appendControl(GETACK);
    notifyLinks();
  }

  @Override
  public void notifyLinks() {
    if (log.offset() != logOffsetSeen) {
      for (ConnectedReplica member : members.values()) {
        member.onLogAppended(logOffsetSeen);
        spillIfBehind(member);
      }
      logOffsetSeen = log.offset();
    }
  }

  public void tick(int streamDatabase, boolean streamIsOurs, long nowMs) {
    if (logOffsetSeen < logOffsetAtTick) {
      // A stalled disk must not keep a group commit from the replicas.
      notifyLinks();
    }
    logOffsetAtTick = log.offset();
    fullResyncs.tick(streamDatabase, streamIsOurs, nowMs);
    boolean keepAlive = nowMs - lastKeepAliveMs >= 1000;
    boolean needsThrottle = false;
    for (ConnectedReplica member : List.copyOf(members.values())) {
      ReplicaProgress progress = member.progress;
      needsThrottle |= streamIsOurs && throttle.checkNeededFor(member, nowMs);
      if (progress.tooSlow(settings.outputLimit, log.backlogBytes(), nowMs)) {
        port.logInfo(
            "Replica " + member.describe() + " exceeded its output buffer limit, disconnecting");
        close(member);
      } else if (progress.isTimedOut(settings.timeoutMs, nowMs)
          || member.updateStalledMs(nowMs) > settings.timeoutMs) {
        port.logInfo("Disconnecting timed out replica " + member.describe());
        close(member);
      } else if (progress.isBackup() && checkBackupTooSlow(member, nowMs)) {
        port.logWarning("Disconnecting slow backup connection " + member.describe());
        close(member);
      } else if (keepAlive && progress.awaitsPayload()) {
        member.link().tell(ReplicaLinkMessage.KeepAlive.INSTANCE);
      }
    }
    if (keepAlive) {
      lastKeepAliveMs = nowMs;
    }
    throttle.update(needsThrottle, nowMs);
  }

  /** Returns until when no replica needs a tick. */
  public long idleUntilMs() {
    long untilMs = throttle.isHolding() ? TickPacer.BUSY : TickPacer.IDLE;
    long maxSilenceMs = Math.min(settings.minReplicasMaxLagMs, settings.timeoutMs);
    for (ConnectedReplica member : members.values()) {
      untilMs = Math.min(untilMs, member.idleUntilMs(log.writtenOffset(), maxSilenceMs));
    }
    return untilMs;
  }

  /**
   * Whether a backup client is too slow to keep. A slow backup keeps old values or the log in
   * memory, and blocks other snapshots.
   */
  private boolean checkBackupTooSlow(ConnectedReplica backup, long nowMs) {
    if (backup.progress.state() == ReplicaProgress.State.RECEIVING) {
      boolean isBlocking = fullResyncs.hasWaitingReplica();
      return backup.updateBlockingMs(isBlocking, nowMs) > MAX_SNAPSHOT_WAIT_MS
          || backup.updateStalledMs(nowMs) > (isBlocking ? MAX_STALL_MS : MAX_SNAPSHOT_STALL_MS);
    }
    LogReader cursor = backup.progress.reader();
    if (cursor == null) {
      return false;
    }
    long stalledMs =
        backup.catchUp == null ? backup.updateUnreadMs(nowMs) : backup.updateStalledMs(nowMs);
    return stalledMs > MAX_STALL_MS && cursor.lagBytes() > log.backlogBytes()
        || throttle.exceedsFreeMemory(cursor);
  }

  /** Returns the memory of the snapshot payload that waits for the slowest replica. */
  public long unsentSnapshotBytes() {
    long bytes = 0;
    for (ConnectedReplica member : members.values()) {
      bytes = Math.max(bytes, member.unsentBytes());
    }
    return bytes;
  }

  /** Like {@link #abortTransfer}, because the snapshot keeps too much in memory. */
  public void abortTransferForMemory() {
    if (fullResyncs.isTransferring()) {
      port.logWarning(
          "Aborting a full resync: the replica reads too slowly, and the old values that it needs"
              + " no longer fit in memory");
      abortTransfer();
    }
  }

  /** Aborts the snapshot transfer, if any. Its replicas reconnect and retry. */
  public void abortTransfer() {
    fullResyncs.abort();
  }

  /** Whether any replica or importing shard lags by more than this many bytes. */
  public boolean isAnyBehind(long bytes) {
    for (ConnectedReplica member : members.values()) {
      LogReader reader = member.progress.reader();
      if (reader != null && reader.lagBytes() > bytes && !member.progress.isBackup()) {
        return true;
      }
    }
    return false;
  }

  /** Whether a peer other than the shard's copies follows the stream, such as the archiver. */
  public boolean hasExternalFollower() {
    for (ConnectedReplica member : members.values()) {
      ReplicaProgress progress = member.progress;
      if (progress.reader() != null && !progress.isShardCopy() && !progress.wantsSnapshotOnly()) {
        return true;
      }
    }
    return false;
  }

  /** Whether any replica has asked for data. */
  public boolean isFollowed() {
    for (ConnectedReplica member : members.values()) {
      if (member.progress.state() != ReplicaProgress.State.ANNOUNCED) {
        return true;
      }
    }
    return false;
  }

  /** The replicas that asked for data, in order of arrival. */
  public Collection<ReplicaProgress> attached() {
    List<ReplicaProgress> attached = new ArrayList<>(members.size());
    for (ConnectedReplica member : members.values()) {
      ReplicaProgress progress = member.progress;
      if (progress.state() != ReplicaProgress.State.ANNOUNCED && progress.isReplica()) {
        attached.add(progress);
      }
    }
    return attached;
  }

  public long fullResyncs() {
    return fullResyncs.begun();
  }

  public long partialResyncs() {
    return partialResyncs.accepted();
  }

  public long refusedPartialResyncs() {
    return partialResyncs.refused();
  }
}
