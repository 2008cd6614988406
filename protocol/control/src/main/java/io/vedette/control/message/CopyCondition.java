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
    CopyActivity activity) {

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
          CopyActivity.IDLE);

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
        newActivity);
  }

  /**
   * Returns whether the node's replica has acknowledged this master's stream recently and is making
   * progress.
   */
  public boolean receivesAcksFrom(String node) {
    return followers.contains(node) && !inSync.lagging().contains(node);
  }

  CopyCondition withWriteWaiting(boolean isWaiting) {
    return new CopyCondition(
        retention,
        disk,
        loading,
        isolated,
        nextVotersReady,
        followers,
        soloOffset,
        writtenOffset,
        inSync.withWriteWaiting(isWaiting),
        policy,
        activity);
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
    out.writeByte(condition.activity.ordinal());
  }

  static CopyCondition read(WireReader in) {
    return new CopyCondition(
        MemberMessages.constant(Retention.values(), in.readByte()),
        MemberMessages.constant(DiskHealth.values(), in.readByte()),
        in.readBoolean(),
        in.readBoolean(),
        in.readBoolean(),
        in.readList(WireReader::readString),
        in.readLong(),
        in.readLong(),
        InSyncReport.read(in),
        MemberMessages.constant(ConfirmPolicy.values(), in.readByte()),
        MemberMessages.constant(CopyActivity.values(), in.readByte()));
  }
}
