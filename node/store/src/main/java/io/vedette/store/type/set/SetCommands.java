package io.vedette.store.type.set;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ScanOptions;
import io.vedette.store.command.WorkingMemory;

/** Registers the set commands, and implements those that read one set. */
public final class SetCommands {
  private static final int KEY = 1;
  private static final int MEMBER = 2;
  private static final int CURSOR = 2;

  private SetCommands() {}

  public static void register(Commands commands) {
    commands
        .register("sismember", SetCommands::sismember)
        .register("smismember", SetCommands::smismember)
        .register("scard", SetCommands::cardinality)
        .register("smembers", SetCommands::members)
        .register("sscan", SetCommands::scan);
    SetWriteCommands.register(commands);
    SetRandomCommands.register(commands);
    SetAlgebraCommands.register(commands);
  }

  private static SetValue find(Execution x) {
    return x.findInBuffer(KEY, SetValue.KIND);
  }

  private static boolean contains(Execution x, SetValue set, int argument) {
    return set != null && set.contains(x.bytes(), x.offset(argument), x.length(argument));
  }

  private static void sismember(Execution x) {
    x.reply().integer(contains(x, find(x), MEMBER) ? 1 : 0);
  }

  private static void smismember(Execution x) {
    SetValue set = find(x);
    x.reply().array(x.argumentCount() - MEMBER);
    for (int i = MEMBER; i < x.argumentCount(); i++) {
      x.reply().integer(contains(x, set, i) ? 1 : 0);
    }
  }

  private static void cardinality(Execution x) {
    SetValue set = find(x);
    x.reply().integer(set == null ? 0 : set.elements());
  }

  private static void members(Execution x) {
    reply(x.reply(), find(x));
  }

  /** Replies with all members; the reply is empty if the set is null. */
  static void reply(ReplyBuffer reply, SetValue set) {
    reply.set(set == null ? 0 : (int) set.elements());
    if (set != null) {
      set.forEach(reply::bulk);
    }
  }

  private static void scan(Execution x) {
    long cursor = ScanOptions.cursor(x, CURSOR);
    SetValue set = find(x);
    if (set == null) {
      ScanOptions.replyEmpty(x.reply());
      return;
    }
    ScanOptions options = ScanOptions.parse(x, CURSOR + 1);
    WorkingMemory memory = new WorkingMemory(x);
    ReplyBuffer found = new ReplyBuffer();
    int[] members = new int[1];
    long next =
        set.scan(
            cursor,
            options.count(),
            (bytes, at, length) -> {
              if (options.matches(bytes, at, length)) {
                memory.addSerialized(length);
                found.bulk(bytes, at, length);
                members[0]++;
              }
            });
    ScanOptions.reply(x.reply(), next, members[0], found);
  }
}
