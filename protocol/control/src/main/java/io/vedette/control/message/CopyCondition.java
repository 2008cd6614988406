package io.vedette.control.message;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.Retention;
import java.util.List;

/**
 * The part of a {@link HealthReport} that recovery and changes of the voters depend on.
 *
 * @param retention the highest {@link Retention} level that has applied to this process
 * @param loading whether the copy is loading its files, and so cannot answer a fence
 * @param isolated whether this master has lost contact with a majority of the voters, and is not
 *     acknowledging writes without them
 * @param nextVotersReady whether this master confirms writes with the next voters of the topology
 *     that it knows, and a majority of them has persisted all earlier writes
 * @param followers the nodes whose replicas have acknowledged this master's stream recently
 * @param soloOffset the end of the last write that this master acknowledged while it had been cut
 *     off from a majority for seconds; 0 if a majority has that write
 * @param writtenOffset the end of the last write, without the heartbeats that follow it
 * @param policy the database's {@code confirm-writes}, or its {@code confirm-fallback}
 * @param overdueScript describes a script that has exceeded its time limit and cannot be killed;
 *     empty if there is none
 * @param hasOnlyReplicaLease whether this master serves without a lease from the sentinels
 */
public record CopyCondition(
    Retention retention,
    DiskHealth disk,
    boolean loading,
    boolean isolated,
    boolean nextVotersReady,
    List<String> followers,
    long soloOffset,
    long writtenOffset,
    InSyncReport inSync,
    ConfirmPolicy policy,
    CopyActivity activity,
    String overdueScript,
    boolean hasOnlyReplicaLease) {
  /** Set in the byte of the activity if an overdue script follows. */
  private static final int HAS_SCRIPT = 0x40;

  /** Another flag in that byte. */
  private static final int HAS_REPLICA_LEASE = 0x20;

  /** The condition in a report that is still being assembled. */
  static final CopyCondition NONE =
      new CopyCondition(
          Retention.DISK,
          DiskHealth.OK,
          false,
          false,
          false,
          List.of(),
          0,
          0,
          InSyncReport.NONE,
          ConfirmPolicy.NO,
          CopyActivity.IDLE,
          "",
          false);

  public CopyCondition {
    followers = List.copyOf(followers);
  }

  /** Returns this condition as the node reports it for a copy whose thread does not respond. */
  public CopyCondition asBusy() {
    return with(disk, CopyActivity.BUSY);
  }

  public CopyCondition with(DiskHealth newDisk, CopyActivity newActivity) {
    return new CopyCondition(
        retention,
        newDisk,
        loading,
        isolated,
        nextVotersReady,
        followers,
        soloOffset,
        writtenOffset,
        inSync,
        policy,
        newActivity,
        overdueScript,
        hasOnlyReplicaLease);
  }

  /**
   * Returns whether the node's replica has acknowledged this master's stream recently and is making
   * progress.
   */
  public boolean receivesAcksFrom(String node) {
    return followers.contains(node) && !inSync.lagging().contains(node);
  }

  public boolean hasOverdueScript() {
    return !overdueScript.isEmpty();
  }

  CopyCondition withInSync(InSyncReport newInSync) {
    return new CopyCondition(
        retention,
        disk,
        loading,
        isolated,
        nextVotersReady,
        followers,
        soloOffset,
        writtenOffset,
        newInSync,
        policy,
        activity,
        overdueScript,
        hasOnlyReplicaLease);
  }

  static void write(WireWriter out, CopyCondition condition) {
    out.writeByte(condition.retention.ordinal());
    out.writeByte(condition.disk.ordinal());
    out.writeBoolean(condition.loading);
    out.writeBoolean(condition.isolated);
    out.writeBoolean(condition.nextVotersReady);
    out.writeList(condition.followers, WireWriter::writeString);
    out.writeLong(condition.soloOffset);
    out.writeLong(condition.writtenOffset);
    condition.inSync.write(out);
    out.writeByte(condition.policy.ordinal());
    out.writeByte(
        condition.activity.ordinal()
            | (condition.hasOverdueScript() ? HAS_SCRIPT : 0)
            | (condition.hasOnlyReplicaLease ? HAS_REPLICA_LEASE : 0));
    if (condition.hasOverdueScript()) {
      out.writeString(condition.overdueScript);
    }
  }

  static CopyCondition read(WireReader in) {
    Retention retention = MemberMessages.constant(Retention.values(), in.readByte());
    DiskHealth disk = MemberMessages.constant(DiskHealth.values(), in.readByte());
    boolean isLoading = in.readBoolean();
    boolean isIsolated = in.readBoolean();
    boolean areNextVotersReady = in.readBoolean();
    List<String> followers = in.readList(WireReader::readString);
    long soloOffset = in.readLong();
    long writtenOffset = in.readLong();
    InSyncReport inSync = InSyncReport.read(in);
    ConfirmPolicy policy = MemberMessages.constant(ConfirmPolicy.values(), in.readByte());
    int activity = in.readByte();
    return new CopyCondition(
        retention,
        disk,
        isLoading,
        isIsolated,
        areNextVotersReady,
        followers,
        soloOffset,
        writtenOffset,
        inSync,
        policy,
        MemberMessages.constant(
            CopyActivity.values(), activity & ~(HAS_SCRIPT | HAS_REPLICA_LEASE)),
        (activity & HAS_SCRIPT) == 0 ? "" : in.readString(),
        (activity & HAS_REPLICA_LEASE) != 0);
  }
}
