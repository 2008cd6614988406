package io.vedette.store.type.stream.command;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.entry.StreamCursor;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.group.PendingCursor;
import io.vedette.store.type.stream.group.StreamConsumer;
import io.vedette.store.type.stream.group.StreamGroup;
import java.util.ArrayList;
import java.util.List;

/** Implements XCLAIM, which transfers the pending entries with the given IDs to a consumer. */
final class ClaimCommand {
  private static final int KEY = 1;
  private static final int GROUP = 2;
  private static final int CONSUMER = 3;
  private static final int MIN_IDLE = 4;
  private static final int FIRST_ID = 5;

  private ClaimCommand() {}

  static void register(Commands commands) {
    commands.register("xclaim", ClaimCommand::claim);
  }

  /**
   * The options of XCLAIM.
   *
   * @param timeMs the new delivery time
   * @param deliveries the new delivery count; negative to increment it, or to keep it with JUSTID
   * @param force whether to also claim entries that are not pending
   * @param lastId the minimum for the group's last delivered ID; null for none
   */
  private record Options(
      List<StreamId> ids,
      long minIdleMs,
      long timeMs,
      long deliveries,
      boolean force,
      boolean justId,
      StreamId lastId) {}

  static void claim(Execution x) {
    GroupLookup found = GroupLookup.write(x, KEY, GROUP).required();
    Options options = options(x);
    StreamGroup group = found.group();
    GroupEffects effects = new GroupEffects(x, KEY, GROUP);
    boolean advancesLastId =
        options.lastId != null && options.lastId.compareTo(group.lastDeliveredId) > 0;
    if (advancesLastId) {
      group.lastDeliveredId = options.lastId;
    }
    StreamConsumer consumer = found.seenConsumer(CONSUMER, effects);
    int reply = x.reply().beginArray();
    long before = x.changes();
    int claimed = 0;
    for (StreamId id : options.ids) {
      claimed += claim(found, consumer, id, options, effects) ? 1 : 0;
    }
    x.reply().endArray(reply, claimed);
    if (advancesLastId && x.changes() == before) {
      effects.read(group);
    }
    found.storeStream();
  }

  /** Claims one entry and replies with it, if it exists and has been idle long enough. */
  private static boolean claim(
      GroupLookup found,
      StreamConsumer consumer,
      StreamId id,
      Options options,
      GroupEffects effects) {
    StreamGroup group = found.group();
    Execution x = found.x();
    PendingCursor at = group.pending.from(id);
    boolean pending = !at.isAtEnd() && at.id().equals(id);
    StreamCursor entry = found.stream().find(id);
    if (entry == null) {
      if (pending) {
        effects.claimed(group, group.numbered(at.consumer()), id, at.timeMs(), at.deliveries());
        group.acknowledge(id);
      }
      return false;
    }
    boolean isBelowMinIdle =
        pending && options.minIdleMs > 0 && x.nowMs() - at.timeMs() < options.minIdleMs;
    if (isBelowMinIdle || !pending && !options.force) {
      return false;
    }
    long deliveries = options.deliveries;
    if (deliveries < 0) {
      deliveries = (pending ? at.deliveries() : 1) + (options.justId ? 0 : 1);
    }
    group.assign(id, consumer, options.timeMs, deliveries);
    consumer.activeTimeMs = x.nowMs();
    if (options.justId) {
      id.reply(x.reply());
    } else {
      entry.reply(x.reply());
    }
    effects.claimed(group, consumer, id, options.timeMs, deliveries);
    return true;
  }

  private static Options options(Execution x) {
    long minIdleMs = number(x, MIN_IDLE, "min-idle-time");
    List<StreamId> ids = new ArrayList<>();
    int i = FIRST_ID;
    for (StreamId id = id(x, i); id != null; id = id(x, ++i)) {
      ids.add(id);
    }
    long timeMs = -1;
    long deliveries = -1;
    boolean force = false;
    boolean justId = false;
    StreamId lastId = null;
    for (; i < x.argumentCount(); i++) {
      boolean hasValue = i + 1 < x.argumentCount();
      if (x.is(i, "FORCE")) {
        force = true;
      } else if (x.is(i, "JUSTID")) {
        justId = true;
      } else if (x.is(i, "IDLE") && hasValue) {
        timeMs = x.nowMs() - number(x, ++i, "IDLE option");
      } else if (x.is(i, "TIME") && hasValue) {
        timeMs = number(x, ++i, "TIME option");
      } else if (x.is(i, "RETRYCOUNT") && hasValue) {
        deliveries = number(x, ++i, "RETRYCOUNT option");
      } else if (x.is(i, "LASTID") && hasValue) {
        lastId = StreamIdText.parse(x, ++i);
      } else {
        throw new CommandError("ERR Unrecognized XCLAIM option '" + x.text(i) + "'");
      }
    }
    // An implausible time is not an error, because the client's clock may differ.
    boolean plausible = timeMs >= 0 && timeMs <= x.nowMs();
    return new Options(
        ids, minIdleMs, plausible ? timeMs : x.nowMs(), deliveries, force, justId, lastId);
  }

  private static StreamId id(Execution x, int argument) {
    return argument < x.argumentCount() ? StreamIdText.parseOrNull(x, argument) : null;
  }

  private static long number(Execution x, int argument, String name) {
    try {
      return x.integer(argument);
    } catch (CommandError e) {
      throw new CommandError("ERR Invalid " + name + " argument for XCLAIM");
    }
  }
}
