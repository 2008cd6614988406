package io.vedette.store.type.set;

import io.vedette.protocol.resp.Decimal;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import java.util.Arrays;

/** Implements the commands that add, remove and move set members. */
final class SetWriteCommands {
  private static final int KEY = 1;
  private static final int MEMBERS = 2;

  private static final int TARGET = 2;
  private static final int MOVED = 3;

  private SetWriteCommands() {}

  static void register(Commands commands) {
    commands
        .register("sadd", SetWriteCommands::add)
        .register("srem", SetWriteCommands::remove)
        .register("smove", SetWriteCommands::move);
  }

  static void add(Execution x) {
    SetValue set = x.findForWriteInBuffer(KEY, SetValue.KIND);
    if (set == null) {
      boolean integers = Decimal.isLong(x.bytes(), x.offset(MEMBERS), x.length(MEMBERS));
      set =
          x.editedInBuffers(SetValue.expecting(x.limits(), x.argumentCount() - MEMBERS, integers));
    }
    int added = 0;
    for (int i = MEMBERS; i < x.argumentCount(); i++) {
      added += set.add(x.limits(), x.bytes(), x.offset(i), x.length(i)) ? 1 : 0;
    }
    if (added > 0) {
      x.putBack(KEY, set);
      x.markChanged(added);
      x.notify(EventClass.SET, "sadd", KEY);
    }
    x.reply().integer(added);
  }

  static void remove(Execution x) {
    SetValue set = x.findForWriteInBuffer(KEY, SetValue.KIND);
    int removed = 0;
    for (int i = MEMBERS; set != null && i < x.argumentCount(); i++) {
      removed += set.remove(x.bytes(), x.offset(i), x.length(i)) ? 1 : 0;
    }
    if (removed > 0) {
      putBackAfterRemoval(x, set, "srem");
      x.markChanged(removed);
    }
    x.reply().integer(removed);
  }

  /** Stores a set after members were removed, and emits the event. */
  static void putBackAfterRemoval(Execution x, SetValue set, String event) {
    x.putBackAfterRemoval(KEY, set, EventClass.SET, event);
  }

  static void move(Execution x) {
    SetValue source = x.findForWrite(KEY, SetValue.KIND);
    if (source == null) {
      x.reply().integer(0);
      return;
    }
    SetValue target = x.findForWrite(TARGET, SetValue.KIND);
    if (isSameKey(x)) {
      boolean there = source.contains(x.bytes(), x.offset(MOVED), x.length(MOVED));
      x.reply().integer(there ? 1 : 0);
      return;
    }
    if (!source.remove(x.bytes(), x.offset(MOVED), x.length(MOVED))) {
      x.reply().integer(0);
      return;
    }
    if (x.spansShards()) {
      Effects effects = x.effects().perKey();
      effects.command(3).arg("SREM").arg(x, KEY).arg(x, MOVED);
      // Always add the member, because the target may be a placeholder for another shard's set.
      effects.command(3).arg("SADD").arg(x, TARGET).arg(x, MOVED);
    }
    putBackAfterRemoval(x, source, "srem");
    x.markChanged();
    SetValue to = target == null ? SetValue.KIND.create().get() : target;
    if (to.add(x.limits(), x.bytes(), x.offset(MOVED), x.length(MOVED))) {
      x.putBack(TARGET, to);
      x.markChanged();
      x.notify(EventClass.SET, "sadd", TARGET);
    }
    x.reply().integer(1);
  }

  private static boolean isSameKey(Execution x) {
    return Arrays.equals(
        x.bytes(),
        x.offset(KEY),
        x.offset(KEY) + x.length(KEY),
        x.bytes(),
        x.offset(TARGET),
        x.offset(TARGET) + x.length(TARGET));
  }
}
