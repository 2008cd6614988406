package io.vedette.control.message;

import io.vedette.protocol.topology.TopologyVersion;

/**
 * How far a master is with slots that move to it or away from it.
 *
 * @param move names it, see {@link io.vedette.protocol.topology.SlotMove#since}
 * @param keys that have been copied, or are still to be deleted
 * @param expectedKeys that are to be copied in all, as far as known
 * @param reachedOffset up to where in the other master's stream all is here; -1 before there is any
 * @param trouble why it does not go on, for people; empty if it does
 */
public record SlotMoveProgress(
    TopologyVersion move,
    Stage stage,
    long keys,
    long expectedKeys,
    long reachedOffset,
    String trouble) {
  /** What the master does. */
  public enum Stage {
    /** Keys of earlier tries are deleted, or keys are copied. */
    COPYING,
    /** All that was there is copied, and what changes follows. */
    FOLLOWING,
    /** Keys that belong to another shard are deleted. */
    DELETING,
    /** No such key is left. */
    CLEAN
  }

  static void write(WireWriter out, SlotMoveProgress m) {
    TopologyCodec.write(out, m.move);
    out.writeByte(m.stage.ordinal());
    out.writeLong(m.keys);
    out.writeLong(m.expectedKeys);
    out.writeLong(m.reachedOffset);
    out.writeString(m.trouble);
  }

  static SlotMoveProgress read(WireReader in) {
    return new SlotMoveProgress(
        TopologyCodec.readVersion(in),
        MemberMessages.constant(Stage.values(), in.readByte()),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readString());
  }
}
