package io.vedette.store.type.stream.command;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.group.PendingCursor;
import io.vedette.store.type.stream.group.StreamConsumer;
import io.vedette.store.type.stream.group.StreamGroup;
import java.util.List;

/** Implements XNACK, which releases pending entries so that any consumer can claim them at once. */
final class NackCommand {
  private static final int KEY = 1;
  private static final int GROUP = 2;
  private static final int MODE = 3;

  /** Specifies how the failed delivery affects the delivery count. */
  private enum Mode {
    SILENT,
    FAIL,
    FATAL;

    long deliveries(long before) {
      return switch (this) {
        case SILENT -> Math.max(0, before - 1);
        case FAIL -> before;
        case FATAL -> Long.MAX_VALUE;
      };
    }
  }

  /**
   * @param deliveries the new delivery count; negative to derive it from the mode
   * @param force whether to include entries that are not pending
   */
  private record Options(Mode mode, List<StreamId> ids, long deliveries, boolean force) {}

  private NackCommand() {}

  static void register(Commands commands) {
    commands.register("xnack", NackCommand::nack);
  }

  static void nack(Execution x) {
    GroupLookup found = GroupLookup.write(x, KEY, GROUP).required();
    Options options = options(x);
    StreamGroup group = found.group();
    GroupEffects effects = new GroupEffects(x, KEY, GROUP);
    int given = 0;
    for (StreamId id : options.ids) {
      PendingCursor at = group.pending.from(id);
      boolean pending = !at.isAtEnd() && at.id().equals(id);
      // A deleted entry stays with its consumer, because the replicated XCLAIM would drop it.
      boolean moves = (pending || options.force) && found.stream().find(id) != null;
      if (moves) {
        long deliveries =
            options.deliveries >= 0
                ? options.deliveries
                : options.mode.deliveries(pending ? at.deliveries() : 0);
        StreamConsumer holder = group.releasedEntriesConsumer();
        group.assign(id, holder, 0, deliveries);
        effects.claimed(group, holder, id, 0, deliveries);
      }
      given += pending || moves ? 1 : 0;
    }
    found.storeStream();
    x.reply().integer(given);
  }

  private static Mode mode(Execution x) {
    for (Mode mode : Mode.values()) {
      if (x.is(MODE, mode.name())) {
        return mode;
      }
    }
    throw new CommandError("ERR mode must be SILENT, FAIL, or FATAL");
  }

  private static Options options(Execution x) {
    Mode mode = mode(x);
    int firstId = 0;
    long ids = 0;
    long deliveries = -1;
    boolean force = false;
    for (int i = MODE + 1; i < x.argumentCount(); i++) {
      boolean hasValue = i + 1 < x.argumentCount();
      if (x.is(i, "IDS") && hasValue) {
        ids = x.integerAtLeast(++i, 1, "ERR numids must be a positive integer");
        firstId = i + 1;
        if (ids > x.argumentCount() - firstId) {
          throw new CommandError("ERR number of IDs doesn't match numids");
        }
        i += (int) ids;
      } else if (x.is(i, "RETRYCOUNT") && hasValue) {
        deliveries = x.integer(++i);
        if (deliveries < 0) {
          throw new CommandError("ERR Invalid RETRYCOUNT value, must be >= 0");
        }
      } else if (x.is(i, "FORCE")) {
        force = true;
      } else {
        throw new CommandError("ERR Unrecognized XNACK option '" + x.text(i) + "'");
      }
    }
    if (ids == 0) {
      throw new CommandError("ERR syntax error, expected IDS keyword");
    }
    return new Options(
        mode, List.of(StreamIdText.parseAll(x, firstId, (int) ids)), deliveries, force);
  }
}
