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

  /** As key specifications write it. */
  public List<String> flags() {
    return flags;
  }

  /** Whether this is such a specification. */
  public static boolean appliesTo(KeySpec keys) {
    return keys.flags().contains(FLAG);
  }

  /**
   * What a command does.
   *
   * @param base index of the command's name, more than 0 where it stands within another command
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

  /** Whether no operation of a BITFIELD writes; one that is not whole might. */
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
