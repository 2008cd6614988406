package io.vedette.control.message;

import io.vedette.protocol.topology.TopologyVersion;

/**
 * A master's progress in one incoming or outgoing slot migration.
 *
 * @param move identifies the migration; see {@link io.vedette.protocol.topology.SlotMove#since}
 * @param keys the number of keys copied so far, or still to be deleted
 * @param expectedKeys the total number of keys to copy, as far as known
 * @param reachedOffset the offset in the other master's stream up to which everything has been
 *     received; -1 if there is none yet
 * @param problemReason a human-readable reason why the migration is stalled; empty if it is not
 */
public record SlotMoveProgress(
    TopologyVersion move,
    Stage stage,
    long keys,
    long expectedKeys,
    long reachedOffset,
    String problemReason) {
  /** Takes the place of a migration in a report of misplaced keys, which outlasts the plan. */
  public static final TopologyVersion MISPLACED_KEYS = TopologyVersion.NONE;

  /** The master's stage in the migration. */
  public enum Stage {
    /** Deleting the leftovers of earlier attempts, or copying keys. */
    COPYING,
    /** The initial copy is complete, and changes are being streamed. */
    FOLLOWING,
    /** Keys that belong to another shard are deleted. */
    DELETING,
    /** No keys of another shard are left. */
    CLEAN
  }

  static void write(WireWriter out, SlotMoveProgress m) {
    TopologyCodec.write(out, m.move);
    out.writeByte(m.stage.ordinal());
    out.writeLong(m.keys);
    out.writeLong(m.expectedKeys);
    out.writeLong(m.reachedOffset);
    out.writeString(m.problemReason);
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
