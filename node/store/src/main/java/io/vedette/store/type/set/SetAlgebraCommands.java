package io.vedette.store.type.set;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.SourceKeys;
import io.vedette.store.command.WorkingMemory;
import io.vedette.store.event.EventClass;
import java.util.List;

/** Implements SINTER, SUNION, SDIFF, and their STORE and CARD variants. */
final class SetAlgebraCommands {
  private static final int TARGET = 1;
  private static final int FIRST_SOURCE = 2;
  private static final int COUNT = 1;

  private SetAlgebraCommands() {}

  static void register(Commands commands) {
    commands
        .register("sinter", SetAlgebraCommands::inter)
        .register("sintercard", SetAlgebraCommands::interCard)
        .register("sinterstore", SetAlgebraCommands::interStore)
        .register("sunion", SetAlgebraCommands::union)
        .register("sunioncard", SetAlgebraCommands::unionCard)
        .register("sdiffcard", SetAlgebraCommands::diffCard)
        .register("sunionstore", SetAlgebraCommands::unionStore)
        .register("sdiff", SetAlgebraCommands::diff)
        .register("sdiffstore", SetAlgebraCommands::diffStore);
  }

  private static List<SetValue> sets(Execution x, int first, int end) {
    return SourceKeys.find(x, first, end, entry -> Execution.typed(entry, SetValue.KIND));
  }

  // ---- replies

  static void inter(Execution x) {
    List<SetValue> sets = sets(x, TARGET, x.argumentCount());
    replyCounted(
        x,
        visitor ->
            SetAlgebra.inter(
                sets,
                (bytes, at, length) -> {
                  visitor.member(bytes, at, length);
                  return true;
                }));
  }

  static void diff(Execution x) {
    List<SetValue> sets = sets(x, TARGET, x.argumentCount());
    replyCounted(x, visitor -> SetAlgebra.diff(sets, visitor));
  }

  static void union(Execution x) {
    List<SetValue> sets = sets(x, TARGET, x.argumentCount());
    SetCommands.reply(x.reply(), SetAlgebra.union(x.limits(), sets, new WorkingMemory(x)));
  }

  /** Produces the members of a result one at a time. */
  @FunctionalInterface
  private interface Members {
    void forEach(SetValue.MemberVisitor visitor);
  }

  private static void replyCounted(Execution x, Members members) {
    WorkingMemory memory = new WorkingMemory(x);
    ReplyBuffer found = new ReplyBuffer();
    int[] count = new int[1];
    members.forEach((bytes, at, length) -> {
      memory.addSerialized(length);
      found.bulk(bytes, at, length);
      count[0]++;
    });
    x.reply().set(count[0]);
    x.reply().raw(found.bytes(), 0, found.size());
  }

  // ---- stores

  static void interStore(Execution x) {
    List<SetValue> sets = sets(x, FIRST_SOURCE, x.argumentCount());
    WorkingMemory memory = new WorkingMemory(x);
    SetValue result = new SetValue();
    SetAlgebra.inter(
        sets,
        (bytes, at, length) -> {
          memory.addElement(length);
          result.add(x.limits(), bytes, at, length);
          return true;
        });
    store(x, result, "sinterstore");
  }

  static void unionStore(Execution x) {
    List<SetValue> sets = sets(x, FIRST_SOURCE, x.argumentCount());
    store(x, SetAlgebra.union(x.limits(), sets, new WorkingMemory(x)), "sunionstore");
  }

  static void diffStore(Execution x) {
    List<SetValue> sets = sets(x, FIRST_SOURCE, x.argumentCount());
    WorkingMemory memory = new WorkingMemory(x);
    SetValue result = new SetValue();
    SetAlgebra.diff(
        sets,
        (bytes, at, length) -> {
          memory.addElement(length);
          result.add(x.limits(), bytes, at, length);
        });
    store(x, result, "sdiffstore");
  }

  private static void store(Execution x, SetValue result, String event) {
    x.store(TARGET, result, EventClass.SET, event);
    x.reply().integer(result.elements());
  }

  // ---- cardinalities

  /**
   * The arguments of a CARD command.
   *
   * @param limit the count at which the command stops
   */
  private record CardRequest(List<SetValue> sets, long limit) {
    static CardRequest parse(Execution x, boolean allowsApproximation) {
      long keys = x.integerAtLeast(COUNT, 1, "ERR numkeys should be greater than 0");
      if (keys > x.argumentCount() - COUNT - 1) {
        throw new CommandError("ERR Number of keys can't be greater than number of args");
      }
      int end = COUNT + 1 + (int) keys;
      long limit = 0;
      for (int i = end; i < x.argumentCount(); i++) {
        if (x.is(i, "LIMIT") && i + 1 < x.argumentCount()) {
          limit = x.integerAtLeast(++i, 0, "ERR LIMIT can't be negative");
        } else if (!allowsApproximation || !x.is(i, "APPROX")) {
          throw CommandError.SYNTAX;
        }
      }
      return new CardRequest(
          SetAlgebraCommands.sets(x, COUNT + 1, end), limit == 0 ? Long.MAX_VALUE : limit);
    }
  }

  static void interCard(Execution x) {
    CardRequest request = CardRequest.parse(x, false);
    long[] count = new long[1];
    SetAlgebra.inter(request.sets, (bytes, at, length) -> ++count[0] < request.limit);
    x.reply().integer(count[0]);
  }

  private static void diffCard(Execution x) {
    CardRequest request = CardRequest.parse(x, false);
    x.reply().integer(SetAlgebra.diffSize(request.sets, request.limit));
  }

  /** The result is exact, which also satisfies APPROX. */
  private static void unionCard(Execution x) {
    CardRequest request = CardRequest.parse(x, true);
    x.reply()
        .integer(
            SetAlgebra.unionSize(x.limits(), request.sets, request.limit, new WorkingMemory(x)));
  }
}
