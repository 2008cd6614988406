package io.vedette.protocol.command;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The commands and ACL categories of Redis 8, its bundled modules and Valkey 9 that are not in the
 * command table. A rule that allows, denies or renames one is valid and has nothing to act on.
 */
public final class ForeignCommands {
  private static final Set<String> NAMES =
      Set.of(
          """
          @array @bloom @cms @cuckoo @json @search @tdigest @timeseries @topk arcount ardel
          ardelrange arget argetrange argrep arinfo arinsert arlastitems arlen armget armset
          arnext arop arring arscan arseek arset client|import-source cluster|cancelslotmigrations
          cluster|flushslot cluster|getslotmigrations cluster|migrateslots cluster|migration
          cluster|syncslots trimslots vadd vcard vdim vemb vgetattr vinfo vismember vlinks
          vrandmember vrange vrem vsetattr vsim
          """
              .split("\\s+"));
  private static final Pattern MODULE_COMMAND =
      Pattern.compile("(bf|cf|cms|_?ft|json|search|tdigest|timeseries|topk|ts)\\.[\\w|]+");

  private ForeignCommands() {}

  /** Tests a command, a {@code command|subcommand} or a category with its prefix, ignoring case. */
  public static boolean contains(String name) {
    String lowercase = name.toLowerCase(Locale.ROOT);
    return (NAMES.contains(lowercase) || MODULE_COMMAND.matcher(lowercase).matches())
        && CommandTable.standard().find(lowercase) == null;
  }
}
