package io.vedette.auth.acl;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.command.KeyPosition;
import io.vedette.protocol.command.KeySpec;
import io.vedette.protocol.command.VariableKeyFlags;
import io.vedette.protocol.resp.CommandBatch;
import java.util.List;

/**
 * Looks up whether a command reads or writes its keys, for ACL key permissions. The access bits are
 * computed once from the command table.
 */
final class KeyAccess {
  static final int READ = 1;
  static final int WRITE = 2;
  static final int BOTH = READ | WRITE;

  /** The arguments of this key spec are not keys. */
  static final int NO_KEY = -1;

  /** The access depends on the arguments. */
  private static final int VARIABLE = -2;

  private static final KeyPosition FIRST = new KeyPosition.Range(1, 1, 1);

  private static final KeyAccess STANDARD = new KeyAccess(CommandTable.standard());

  private final int[][] uses;

  /** The access bits of commands whose only key is the first argument, such as GET and SET. */
  private final int[] ofFirstArgument;

  private KeyAccess(CommandTable table) {
    uses = new int[table.size()][];
    ofFirstArgument = new int[table.size()];
    for (int id = 0; id < uses.length; id++) {
      List<KeySpec> keySpecs = table.byId(id).keySpecs();
      uses[id] = keySpecs.stream().mapToInt(KeyAccess::of).toArray();
      if (keySpecs.size() == 1 && keySpecs.getFirst().place().equals(FIRST)) {
        ofFirstArgument[id] = Math.max(0, uses[id][0]);
      }
    }
  }

  /** Returns the access bits if the first argument is the command's only key; otherwise 0. */
  static int ofFirstArgument(CommandSpec spec) {
    return STANDARD.ofFirstArgument[spec.id()];
  }

  private static int of(KeySpec keys) {
    List<String> flags = keys.flags();
    if (VariableKeyFlags.appliesTo(keys)) {
      return VARIABLE;
    }
    if (flags.contains("not_key")) {
      return NO_KEY;
    }
    int use = flags.contains("access") ? READ : 0;
    boolean writes =
        flags.contains("update") || flags.contains("insert") || flags.contains("delete");
    return writes ? use | WRITE : use;
  }

  /** Returns the access bits for one of the command's key specs. */
  static int of(CommandSpec spec, int keySpec, CommandBatch batch, int command) {
    int use = STANDARD.uses[spec.id()][keySpec];
    if (use != VARIABLE) {
      return use;
    }
    return switch (VariableKeyFlags.of(spec, batch, command, 0)) {
      case READ -> READ;
      case WRITE -> WRITE;
      case BOTH -> BOTH;
    };
  }
}
