package io.vedette.auth.acl;

import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import java.util.Set;

/** Checks the logical databases that a command uses against the {@code db=} rule of a selector. */
record DatabaseAccess(Set<Integer> allowed, CommandSpec spec, CommandBatch batch, int command) {
  private static final int MOVE_TARGET = 2;
  private static final int COPY_FIRST_OPTION = 3;

  /**
   * Returns why the command is denied; null if it uses only allowed databases.
   *
   * @param selected the database in which the command would run
   */
  static AclDenial denial(
      Set<Integer> allowed, CommandSpec spec, CommandBatch batch, int command, int selected) {
    DatabaseAccess access = new DatabaseAccess(allowed, spec, batch, command);
    return switch (spec.name()) {
      case "select" -> access.inArgument(1);
      case "swapdb" -> either(access.inArgument(1), access.inArgument(2));
      case "flushall" -> new AclDenial(AclDenial.Reason.DATABASE, spec, spec.name(), 0);
      case "cluster|getkeysinslot", "cluster|countkeysinslot" -> access.of(0);
      case "move" -> either(access.of(selected), access.inArgument(MOVE_TARGET));
      case "copy" -> either(access.of(selected), access.inCopyOptions());
      default -> usesSelected(spec) ? access.of(selected) : null;
    };
  }

  private static boolean usesSelected(CommandSpec spec) {
    return spec.has(CommandCategory.KEYSPACE)
        || spec.has(CommandCategory.READ)
        || spec.has(CommandCategory.WRITE)
        || !spec.keySpecs().isEmpty() && !spec.has(CommandFlag.PUBSUB);
  }

  private static AclDenial either(AclDenial first, AclDenial second) {
    return first != null ? first : second;
  }

  private AclDenial inCopyOptions() {
    AclDenial denial = null;
    for (int i = COPY_FIRST_OPTION; i + 1 < batch.argumentCount(command); i++) {
      if (AclArguments.is(batch, command, i, "db")) {
        denial = either(denial, inArgument(i + 1));
      }
    }
    return denial;
  }

  /** An argument that is not an integer passes, because the command itself rejects it. */
  private AclDenial inArgument(int argument) {
    int offset = batch.offset(command, argument);
    int length = batch.length(command, argument);
    return Decimal.isLong(batch.bytes(), offset, length)
        ? of(Decimal.parse(batch.bytes(), offset, length))
        : null;
  }

  private AclDenial of(long database) {
    return database == (int) database && allowed.contains((int) database)
        ? null
        : new AclDenial(AclDenial.Reason.DATABASE, spec, Long.toString(database), 0);
  }
}
