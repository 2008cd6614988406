package io.vedette.control.message;

/** How much data a shard copy had on its disk when a sentinel last saw it in sync. */
public record FsyncedPosition(String shard, String node, long dataEpoch, long offset) {
  public boolean isAheadOf(FsyncedPosition other) {
    return dataEpoch != other.dataEpoch ? dataEpoch > other.dataEpoch : offset > other.offset;
  }

  /**
   * Returns whether a copy with this progress has lost fsynced data. A lower data epoch alone
   * proves nothing, because a copy reports a new epoch before its files record it.
   */
  public boolean isMissingFrom(ReplicationProgress progress) {
    return progress.dataEpoch() <= dataEpoch && progress.appliedOffset() < offset;
  }

  static void write(WireWriter out, FsyncedPosition position) {
    out.writeString(position.shard);
    out.writeString(position.node);
    out.writeLong(position.dataEpoch);
    out.writeLong(position.offset);
  }

  static FsyncedPosition read(WireReader in) {
    return new FsyncedPosition(in.readString(), in.readString(), in.readLong(), in.readLong());
  }
}
