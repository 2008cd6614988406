package io.vedette.node.subsystem.replication.master;

import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import io.vedette.protocol.psync.PayloadHeader;
import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotSource;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Schedules full resyncs on a master. Replicas that request one within a short time share a
 * snapshot; later ones share the next. Confined to the shard's thread.
 */
final class FullResyncs {
  private static final long RETRY_MS = 1000;

  private final ReplicationSettings settings;
  private final ReplicationLog log;
  private final ReplicationHistory history;
  private final ReplicationPort port;
  private final SnapshotSource snapshots;
  private final RandomGenerator random;
  private final Map<Long, ConnectedReplica> members;
  private SnapshotTransfer transfer;
  private long dueMs;
  private long begun;
  private Runnable slotSnapshotStarted = () -> {};

  /**
   * @param members the replicas by session ID; the caller owns the map
   */
  FullResyncs(
      ReplicationSettings settings,
      ReplicationLog log,
      ReplicationHistory history,
      ReplicationPort port,
      SnapshotSource snapshots,
      RandomGenerator random,
      Map<Long, ConnectedReplica> members) {
    this.settings = settings;
    this.log = log;
    this.history = history;
    this.port = port;
    this.snapshots = snapshots;
    this.random = random;
    this.members = members;
  }

  void onSlotSnapshot(Runnable action) {
    slotSnapshotStarted = action;
  }

  /** Returns the number of full resyncs started, counted per replica. */
  long begun() {
    return begun;
  }

  /**
   * Queues a peer for a full resync. An archiver gets only the FULLRESYNC reply, which tells it
   * that its stream has a gap.
   */
  void add(ConnectedReplica member, String reason, long nowMs) {
    if (member.progress.isArchiver()) {
      port.logInfo("Cannot continue the stream of archiver " + member.describe() + ": " + reason);
      member.link().tell(new ReplicaLinkMessage.FullResync(history.id(), log.offset(), false));
      member.link().tell(ReplicaLinkMessage.Finish.INSTANCE);
      return;
    }
    member.progress.markWaitingForSnapshot();
    port.logInfo("Full resynchronization of " + member.describe() + ": " + reason);
    if (transfer == null && dueMs == 0) {
      dueMs = nowMs + settings.snapshotDelayMs;
      port.requestTick(settings.snapshotDelayMs);
    }
  }

  /** Whether a snapshot could begin right now. */
  boolean isIdle() {
    return transfer == null && !snapshots.isTaken();
  }

  /** Begins a master's snapshot for a backup at the current offset. Requires {@link #isIdle}. */
  void beginAtCut(ConnectedReplica member, CutSnapshot cut, long nowMs) {
    member.progress.markWaitingForSnapshot();
    SnapshotIdentity identity =
        new SnapshotIdentity(history.id(), log.offset(), 0, 0, cut.fields());
    try {
      start(List.of(member), identity, cut.slots(), true, nowMs);
    } catch (RuntimeException | Error e) {
      port.logInfo("Could not create a snapshot for a backup: " + e);
      abort();
      member.close();
    }
  }

  /**
   * Starts the next snapshot when it is due, or continues the current one.
   *
   * @param streamDatabase the database selected in the master's stream
   * @param streamIsOurs whether this copy is the master
   */
  void tick(int streamDatabase, boolean streamIsOurs, long nowMs) {
    try {
      if (transfer != null) {
        continueTransfer(nowMs);
      } else if (dueMs != 0 && nowMs >= dueMs) {
        begin(streamDatabase, streamIsOurs, nowMs);
      }
    } catch (RuntimeException | Error e) {
      // Usually out of memory. The replicas retry, and the process keeps running.
      port.logInfo("Could not create a snapshot for replicas: " + e);
      abort();
      dueMs = dueMs == 0 ? 0 : nowMs + RETRY_MS;
    }
  }

  private void begin(int streamDatabase, boolean streamIsOurs, long nowMs) {
    SnapshotIdentity identity =
        new SnapshotIdentity(history.id(), log.offset(), streamIsOurs ? 0 : streamDatabase);
    for (ConnectedReplica member : waiting()) {
      if (member.progress.filter() != null) {
        sendWithoutKeys(member, identity, streamIsOurs, nowMs);
      }
    }
    List<ConnectedReplica> waiting = waiting();
    if (waiting.isEmpty()) {
      dueMs = 0;
      return;
    }
    // The slowest recipient paces a snapshot, so backups go last and share it with no replica. An
    // importing shard gets a snapshot of its own.
    ConnectedReplica first =
        waiting.stream().filter(m -> !m.progress.isBackup()).findFirst().orElse(waiting.getFirst());
    SlotSet slots = first.progress.slots();
    List<ConnectedReplica> together =
        first.progress.isReplica()
            ? waiting.stream()
                .filter(m -> m.progress.isReplica())
                .filter(m -> m.progress.dialect() == first.progress.dialect())
                .toList()
            : List.of(first);
    // While another snapshot is under way, the next tick tries again.
    if (start(together, identity, slots, streamIsOurs, nowMs)) {
      dueMs = 0;
      if (!slots.isEmpty()) {
        slotSnapshotStarted.run();
      }
    }
  }

  private boolean start(
      List<ConnectedReplica> recipients,
      SnapshotIdentity identity,
      SlotSet slots,
      boolean streamIsOurs,
      long nowMs) {
    RdbDialect dialect = recipients.getFirst().progress.dialect();
    String mark = ReplicationHistory.newId(random);
    transfer =
        SnapshotTransfer.begin(recipients, mark, snapshots, identity, slots, dialect).orElse(null);
    if (transfer == null) {
      return false;
    }
    if (streamIsOurs) {
      log.forgetDatabase();
    }
    recipients.forEach(member -> begins(member, identity, nowMs));
    transfer.announce();
    port.requestTick(0);
    return true;
  }

  private void begins(ConnectedReplica member, SnapshotIdentity identity, long nowMs) {
    begun++;
    member
        .link()
        .tell(
            new ReplicaLinkMessage.FullResync(
                identity.replicationId(),
                identity.offsetBytes(),
                member.progress.usesLegacySync()));
    LogReader stream = member.progress.wantsSnapshotOnly() ? null : log.read(log.offset());
    member.progress.onSnapshotStarted(stream, nowMs);
  }

  /** Sends a snapshot without keys immediately; it is small enough to need no scheduling. */
  private void sendWithoutKeys(
      ConnectedReplica member, SnapshotIdentity identity, boolean streamIsOurs, long nowMs) {
    byte[] payload = snapshots.withoutKeys(identity, member.progress.filter().functions());
    byte[] header = new PayloadHeader.Length(payload.length).toBytes();
    if (streamIsOurs) {
      log.forgetDatabase();
    }
    begins(member, identity, nowMs);
    member.send(header);
    member.send(payload);
    complete(member, false, nowMs);
  }

  private static void complete(ConnectedReplica member, boolean endsWithMark, long nowMs) {
    member.progress.snapshotSent(nowMs);
    if (member.progress.wantsSnapshotOnly()) {
      member.link().tell(ReplicaLinkMessage.Finish.INSTANCE);
    } else {
      // Redis looks for the snapshot's end mark only at the end of a read, so commands sent
      // directly after the mark would hide it.
      member.endSnapshot(endsWithMark);
    }
  }

  private List<ConnectedReplica> waiting() {
    return members.values().stream().filter(FullResyncs::isWaiting).toList();
  }

  /** Whether a replica or an importing shard waits for a snapshot. */
  boolean hasWaitingReplica() {
    return waiting().stream().anyMatch(member -> !member.progress.isBackup());
  }

  private static boolean isWaiting(ConnectedReplica member) {
    return member.progress.state() == ReplicaProgress.State.WAITING;
  }

  private void continueTransfer(long nowMs) {
    if (!transfer.allHaveCapacity()) {
      return;
    }
    if (transfer.slice()) {
      port.requestSlice();
      return;
    }
    for (ConnectedReplica member : transfer.recipients()) {
      complete(member, member.progress.understandsMark(), nowMs);
    }
    endTransfer();
  }

  /** Lets the next snapshot begin at once for the peers that arrived during the transfer. */
  private void endTransfer() {
    transfer = null;
    if (members.values().stream().anyMatch(FullResyncs::isWaiting)) {
      dueMs = Long.MIN_VALUE;
      port.requestTick(0);
    }
  }

  /** Resumes the transfer when a link takes more payload. */
  void resume() {
    if (transfer != null) {
      port.requestSlice();
    }
  }

  /** Removes a disconnected replica and resumes a transfer that was waiting for it. */
  void remove(long sessionId) {
    if (transfer != null) {
      transfer.remove(sessionId);
      port.requestTick(0);
    }
  }

  /** Called when all replicas are being disconnected. */
  void forgetAll() {
    if (transfer != null) {
      transfer.abort();
      transfer = null;
    }
    dueMs = 0;
  }

  boolean isTransferring() {
    return transfer != null;
  }

  /** Aborts the snapshot transfer, if any. Its replicas reconnect and retry. */
  void abort() {
    if (transfer != null) {
      SnapshotTransfer ended = transfer;
      endTransfer();
      ended.abort();
      ended.recipients().forEach(ConnectedReplica::close);
    }
  }
}
