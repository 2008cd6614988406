package io.vedette.node.subsystem.replication.common;

import io.vedette.node.engine.reply.Durability;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * A shard copy's role and its position in the replication stream. Confined to the shard's thread.
 */
public final class ReplicationState {
  private final String runId;
  private final ReplicationSettings settings;
  private final ReplicationLog log;
  private final ReplicationHistory history;
  private Durability disk = Durability.NONE;
  private ReplicationListener[] listeners = {};
  private MasterView master;
  private long epoch;
  private boolean awaitsRole;
  private boolean hasHistory;

  /** Starts with a new history, no master and no epoch. */
  public ReplicationState(String runId, ReplicationSettings settings, RandomGenerator random) {
    this.runId = runId;
    this.settings = settings;
    this.log = ReplicationLog.withoutBacklog(settings.backlogBytes);
    this.history = new ReplicationHistory(ReplicationHistory.newId(random));
  }

  /** Returns the run ID, 40 hexadecimal digits that identify this process. */
  public String runId() {
    return runId;
  }

  public ReplicationSettings settings() {
    return settings;
  }

  public ReplicationLog log() {
    return log;
  }

  public ReplicationHistory history() {
    return history;
  }

  /** Returns the append-only file. */
  public Durability disk() {
    return disk;
  }

  public void setDisk(Durability disk) {
    this.disk = disk;
  }

  /** Returns the offset up to which this copy has fsynced; -1 if that is unknown. */
  public long durableOffset() {
    return disk.isEnabled() ? disk.durableOffset() : Durability.NOTHING;
  }

  /** See {@link Durability#storedOffset}. */
  public long storedOffset() {
    return Math.min(disk.storedOffset(), log.offset());
  }

  public ReplicationListener[] listeners() {
    return listeners;
  }

  public void addListener(ReplicationListener listener) {
    listeners = Arrays.copyOf(listeners, listeners.length + 1);
    listeners[listeners.length - 1] = listener;
  }

  public boolean isReplica() {
    return master != null;
  }

  /** Whether this copy follows {@link MasterView#ARCHIVE}. */
  public boolean isRelay() {
    return master != null && master.isArchive();
  }

  /** Returns null unless this copy is a replica. */
  public MasterView master() {
    return master;
  }

  public void setMaster(MasterView master) {
    this.master = master;
  }

  /** Returns the epoch of the current role; 0 if no sentinel assigned the role. */
  public long epoch() {
    return epoch;
  }

  public void setEpoch(long epoch) {
    this.epoch = epoch;
  }

  /**
   * Whether the history was restored from an earlier process, and the copy has no role yet. It must
   * start a new history before it writes as a master.
   */
  public boolean awaitsRole() {
    return awaitsRole;
  }

  public void setAwaitsRole(boolean awaitsRole) {
    this.awaitsRole = awaitsRole;
  }

  /** Whether the local data is valid for a partial resync, whichever master wrote it. */
  public boolean hasHistory() {
    return hasHistory;
  }

  public void setHasHistory(boolean hasHistory) {
    this.hasHistory = hasHistory;
  }
}
