package io.vedette.store.type.stream.command;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.KeyWait;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.type.stream.ReadCount;
import io.vedette.store.type.stream.entry.StreamCursor;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.group.PendingCursor;
import io.vedette.store.type.stream.group.StreamConsumer;
import io.vedette.store.type.stream.group.StreamGroup;
import java.util.List;

/** Implements XREADGROUP, which delivers new entries or redelivers a consumer's pending ones. */
final class GroupReadCommand {
  private static final String MEANINGLESS_ID =
      "ERR The ? ID is meaningless in the context of XREADGROUP: you want to read the history of"
          + " this consumer by specifying a proper ID, or use the > ID to get new messages. The ?"
          + " ID would just return an empty result set.";

  private final Execution x;
  private final ReadOptions options;
  private final ReadBudget budget;

  /** For each stream, the ID after which pending entries are read; null for new entries. */
  private final StreamId[] after;

  private GroupReadCommand(Execution x) {
    this.x = x;
    this.options = ReadOptions.of(x, true);
    this.budget = new ReadBudget(options);
    this.after = new StreamId[options.streams()];
  }

  static void register(Commands commands) {
    commands.register("xreadgroup", GroupReadCommand::read);
  }

  static void read(Execution x) {
    new GroupReadCommand(x).read();
  }

  /** Throws the error with which the command would fail, without executing it. */
  static void check(Execution x) {
    new GroupReadCommand(x).checkStreams();
  }

  private void checkStreams() {
    for (int i = 0; i < after.length; i++) {
      GroupLookup.read(x, options.firstKey() + i, options.group())
          .required(" in XREADGROUP with GROUP option");
      after[i] = after(options.id(i));
    }
  }

  private void read() {
    checkStreams();
    ReplyBuffer reply = x.reply();
    int begun = reply.beginMapOrPairs();
    int served = 0;
    for (int i = 0; i < after.length && !budget.isSpent(); i++) {
      served += serve(i) ? 1 : 0;
    }
    if (served > 0) {
      reply.endArray(begun, served);
      return;
    }
    reply.truncate(begun);
    if (options.timeoutMs() == ReadOptions.NON_BLOCKING || !x.mayBlock()) {
      reply.nullArray();
    } else {
      x.waitFor(
          new KeyWait(
              ValueType.STREAM,
              options.firstKey(),
              after.length,
              options.timeoutMs(),
              true,
              claims(),
              null));
    }
  }

  private boolean claims() {
    return options.claimIdleMs() >= 0;
  }

  private StreamId after(int argument) {
    if (ReadOptions.is(x, argument, '>')) {
      return null;
    }
    if (ReadOptions.is(x, argument, '$') || ReadOptions.is(x, argument, '+')) {
      throw new CommandError(MEANINGLESS_ID.replace("?", x.text(argument)));
    }
    StreamId id = StreamIdText.parse(x, argument);
    // As in Redis, the maximum ID requests new entries.
    return id.isMax() ? null : id;
  }

  /** Writes the reply for one stream; returns false if there is nothing to return. */
  private boolean serve(int index) {
    int key = options.firstKey() + index;
    GroupEffects effects = new GroupEffects(x, key, options.group());
    GroupLookup found = GroupLookup.write(x, key, options.group());
    StreamConsumer consumer = found.seenConsumer(options.group() + 1, effects);
    StreamId from = after[index];
    boolean isNew = from == null;
    List<IdleEntries.Pending> idle =
        isNew && claims()
            ? IdleEntries.find(
                found.stream(), found.group(), x.nowMs() - options.claimIdleMs(), options.count())
            : List.of();
    if (isNew && idle.isEmpty() && !found.stream().hasEntryAfter(found.group().lastDeliveredId)) {
      return false;
    }
    ReplyBuffer reply = x.reply();
    if (reply.protocol() != 3) {
      reply.array(2);
    }
    reply.bulk(x.bytes(), x.offset(key), x.length(key));
    int list = reply.beginArray();
    int claimed = 0;
    while (claimed < idle.size() && !budget.isSpent()) {
      claim(found, consumer, effects, idle.get(claimed++));
    }
    int entries =
        isNew
            ? deliver(found, consumer, effects, claimed)
            : redeliverPending(found, consumer, effects, from);
    reply.endArray(list, entries);
    found.storeStream();
    return true;
  }

  private void claim(
      GroupLookup found, StreamConsumer consumer, GroupEffects effects, IdleEntries.Pending entry) {
    replyWithHistory(
        found.stream().find(entry.id()), x.nowMs() - entry.timeMs(), entry.deliveries());
    found.group().assign(entry.id(), consumer, x.nowMs(), entry.deliveries() + 1);
    consumer.activeTimeMs = x.nowMs();
    effects.claimed(found.group(), consumer, entry.id(), x.nowMs(), entry.deliveries() + 1);
  }

  private void replyWithHistory(StreamCursor entry, long idleMs, long deliveries) {
    long before = x.reply().totalBytes();
    x.reply().array(4);
    entry.replyIdAndFields(x.reply());
    x.reply().integer(idleMs);
    x.reply().integer(deliveries);
    budget.spend(x.reply().totalBytes() - before);
  }

  private void reply(StreamCursor entry) {
    long before = x.reply().totalBytes();
    entry.reply(x.reply());
    budget.spend(x.reply().totalBytes() - before);
  }

  /** Delivers new entries after those that were claimed, and returns the number of both. */
  private int deliver(
      GroupLookup found, StreamConsumer consumer, GroupEffects effects, int claimed) {
    StreamGroup group = found.group();
    StreamCursor entries = found.stream().range(group.lastDeliveredId.next(), StreamId.MAX);
    int delivered = claimed;
    while (budget.allows(delivered) && entries.next()) {
      StreamId id = entries.id();
      ReadCount.delivered(found.stream(), group, id);
      if (claims()) {
        replyWithHistory(entries, 0, 0);
      } else {
        reply(entries);
      }
      if (!options.noAck()) {
        group.assign(id, consumer, x.nowMs(), 1);
        consumer.activeTimeMs = x.nowMs();
        effects.claimed(group, consumer, id, x.nowMs(), 1);
      }
      delivered++;
    }
    effects.read(group);
    return delivered;
  }

  /**
   * Redelivers the entries that the consumer has not acknowledged. Unlike in Redis, the deliveries
   * are replicated.
   */
  private int redeliverPending(
      GroupLookup found, StreamConsumer consumer, GroupEffects effects, StreamId from) {
    StreamGroup group = found.group();
    ReplyBuffer reply = x.reply();
    int shown = 0;
    PendingCursor at = consumer.pending.from(from.next());
    for (; !at.isAtEnd() && budget.allows(shown); at.next()) {
      StreamId id = at.id();
      StreamCursor entry = found.stream().find(id);
      if (entry != null) {
        reply(entry);
        effects.claimed(
            group, consumer, id, x.nowMs(), group.pending.deliveredAgain(id, x.nowMs()));
      } else {
        long before = reply.totalBytes();
        reply.array(2);
        id.reply(reply);
        reply.nullArray();
        budget.spend(reply.totalBytes() - before);
      }
      shown++;
    }
    x.markChanged();
    return shown;
  }
}
