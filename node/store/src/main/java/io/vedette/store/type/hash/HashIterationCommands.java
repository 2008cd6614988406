package io.vedette.store.type.hash;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ScanOptions;
import io.vedette.store.command.WorkingMemory;
import io.vedette.store.type.hash.FieldReplies.Form;

/** Implements the commands that iterate over all fields of a hash. */
final class HashIterationCommands {
  private static final int KEY = 1;
  private static final int CURSOR = 2;

  private HashIterationCommands() {}

  static void register(Commands commands) {
    commands
        .register("hgetall", HashIterationCommands::getAll)
        .register("hkeys", HashIterationCommands::keys)
        .register("hvals", HashIterationCommands::values)
        .register("hscan", HashIterationCommands::scan);
  }

  static void getAll(Execution x) {
    HashValue hash = HashLookup.allFields(x);
    ReplyBuffer reply = x.reply();
    reply.map(hash == null ? 0 : (int) hash.elements());
    if (hash != null) {
      hash.forEach(new FieldReplies(reply, Form.NAME_AND_VALUE));
    }
  }

  static void keys(Execution x) {
    HashValue hash = beginArray(x);
    if (hash != null) {
      hash.forEach(new FieldReplies(x.reply(), Form.NAME));
    }
  }

  static void values(Execution x) {
    HashValue hash = beginArray(x);
    if (hash != null) {
      hash.forEach(new FieldReplies(x.reply(), Form.VALUE));
    }
  }

  private static HashValue beginArray(Execution x) {
    HashValue hash = HashLookup.allFields(x);
    x.reply().array(hash == null ? 0 : (int) hash.elements());
    return hash;
  }

  static void scan(Execution x) {
    long cursor = ScanOptions.cursor(x, CURSOR);
    HashValue hash = x.findInBuffer(KEY, HashValue.KIND);
    ExpiringHash due = HashLookup.ifDue(x, hash);
    if (hash == null) {
      ScanOptions.replyEmpty(x.reply());
      return;
    }
    ScanOptions options = ScanOptions.parse(x, CURSOR + 1);
    WorkingMemory memory = new WorkingMemory(x);
    ReplyBuffer found = new ReplyBuffer();
    int[] elements = new int[1];
    FieldReplies.Filter filter =
        (field, at, length) -> {
          if (!options.matches(field, at, length)
              || due != null && due.isExpired(field, at, length, x.keyspace().nowMs())) {
            return false;
          }
          if (options.namesOnly()) {
            memory.addSerialized(length);
          } else {
            memory.addSerialized(hash.memoryBytes() / Math.max(1, hash.elements()));
          }
          elements[0] += options.namesOnly() ? 1 : 2;
          return true;
        };
    Form form = options.namesOnly() ? Form.NAME : Form.NAME_AND_VALUE;
    long next = hash.scan(cursor, options.count(), new FieldReplies(found, form, filter));
    ScanOptions.reply(x.reply(), next, elements[0], found);
  }
}
