package io.vedette.store.type.stream.command;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import io.vedette.store.type.stream.EntryRemoval;
import io.vedette.store.type.stream.ReferencePolicy;
import io.vedette.store.type.stream.StreamValue;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.group.StreamGroup;

/**
 * Implements XDELEX and XACKDEL, which delete entries and handle the groups' references to them.
 */
final class StreamDeleteCommands {
  private static final int KEY = 1;
  private static final int GROUP = 2;

  private static final int NO_ENTRY = -1;
  private static final int DELETED = 1;
  private static final int STILL_NEEDED = 2;

  private record Options(ReferencePolicy policy, int firstId, int ids) {}

  private StreamDeleteCommands() {}

  static void register(Commands commands) {
    commands
        .register("xdelex", StreamDeleteCommands::delete)
        .register("xackdel", StreamDeleteCommands::acknowledgeAndDelete);
  }

  static void delete(Execution x) {
    StreamValue stream = x.findForWrite(KEY, StreamValue.KIND);
    delete(x, stream, null, options(x, KEY + 1));
  }

  static void acknowledgeAndDelete(Execution x) {
    GroupLookup found = GroupLookup.write(x, KEY, GROUP);
    delete(x, found.group() == null ? null : found.stream(), found.group(), options(x, GROUP + 1));
  }

  /**
   * @param stream null if there is nothing to delete from
   * @param group in which the entries must be pending; null for none
   */
  private static void delete(Execution x, StreamValue stream, StreamGroup group, Options options) {
    if (stream == null) {
      x.reply().array(options.ids);
      for (int i = 0; i < options.ids; i++) {
        x.reply().integer(NO_ENTRY);
      }
      return;
    }
    StreamId[] ids = StreamIdText.parseAll(x, options.firstId, options.ids);
    EntryRemoval removal = new EntryRemoval(stream, options.policy);
    x.reply().array(ids.length);
    for (StreamId id : ids) {
      x.reply().integer(outcome(removal, group, id));
    }
    if (removal.removed() > 0) {
      x.putBack(KEY, stream);
      x.markChanged(removal.removed());
      x.notify(EventClass.STREAM, "xdel", KEY);
    } else if (removal.hasAcknowledged()) {
      x.putBackSilently(KEY);
      x.markChanged();
    }
    removal.replicate(x);
  }

  private static int outcome(EntryRemoval removal, StreamGroup group, StreamId id) {
    if (group != null && !removal.acknowledge(group, id)) {
      return NO_ENTRY;
    }
    if (!removal.release(id)) {
      return STILL_NEEDED;
    }
    return removal.delete(id) || group != null ? DELETED : NO_ENTRY;
  }

  private static Options options(Execution x, int first) {
    ReferencePolicy policy = null;
    int firstId = 0;
    int ids = 0;
    for (int i = first; i < x.argumentCount(); i++) {
      if (policy == null && ReferencePolicy.named(x, i) != null) {
        policy = ReferencePolicy.named(x, i);
      } else if (x.is(i, "IDS") && i + 1 < x.argumentCount()) {
        long count = x.integerAtLeast(++i, 1, "ERR Number of IDs must be a positive integer");
        firstId = i + 1;
        if (count > x.argumentCount() - firstId) {
          throw new CommandError("ERR The `numids` parameter must match the number of arguments");
        }
        ids = (int) count;
        i += ids;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    return new Options(policy == null ? ReferencePolicy.KEEPREF : policy, firstId, ids);
  }
}
