package io.vedette.store.type.stream.command;

import static io.vedette.store.type.stream.command.StreamCommands.KEY;

import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import io.vedette.store.type.stream.EntryRemoval;
import io.vedette.store.type.stream.StreamValue;
import io.vedette.store.type.stream.TrimRequest;
import io.vedette.store.type.stream.entry.EntryFields;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.producer.StreamProducers;

/** Implements XADD. It is replicated with the assigned ID and an exact trim threshold. */
final class StreamAddCommand {
  private static final CommandError ZERO_ID =
      new CommandError("ERR The ID specified in XADD must be greater than 0-0");
  private static final CommandError NO_ID_LEFT =
      new CommandError(
          "ERR The stream has exhausted the last possible ID, unable to add more items");
  private static final CommandError ID_TOO_SMALL =
      new CommandError(
          "ERR The ID specified in XADD is equal or smaller than the target stream top item");
  private static final CommandError TOO_LARGE =
      new CommandError("ERR Elements are too large to be stored");

  private StreamAddCommand() {}

  static void register(Commands commands) {
    commands.register("xadd", StreamAddCommand::add);
  }

  /** The arguments after the ID. */
  private record Fields(Execution x, int first, int count) implements EntryFields {
    @Override
    public byte[] bytes() {
      return x.bytes();
    }

    @Override
    public int offset(int index) {
      return x.offset(first + index);
    }

    @Override
    public int length(int index) {
      return x.length(first + index);
    }
  }

  static void add(Execution x) {
    AddOrTrimArguments arguments = AddOrTrimArguments.ofAdd(x);
    int first = arguments.idArgument() + 1;
    int words = x.argumentCount() - first;
    if (words < 2 || words % 2 == 1) {
      throw CommandError.wrongArity(x.spec().name());
    }
    StreamId given = arguments.id();
    if (given != null && given.isZero() && !arguments.choosesSequence()) {
      throw ZERO_ID;
    }
    StreamValue stream = x.findForWrite(KEY, StreamValue.KIND);
    byte[] producer = arguments.producerName();
    byte[] message = producer == null ? null : arguments.messageName();
    if (producer != null && given == null && answerRetry(x, stream, producer, message)) {
      return;
    }
    if (stream == null && arguments.createsNothing()) {
      x.reply().nullBulk();
      return;
    }
    if (stream == null) {
      stream = new StreamValue();
    }
    StreamId id = idFor(x, stream, arguments);
    Fields fields = new Fields(x, first, words / 2);
    if (StreamValue.textBytes(fields) > StreamValue.MAX_NODE_BYTES) {
      throw TOO_LARGE;
    }
    stream.append(id, fields, x.limits());
    boolean isFirstMessage = producer != null && stream.producers() == null;
    if (producer != null) {
      stream.producers(ProducerCommands.orDefault(x, stream));
      stream.producers().expireMessages(producer, timeMs(x, id));
      stream.producers().record(producer, message, id);
    }
    if (stream.producers() != null) {
      stream.producers().expireIdleProducers(timeMs(x, id));
    }
    TrimRequest trim = arguments.trim();
    EntryRemoval removal = arguments.removal(stream);
    long trimmed =
        trim == null ? 0 : removal == null ? trim.apply(stream) : trim.apply(stream, removal);
    x.putBack(KEY, stream);
    x.markChanged();
    x.notify(EventClass.STREAM, "xadd", KEY);
    if (trimmed > 0) {
      x.notify(EventClass.STREAM, "xtrim", KEY);
    }
    id.reply(x.reply());
    boolean chosen = given == null || arguments.choosesSequence();
    if (removal != null) {
      untrimmedEffect(x, id, first, producer, message);
      removal.replicate(x);
    } else if (chosen || arguments.omitted() > 0 || trim != null && trim.approximate()) {
      effect(x, arguments, trim, stream, id);
    }
    if (isFirstMessage && x.hasOwnEffects()) {
      // The settings come from directives, which a replica or a later restart may not have.
      // Changing them there forgets the message, so it is recorded again.
      ProducerCommands.replicateSettings(x, stream.producers());
      Effects effects = x.effects().together().command(5).arg("XIDMPRECORD").arg(x, KEY);
      effects.arg(producer).arg(message).arg(id.text());
    }
  }

  /**
   * Replies with the original entry ID if the producer has already added the message. The retry is
   * replicated like a write, so that its reply also waits until the original is confirmed.
   *
   * @return false if the message is new
   */
  private static boolean answerRetry(
      Execution x, StreamValue stream, byte[] producer, byte[] message) {
    StreamProducers producers = stream == null ? null : stream.producers();
    StreamId original = producers == null ? null : producers.entryOf(producer, message, x.nowMs());
    if (original != null) {
      original.reply(x.reply());
    } else if (x.session().kind() == ClientKind.MASTER) {
      // A master replicates a new message with its ID, so this is a retry even if it has expired.
      x.reply().nullBulk();
    } else {
      return false;
    }
    if (producers != null) {
      producers.duplicates++;
      x.putBackSilently(KEY);
      x.markChanged();
    }
    return true;
  }

  /**
   * Returns the time at which an entry was added. A copy that applies the write later, or has a
   * fast clock, must not expire more messages than its master.
   */
  static long timeMs(Execution x, StreamId entry) {
    return entry.ms() < 0 ? x.nowMs() : Math.min(x.nowMs(), entry.ms());
  }

  private static StreamId idFor(Execution x, StreamValue stream, AddOrTrimArguments arguments) {
    StreamId last = stream.lastId();
    if (last.isMax()) {
      throw NO_ID_LEFT;
    }
    StreamId id = arguments.id();
    if (id == null) {
      return stream.nextId(x.nowMs());
    }
    if (arguments.choosesSequence() && id.ms() == last.ms()) {
      if (last.seq() == -1) {
        throw ID_TOO_SMALL;
      }
      return last.next();
    }
    if (id.compareTo(last) <= 0) {
      throw ID_TOO_SMALL;
    }
    return id;
  }

  private static void effect(
      Execution x,
      AddOrTrimArguments arguments,
      TrimRequest trim,
      StreamValue stream,
      StreamId id) {
    Effects effects = x.effects().command(x.argumentCount() - arguments.omitted());
    for (int i = 0; i < x.argumentCount(); i++) {
      if (i == arguments.idArgument()) {
        effects.arg(id.text());
      } else {
        arguments.effectArgument(effects, i, trim, stream);
      }
    }
  }

  private static void untrimmedEffect(
      Execution x, StreamId id, int firstField, byte[] producer, byte[] message) {
    Effects effects =
        x.effects().command((producer == null ? 3 : 6) + x.argumentCount() - firstField);
    effects.arg("XADD").arg(x, KEY);
    if (producer != null) {
      effects.arg("IDMP").arg(producer).arg(message);
    }
    effects.arg(id.text());

    for (int i = firstField; i < x.argumentCount(); i++) {
      effects.arg(x, i);
    }
  }
}
