package io.vedette.drill.check;

import java.util.List;

/**
 * The sizes of a master's transaction tables.
 *
 * @param lines the lines of {@code INFO cluster} that report them
 */
public record LockTables(List<String> lines) {
  private static final List<String> FIELDS =
      List.of("transaction_locks", "transaction_commit_records");

  public static LockTables parse(String info) {
    return new LockTables(
        info.lines().filter(line -> FIELDS.contains(line.split(":", 2)[0])).toList());
  }

  /** Whether every reported table is empty. */
  public boolean isEmpty() {
    return lines.stream().allMatch(line -> line.endsWith(":0"));
  }
}
