package io.vedette.node.engine.propagation;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.KeyPosition;
import io.vedette.protocol.command.KeySpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;

/**
 * Filters a master's replication stream down to a set of slots, for slot migration. Both sides use
 * it: the target skips {@link Share#MIXED} commands, and the source follows each of them with the
 * resulting key values. Does no I/O.
 *
 * <p>The caller must handle the stream's control commands (SELECT, MULTI, EXEC, PING and REPLCONF)
 * first.
 */
public final class SlotStreamFilter {
  /** How much of a command concerns the slots. */
  public enum Share {
    /** The command does not affect the slots. */
    NONE,
    /** All keys are in the slots, so the command applies unchanged. */
    ALL,
    /** The command treats its keys independently, so it can be reduced to those in the slots. */
    SOME,
    /** The command also depends on other slots. The resulting values follow it in the stream. */
    MIXED,
    /** The command has no keys and affects whole databases or functions, like FLUSHALL. */
    WHOLE
  }

  private static final int KEEP_BYTES = 64 * 1024;

  private final KeyPlacement placement;
  private final SlotSet slots;
  private final CommandBatch cut = new CommandBatch();

  public SlotStreamFilter(KeyPlacement placement, SlotSet slots) {
    this.placement = placement;
    this.slots = slots;
  }

  /**
   * Restricts a command to the slots.
   *
   * @return null to skip it; the given batch to run it unchanged, also for {@link Share#WHOLE}; or
   *     a batch with only the reduced command, valid until the next call
   */
  public CommandBatch filter(CommandBatch batch, int command, CommandSpec spec) {
    return switch (share(batch, command, spec)) {
      case NONE, MIXED -> null;
      case ALL, WHOLE -> batch;
      case SOME -> cut(batch, command, spec);
    };
  }

  /** Returns how much of a command concerns the selected slots. */
  public Share share(CommandBatch batch, int command, CommandSpec spec) {
    if (!changesKeys(spec)) {
      return isWhole(spec) ? Share.WHOLE : Share.NONE;
    }
    int in = 0;
    int out = 0;
    for (KeySpec keys : spec.keySpecs()) {
      for (int key : keys.place().in(batch, command, 0)) {
        if (has(batch, command, key)) {
          in++;
        } else {
          out++;
        }
      }
    }
    if (in == 0) {
      return Share.NONE;
    }
    if (out == 0) {
      return Share.ALL;
    }
    return isSplittable(spec) ? Share.SOME : Share.MIXED;
  }

  /** Whether an argument is a key of these slots. */
  private boolean has(CommandBatch batch, int command, int key) {
    return has(batch.bytes(), batch.offset(command, key), batch.length(command, key));
  }

  boolean has(byte[] key, int offset, int length) {
    return slots.contains(placement.slotOf(key, offset, length));
  }

  /** Whether a command affects whole databases or the function libraries. */
  public static boolean isWhole(CommandSpec spec) {
    return spec.isWrite() && spec.keySpecs().isEmpty();
  }

  /** Whether a command changes keys. Pub/Sub commands have channels in their key positions. */
  private static boolean changesKeys(CommandSpec spec) {
    return spec.mayReplicate() && !spec.keySpecs().isEmpty() && !isMessage(spec);
  }

  private static boolean isMessage(CommandSpec spec) {
    return spec.has(CommandFlag.PUBLISHES);
  }

  /** Returns whether the command can be split by key, like DEL, UNLINK and MSET. */
  private static boolean isSplittable(CommandSpec spec) {
    return spec.requestPolicy().equals("multi_shard");
  }

  private CommandBatch cut(CommandBatch batch, int command, CommandSpec spec) {
    KeyPosition.Range keys = (KeyPosition.Range) spec.keySpecs().getFirst().place();
    cut.clear(KEEP_BYTES);
    cut.add(batch.copy(command, 0, Integer.MAX_VALUE));
    for (int key : keys.in(batch, command, 0)) {
      if (has(batch, command, key)) {
        for (int i = key; i < key + keys.step(); i++) {
          cut.add(batch.copy(command, i, Integer.MAX_VALUE));
        }
      }
    }
    cut.complete();
    return cut;
  }
}
