package io.vedette.node.subsystem.replication.master;

import io.vedette.node.log.LogReader;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.store.client.OutputBufferLimit;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks one replica on its master: the details that it announced, its synchronization state and
 * its offsets.
 *
 * <pre>
 * ANNOUNCED --PSYNC, full--> WAITING --snapshot begins--> RECEIVING --all sent--> ONLINE
 *     \----------------------PSYNC, continue-------------------------------------^
 * </pre>
 *
 * <p>Confined to the shard's thread.
 */
public final class ReplicaProgress {
  /** The synchronization state of a replica. */
  public enum State implements ProtocolState<State> {
    /** The replica is in its handshake and has not requested data. */
    ANNOUNCED(""),
    /** The replica is waiting for a snapshot to begin. */
    WAITING("wait_bgsave"),
    /** The replica is receiving a snapshot. */
    RECEIVING("send_bulk"),
    /** The replica is receiving the replication stream. */
    ONLINE("online");

    private final String infoName;

    State(String infoName) {
      this.infoName = infoName;
    }

    /** Returns the state's name in INFO. */
    public String infoName() {
      return infoName;
    }

    @Override
    public boolean canTransitionTo(State next) {
      return switch (this) {
        case ANNOUNCED -> next == WAITING || next == ONLINE;
        case WAITING -> next == RECEIVING;
        case RECEIVING -> next == ONLINE;
        case ONLINE -> false;
      };
    }
  }

  /** What the peer has announced that it can read or do. */
  private enum Capability {
    END_MARK,
    PSYNC2,
    ACK_EACH_BATCH,
    VALKEY_9_RDB
  }

  /** What the peer wants from the master. */
  private enum Request {
    SNAPSHOT_AND_STREAM,
    SNAPSHOT_ONLY,
    STREAM_ONLY
  }

  /** SYNC gets its snapshot without a reply line, and acknowledges at most once. */
  private enum SyncCommand {
    PSYNC,
    SYNC
  }

  /** Whether the replica's AOF has everything that the replica has acknowledged. */
  private enum AofState implements ProtocolState<AofState> {
    COMPLETE_OR_OFF,
    INCOMPLETE,
    /** Incomplete, and begun together with the other copies' files. */
    INCOMPLETE_JOINTLY;

    @Override
    public boolean canTransitionTo(AofState next) {
      return next != INCOMPLETE || this == COMPLETE_OR_OFF;
    }
  }

  /** The value of an offset that has not been reported. */
  public static final long UNKNOWN = -1;

  private final long sessionId;
  private final String remoteHost;
  private final OutputBufferLimit.Watch watch = new OutputBufferLimit.Watch();
  private final Set<Capability> capabilities = EnumSet.noneOf(Capability.class);
  private State state = State.ANNOUNCED;
  private Request request = Request.SNAPSHOT_AND_STREAM;
  private SyncCommand command = SyncCommand.PSYNC;
  private String announcedHost;
  private int listeningPort;
  private SlotSet slots = SlotSet.NONE;
  private KeyPlacement placement = KeyPlacement.DEFAULT;
  private long cutTimeMs;
  private Replconf.RdbFilter filter;
  private long knownEpoch;
  private String runId = "";
  private String node = "";
  private String historyPath = "";
  private long appliedOffset;
  private long fsyncedOffset = UNKNOWN;

  /** The offsets beyond which acknowledgments do not count; see {@link AckGate}. */
  private long maxAppliedOffset = Long.MAX_VALUE;

  private long maxFsyncedOffset = Long.MAX_VALUE;
  private long lastAckMs;
  private boolean acknowledged;
  private LogReader reader;
  private PersistenceReport persistence;
  private AofState aofState = AofState.COMPLETE_OR_OFF;

  public ReplicaProgress(long sessionId, String remoteHost, long nowMs) {
    this.sessionId = sessionId;
    this.remoteHost = remoteHost;
    this.lastAckMs = nowMs;
  }

  /** Returns the time of the consistent cut that a backup client requests; 0 for any other peer. */
  long cutTimeMs() {
    return cutTimeMs;
  }

  /** Records a REPLCONF option of the replica. */
  public void announced(Replconf option) {
    switch (option) {
      case Replconf.ListeningPort p -> listeningPort = p.port();
      case Replconf.IpAddress a -> announcedHost = a.address();
      case Replconf.Capability c -> {
        switch (c.name()) {
          case "eof" -> capabilities.add(Capability.END_MARK);
          case "psync2" -> capabilities.add(Capability.PSYNC2);
          case Replconf.ACK_EACH_CAPABILITY -> capabilities.add(Capability.ACK_EACH_BATCH);
          case Replconf.ARCHIVER -> request = Request.STREAM_ONLY;
          default -> {}
        }
      }
      case Replconf.ValkeyVersion v when v.major() >= 9 ->
          capabilities.add(Capability.VALKEY_9_RDB);
      case Replconf.ValkeyVersion _ -> capabilities.remove(Capability.VALKEY_9_RDB);
      case Replconf.RdbOnly r ->
          request = r.enabled() ? Request.SNAPSHOT_ONLY : Request.SNAPSHOT_AND_STREAM;
      case Replconf.RdbFilter f -> filter = f;
      case Replconf.KnownEpoch e -> knownEpoch = Math.max(knownEpoch, e.epoch());
      case Replconf.CopyId c -> runId = c.runId();
      case Replconf.NodeName n -> node = n.node();
      case Replconf.Slots s -> {
        slots = s.slots();
        placement = s.placement();
      }
      case Replconf.AtCut c -> cutTimeMs = c.timeMs();
      case Replconf.KnownHistory h -> historyPath = h.path();
      case Replconf.Acknowledge _, Replconf.GetAck _, Replconf.Refused _ ->
          throw new IllegalArgumentException(option + " is not a replica announcement");
    }
  }

  /**
   * Returns the RDB dialect to send. Both dialects are understood by Vedette's copies and by tools
   * that announce no port.
   */
  RdbDialect dialect() {
    return capabilities.contains(Capability.VALKEY_9_RDB) && runId.isEmpty() && listeningPort != 0
        ? RdbDialect.VALKEY
        : RdbDialect.REDIS;
  }

  public void markWaitingForSnapshot() {
    transitionTo(State.WAITING);
  }

  /** Records the start of the snapshot, and the reader of the stream after it (null for none). */
  public void onSnapshotStarted(LogReader from, long nowMs) {
    transitionTo(State.RECEIVING);
    reader = from;
    lastAckMs = nowMs;
  }

  public void snapshotSent(long nowMs) {
    requireState(State.RECEIVING);
    transitionTo(State.ONLINE);
    lastAckMs = nowMs;
  }

  /** Starts a partial resync from the in-memory log. */
  public void startPartialResync(LogReader from, long nowMs) {
    requireState(State.ANNOUNCED);
    transitionTo(State.ONLINE);
    reader = from;
    resumeAt(from.position());
    lastAckMs = nowMs;
  }

  /** Starts a partial resync from the AOF, which covers the stream up to the reader. */
  public void startAofCatchUp(LogReader behind, long fromOffset, long nowMs) {
    startPartialResync(behind, nowMs);
    resumeAt(fromOffset);
  }

  /**
   * A copy of the shard requests the stream from what it has in memory, which may not be stored
   * yet.
   */
  private void resumeAt(long offset) {
    appliedOffset = isShardCopy() ? 0 : offset;
  }

  public void closed() {
    if (reader != null) {
      reader.close();
    }
  }

  private void requireState(State expected) {
    if (state != expected) {
      throw new IllegalStateException("replica is " + state + ", not " + expected);
    }
  }

  /**
   * Records an acknowledgment, limited to the log's end. The applied offset never decreases. The
   * fsynced offset may decrease or become unknown, for example after a disk error.
   */
  public void acknowledged(ReplicationMessage.ReplicaAck ack, long logOffset, long nowMs) {
    lastAckMs = nowMs;
    acknowledged = true;
    appliedOffset = Math.max(appliedOffset, Math.min(ack.offset(), logOffset));
    fsyncedOffset = Math.min(ack.fsyncedOffset(), logOffset);
    boolean hadNoAof = persistence != null && persistence.mode() != PersistenceReport.Mode.AOF;
    persistence = ack.persistence().orElse(persistence);
    if (isRebuildingAof() && !hasIncompleteAof()) {
      // CONFIG SET enables the AOF on all copies, but not at the same instant.
      setAofState(hadNoAof ? AofState.INCOMPLETE_JOINTLY : AofState.INCOMPLETE);
    } else if (hasIncompleteAof() && !isRebuildingAof() && ack.offset() >= appliedOffset) {
      // A new file can lack the last writes that the replica acknowledged from memory.
      setAofState(AofState.COMPLETE_OR_OFF);
    }
  }

  /** Whether a crash of the replica would lose writes that it has acknowledged to this master. */
  boolean hasIncompleteAof() {
    return aofState != AofState.COMPLETE_OR_OFF;
  }

  boolean isInJointAofCreation() {
    return aofState == AofState.INCOMPLETE_JOINTLY;
  }

  void markJointAofCreation() {
    setAofState(AofState.INCOMPLETE_JOINTLY);
  }

  private void setAofState(AofState next) {
    aofState = aofState.transitionTo(next);
  }

  /** Whether no snapshot data has been sent yet, as when the peer needs the length first. */
  boolean awaitsPayload() {
    return state == State.WAITING || state == State.RECEIVING && !understandsMark();
  }

  /** Whether the replica's lag exceeds its output buffer limit. */
  public boolean tooSlow(OutputBufferLimit limit, long backlogBytes, long nowMs) {
    return reader != null && watch.exceeded(limit, reader.lagBytes(), backlogBytes, nowMs);
  }

  /**
   * Whether the replica has been silent for too long. A SYNC client, such as {@code redis-cli
   * --replica}, acknowledges at most once.
   */
  public boolean isTimedOut(long timeoutMs, long nowMs) {
    boolean acknowledges = acknowledged && command == SyncCommand.PSYNC;
    return state == State.ONLINE && acknowledges && nowMs - lastAckMs > timeoutMs;
  }

  /** Whether the replica is online and has acknowledged within {@code maxLagMs}. */
  public boolean isGood(long maxLagMs, long nowMs) {
    return isReplicaOnline() && lagMs(nowMs) <= maxLagMs;
  }

  /**
   * Whether the replica is a copy of the shard, and has recently reported that it can write to its
   * disk.
   */
  public boolean hasWorkingDisk(long maxLagMs, long nowMs) {
    return isShardCopy()
        && isGood(maxLagMs, nowMs)
        && persistence != null
        && !persistence.isFailing();
  }

  public long sessionId() {
    return sessionId;
  }

  public State state() {
    return state;
  }

  /** Returns the replica's log reader; null until its resync starts. */
  public LogReader reader() {
    return reader;
  }

  /** Returns the announced host, or else the connection's remote host. */
  public String host() {
    return announcedHost != null ? announcedHost : remoteHost;
  }

  /** Returns the announced port; 0 if there is none. */
  public int listeningPort() {
    return listeningPort;
  }

  /** Whether the peer accepts a snapshot of unknown length that ends with an end mark. */
  public boolean understandsMark() {
    return capabilities.contains(Capability.END_MARK);
  }

  public boolean understandsPsync2() {
    return capabilities.contains(Capability.PSYNC2);
  }

  /** Returns the slots that an importing shard wants; empty for all keys. */
  SlotSet slots() {
    return slots;
  }

  KeyPlacement placement() {
    return placement;
  }

  /** Whether the peer wants only the stream, and never a snapshot. */
  boolean isArchiver() {
    return request == Request.STREAM_ONLY;
  }

  /** Whether the peer is an archiver or wants only a snapshot. */
  boolean isBackup() {
    return request != Request.SNAPSHOT_AND_STREAM;
  }

  /** Whether the peer keeps a copy of the shard, unlike a backup or an importing shard. */
  boolean isReplica() {
    return slots.isEmpty() && !isBackup();
  }

  /** Whether this is a copy of the same shard, as opposed to an external replica or a tool. */
  public boolean isShardCopy() {
    return isReplica() && !node.isEmpty();
  }

  /** Whether the peer is a replica that follows the stream, so that its acknowledgments count. */
  boolean isReplicaOnline() {
    return state == State.ONLINE && isReplica();
  }

  /** Whether the replica supports acknowledging each batch for a while after one request. */
  boolean acksEachBatch() {
    return capabilities.contains(Capability.ACK_EACH_BATCH);
  }

  /** Whether the peer wants a snapshot without the stream. */
  public boolean wantsSnapshotOnly() {
    return request == Request.SNAPSHOT_ONLY;
  }

  /** Returns the filter for the peer's snapshot; null for a full snapshot. */
  Replconf.RdbFilter filter() {
    return filter;
  }

  /** Returns the newest epoch that the peer knows; 0 if it knows none. */
  public long knownEpoch() {
    return knownEpoch;
  }

  /** Returns the announced run ID; empty if there is none. */
  public String runId() {
    return runId;
  }

  /** Returns the name of the peer's node; empty outside a cluster. */
  public String node() {
    return node;
  }

  /** Returns the histories of the peer's data; empty if it has announced none. */
  String historyPath() {
    return historyPath;
  }

  /** Records that the peer sent SYNC, which gets the snapshot without a reply line. */
  void withoutReplyLine() {
    command = SyncCommand.SYNC;
  }

  /** Whether the peer sent SYNC instead of PSYNC. */
  boolean usesLegacySync() {
    return command == SyncCommand.SYNC;
  }

  /** Returns the replication offset that the peer has applied. */
  public long appliedOffset() {
    return appliedOffset;
  }

  /** Returns the replication offset that the peer has fsynced, or {@link #UNKNOWN}. */
  public long fsyncedOffset() {
    return fsyncedOffset;
  }

  /** Returns the offset that counts in a quorum; -1 unless the peer is a replica that follows. */
  long heldOffset(boolean onDisk) {
    if (!isReplicaOnline()) {
      return UNKNOWN;
    }
    return onDisk
        ? Math.min(fsyncedOffset, maxFsyncedOffset)
        : Math.min(appliedOffset, maxAppliedOffset);
  }

  /** While frozen, {@link #heldOffset} does not grow. */
  void setFrozen(boolean isFrozen) {
    maxAppliedOffset = isFrozen ? heldOffset(false) : Long.MAX_VALUE;
    maxFsyncedOffset = isFrozen ? heldOffset(true) : Long.MAX_VALUE;
  }

  /** Whether it has sent an acknowledgement on this connection. */
  public boolean hasAcknowledged() {
    return acknowledged;
  }

  long lastAckMs() {
    return lastAckMs;
  }

  /** Returns the peer's last persistence report; empty for Redis. */
  Optional<PersistenceReport> persistence() {
    return Optional.ofNullable(persistence);
  }

  /** Returns whether the replica's append-only file is incomplete, as after a full resync. */
  public boolean isRebuildingAof() {
    return persistence != null
        && persistence.mode() == PersistenceReport.Mode.AOF
        && fsyncedOffset < 0;
  }

  /** Returns the time since the last acknowledgment. */
  public long lagMs(long nowMs) {
    return Math.max(0, nowMs - lastAckMs);
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
