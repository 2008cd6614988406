package io.vedette.protocol.command;

import io.vedette.protocol.resp.CommandBatch;
import java.util.List;

/**
 * Determines from the arguments whether {@code SET} or {@code BITFIELD} reads or writes its key.
 * The key specifications of these commands have the flag {@code variable_flags}.
 */
public enum VariableKeyFlags {
  READ("RO", "access"),
  WRITE("OW", "update"),
  BOTH("RW", "access", "update");

  private static final String FLAG = "variable_flags";
  private static final int SET_OPTIONS = 3;
  private static final int FIELD_OPERATIONS = 2;

  private final List<String> flags;

  VariableKeyFlags(String... flags) {
    this.flags = List.of(flags);
  }

  /** Returns the flags in the notation of key specifications. */
  public List<String> flags() {
    return flags;
  }

  /** Whether the key specification has {@code variable_flags}. */
  public static boolean appliesTo(KeySpec keys) {
    return keys.flags().contains(FLAG);
  }

  /**
   * Determines how a command accesses its key.
   *
   * @param base the index of the command name; above 0 if another command wraps it
   */
  public static VariableKeyFlags of(CommandSpec spec, CommandBatch batch, int command, int base) {
    if (spec.name().equals("bitfield")) {
      return onlyGets(batch, command, base + FIELD_OPERATIONS) ? READ : BOTH;
    }
    for (int i = base + SET_OPTIONS; i < batch.argumentCount(command); i++) {
      if (KeyPosition.isWord(batch, command, i, "GET")) {
        return BOTH;
      }
    }
    return WRITE;
  }

  /** Whether a BITFIELD only reads. An incomplete operation counts as a write. */
  private static boolean onlyGets(CommandBatch batch, int command, int from) {
    int count = batch.argumentCount(command);
    int i = from;
    while (i < count) {
      if (KeyPosition.isWord(batch, command, i, "GET")) {
        i += 3;
      } else if (KeyPosition.isWord(batch, command, i, "OVERFLOW")) {
        i += 2;
      } else {
        return false;
      }
    }
    return i == count;
  }
}
