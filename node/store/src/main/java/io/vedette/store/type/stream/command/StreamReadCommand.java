package io.vedette.store.type.stream.command;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.KeyWait;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.type.stream.StreamValue;
import io.vedette.store.type.stream.entry.StreamCursor;
import io.vedette.store.type.stream.entry.StreamId;
import java.util.ArrayList;
import java.util.List;

/** Implements XREAD, which returns or waits for the entries after a given ID in each stream. */
final class StreamReadCommand {
  private static final CommandError GROUP_ONLY =
      new CommandError(
          "ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group>"
              + " <consumer> option.");

  private StreamReadCommand() {}

  static void register(Commands commands) {
    commands.register("xread", StreamReadCommand::read);
  }

  private static void read(Execution x) {
    ReadOptions options = ReadOptions.of(x, false);
    int streams = options.streams();
    StreamId[] after = new StreamId[streams];
    StreamValue[] ready = new StreamValue[streams];
    int readyStreams = 0;
    boolean hasDollarId = false;
    for (int i = 0; i < streams; i++) {
      StreamValue stream = x.find(options.firstKey() + i, StreamValue.KIND);
      int id = options.id(i);
      if (ReadOptions.is(x, id, '$')) {
        after[i] = stream == null ? StreamId.MIN : stream.lastId();
        hasDollarId = true;
      } else if (ReadOptions.is(x, id, '+')) {
        boolean isEmpty = stream == null || stream.length() == 0;
        after[i] = isEmpty ? StreamId.MIN : stream.lastEntryId().previous();
      } else if (ReadOptions.is(x, id, '>')) {
        throw GROUP_ONLY;
      } else {
        after[i] = StreamIdText.parse(x, id);
      }
      if (stream != null && stream.hasEntryAfter(after[i])) {
        ready[i] = stream;
        readyStreams++;
      }
    }
    if (readyStreams > 0) {
      reply(x, options, after, ready);
      return;
    }
    if (options.timeoutMs() == ReadOptions.NON_BLOCKING
        || !x.waitFor(keyWait(options, hasDollarId ? pinned(x, options, after) : null))) {
      x.reply().nullArray();
    }
  }

  private static void reply(
      Execution x, ReadOptions options, StreamId[] after, StreamValue[] ready) {
    ReplyBuffer reply = x.reply();
    ReadBudget budget = new ReadBudget(options);
    int begun = reply.beginMapOrPairs();
    int served = 0;
    for (int i = 0; i < ready.length && !budget.isSpent(); i++) {
      if (ready[i] != null) {
        if (reply.protocol() != 3) {
          reply.array(2);
        }
        int key = options.firstKey() + i;
        reply.bulk(x.bytes(), x.offset(key), x.length(key));
        replyEntries(reply, ready[i].range(after[i].next(), StreamId.MAX), budget);
        served++;
      }
    }
    reply.endArray(begun, served);
  }

  private static void replyEntries(ReplyBuffer reply, StreamCursor entries, ReadBudget budget) {
    int begun = reply.beginArray();
    int replied = 0;
    for (; budget.allows(replied) && entries.next(); replied++) {
      long before = reply.totalBytes();
      entries.reply(reply);
      budget.spend(reply.totalBytes() - before);
    }
    reply.endArray(begun, replied);
  }

  /**
   * Returns the command with each {@code $} replaced by the ID that it means now, because a blocked
   * command is executed again later. A {@code +} stays: it means the last entry at that later time.
   */
  private static List<byte[]> pinned(Execution x, ReadOptions options, StreamId[] after) {
    List<byte[]> arguments = new ArrayList<>();
    for (int i = 0; i < x.argumentCount(); i++) {
      int stream = i - options.id(0);
      arguments.add(stream >= 0 && ReadOptions.is(x, i, '$') ? after[stream].text() : x.copy(i));
    }
    return arguments;
  }

  private static KeyWait keyWait(ReadOptions options, List<byte[]> command) {
    return new KeyWait(
        ValueType.STREAM,
        options.firstKey(),
        options.streams(),
        options.timeoutMs(),
        false,
        false,
        command);
  }
}
