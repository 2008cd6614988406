package io.vedette.store.keys;

import io.vedette.runtime.glob.Glob;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ScanOptions;
import io.vedette.store.command.WorkingMemory;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.value.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** KEYS and SCAN. */
public final class IterationCommands {
  private static final int VISITED_BYTES = 32;

  private record Visited(byte[] key, ValueType type, boolean hasExpiry) {}

  private IterationCommands() {}

  static void register(Commands commands) {
    commands.register("keys", IterationCommands::keys).register("scan", IterationCommands::scan);
  }

  static void keys(Execution x) {
    Database db = x.db();
    WorkingMemory memory = new WorkingMemory(x);
    Predicate<Object> wanted = matching(x, 1);
    List<byte[]> found = new ArrayList<>();
    db.forEach(entry -> {
      if (wanted.test(entry) && !db.isExpired(entry) && !x.keyspace().migration().hides(entry)) {
        memory.addElement(Entry.keyLength(entry));
        found.add(Entry.copyKey(entry));
      }
    });
    replyKeys(x, found);
  }

  static void scan(Execution x) {
    long cursor = ScanOptions.cursor(x, 1);
    scan(x, cursor, ScanOptions.parseWithType(x, 2), _ -> true, x.reply()::bulkLong);
  }

  /**
   * Replies to one SCAN call.
   *
   * @param wanted filters the entries
   * @param replyCursor writes the next cursor, which is 0 at the end
   */
  public static void scan(
      Execution x,
      long cursor,
      ScanOptions options,
      Predicate<Object> wanted,
      LongConsumer replyCursor) {
    Database db = x.db();
    WorkingMemory memory = new WorkingMemory(x);
    List<Visited> visited = new ArrayList<>();
    long next =
        db.scan(
            cursor,
            options.count(),
            entry -> {
              if (matches(options, entry)
                  && wanted.test(entry)
                  && !x.keyspace().migration().hides(entry)) {
                memory.addElement(Entry.keyLength(entry));
                memory.add(VISITED_BYTES);
                visited.add(
                    new Visited(
                        Entry.copyKey(entry), Entry.type(entry), Entry.expiresAtMs(entry) >= 0));
              }
            });
    List<byte[]> found = new ArrayList<>();
    for (Visited each : visited) {
      // The lookup deletes an expired key, as any access does, even if TYPE would filter it out.
      if ((!each.hasExpiry || db.peek(each.key, 0, each.key.length) != null)
          && (options.type() == null || each.type.wireName().equals(options.type()))) {
        found.add(each.key);
      }
    }
    x.reply().array(2);
    replyCursor.accept(next);
    replyKeys(x, found);
  }

  private static boolean matches(ScanOptions options, Object entry) {
    return options.matches(Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry));
  }

  private static Predicate<Object> matching(Execution x, int argument) {
    byte[] pattern = x.bytes();
    int offset = x.offset(argument);
    int length = x.length(argument);
    if (length == 1 && pattern[offset] == '*') {
      return entry -> true;
    }
    return entry ->
        Glob.matches(
            pattern,
            offset,
            length,
            Entry.keyBytes(entry),
            Entry.keyOffset(entry),
            Entry.keyLength(entry),
            false);
  }

  private static void replyKeys(Execution x, List<byte[]> keys) {
    x.reply().array(keys.size());
    for (byte[] key : keys) {
      x.reply().bulk(key);
    }
  }
}
