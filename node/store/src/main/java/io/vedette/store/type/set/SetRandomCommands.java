package io.vedette.store.type.set;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.command.RandomSample;
import io.vedette.store.event.EventClass;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** Implements SPOP and SRANDMEMBER. SPOP is replicated as the removal of the chosen members. */
final class SetRandomCommands {
  private static final int KEY = 1;
  private static final int COUNT = 2;

  private static final int REMNANT_FACTOR = 5;

  private SetRandomCommands() {}

  static void register(Commands commands) {
    commands
        .register("spop", SetRandomCommands::pop)
        .register("srandmember", SetRandomCommands::randMember);
  }

  static void pop(Execution x) {
    if (x.argumentCount() > COUNT + 1) {
      throw CommandError.SYNTAX;
    }
    if (x.argumentCount() == COUNT) {
      popOne(x);
      return;
    }
    long count = x.integerAtLeast(COUNT, 0, "ERR value is out of range, must be positive");
    SetValue set = x.findForWriteInBuffer(KEY, SetValue.KIND);
    if (set == null || count == 0) {
      x.reply().set(0);
    } else if (count >= set.elements()) {
      popAll(x, set);
    } else {
      popSome(x, set, (int) count);
    }
  }

  private static void popOne(Execution x) {
    SetValue set = x.findForWriteInBuffer(KEY, SetValue.KIND);
    if (set == null) {
      x.reply().nullBulk();
      return;
    }
    byte[] member = set.random(x.keyspace().random());
    set.remove(member, 0, member.length);
    SetWriteCommands.putBackAfterRemoval(x, set, "spop");
    x.markChanged();
    removal(x, 1).arg(member);
    x.reply().bulk(member);
  }

  private static Effects removal(Execution x, int members) {
    return x.effects()
        .command(2 + members)
        .arg("SREM")
        .arg(x.bytes(), x.offset(KEY), x.length(KEY));
  }

  private static void popAll(Execution x, SetValue set) {
    SetCommands.reply(x.reply(), set);
    x.markChanged(set.elements());
    x.db().delete(x.bytes(), x.offset(KEY), x.length(KEY));
    x.notify(EventClass.SET, "spop", KEY);
    x.notify(EventClass.GENERIC, "del", KEY);
    x.effects().deletion(x, KEY, x.keyspace().lazyFree().byServer);
  }

  private static void popSome(Execution x, SetValue set, int count) {
    List<byte[]> popped = new ArrayList<>(count);
    if (set.isPacked() || !RandomSample.isSparse(count, set.elements())) {
      walk(set, count, x.keyspace().random(), (b, at, n) -> popped.add(copy(b, at, n)));
      popped.forEach(member -> set.remove(member, 0, member.length));
    } else {
      for (int i = 0; i < count; i++) {
        byte[] member = set.random(x.keyspace().random());
        set.remove(member, 0, member.length);
        popped.add(member);
      }
    }
    SetWriteCommands.putBackAfterRemoval(
        x, shouldRebuild(set, count) ? rebuildSet(x, set) : set, "spop");
    x.markChanged(count);
    Effects removal = removal(x, count);
    x.reply().set(count);
    for (byte[] member : popped) {
      removal.arg(member);
      x.reply().bulk(member);
    }
  }

  /** Whether so much of a hash table was popped that Redis would rebuild it. */
  private static boolean shouldRebuild(SetValue set, int popped) {
    return set.isConverted() && set.elements() * REMNANT_FACTOR <= popped;
  }

  private static SetValue rebuildSet(Execution x, SetValue set) {
    SetValue made = SetValue.expecting(x.limits(), set.elements(), false);
    made.addAll(x.limits(), set, _ -> {});
    return made;
  }

  private static byte[] copy(byte[] bytes, int offset, int length) {
    return Arrays.copyOfRange(bytes, offset, offset + length);
  }

  static void randMember(Execution x) {
    if (x.argumentCount() > COUNT + 1) {
      throw CommandError.SYNTAX;
    }
    if (x.argumentCount() == COUNT) {
      oneMember(x);
      return;
    }
    long count = RandomSample.count(x, COUNT);
    SetValue set = x.findInBuffer(KEY, SetValue.KIND);
    if (set == null || count == 0) {
      x.reply().array(0);
    } else if (count < 0) {
      repeating(x, set, -count);
    } else {
      distinct(x, set, count);
    }
  }

  private static void oneMember(Execution x) {
    SetValue set = x.findInBuffer(KEY, SetValue.KIND);
    if (set == null) {
      x.reply().nullBulk();
    } else {
      x.reply().bulk(set.random(x.keyspace().random()));
    }
  }

  private static void repeating(Execution x, SetValue set, long count) {
    if (count > ReplyBuffer.MAX_ELEMENTS) {
      throw new CommandError("ERR value is out of range");
    }
    x.reply().array((int) count);
    for (long i = 0; i < count && !x.reply().isOverfull(); i++) {
      x.reply().bulk(set.random(x.keyspace().random()));
    }
  }

  private static void distinct(Execution x, SetValue set, long count) {
    ReplyBuffer reply = x.reply();
    int wanted = (int) Math.min(count, set.elements());
    reply.array(wanted);
    if (set.isPacked() || !RandomSample.isSparse(wanted, set.elements())) {
      walk(set, wanted, x.keyspace().random(), reply::bulk);
      return;
    }
    RandomSample seen = new RandomSample();
    while (seen.size() < wanted) {
      byte[] member = set.random(x.keyspace().random());
      if (seen.add(member, 0, member.length)) {
        reply.bulk(member);
      }
    }
  }

  /** Picks distinct members in one pass (selection sampling). */
  private static void walk(
      SetValue set, int wanted, RandomGenerator random, SetValue.MemberVisitor visitor) {
    int[] left = {(int) set.elements(), wanted};
    set.forEach((bytes, at, length) -> {
      if (random.nextInt(left[0]--) < left[1]) {
        left[1]--;
        visitor.member(bytes, at, length);
      }
    });
  }
}
