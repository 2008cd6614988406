package io.vedette.store.type.stream.command;

import static io.vedette.store.type.stream.command.StreamCommands.KEY;

import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.StreamValue;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.producer.StreamProducers;

/** Implements XCFGSET and XIDMPRECORD, which change the state of idempotent producers. */
final class ProducerCommands {
  private static final String DURATION = "IDMP-DURATION";
  private static final String MAX_SIZE = "IDMP-MAXSIZE";

  private static final int FIRST_OPTION = 2;
  private static final int PRODUCER = 2;
  private static final int MESSAGE = 3;
  private static final int ENTRY = 4;

  private ProducerCommands() {}

  static void register(Commands commands) {
    commands
        .register("xcfgset", ProducerCommands::configure)
        .register("xidmprecord", ProducerCommands::record);
  }

  /** Returns a stream's producers, or new ones with the configured defaults that are not stored. */
  static StreamProducers orDefault(Execution x, StreamValue stream) {
    return stream.producers() != null
        ? stream.producers()
        : new StreamProducers(x.limits().streamIdmpDurationSeconds, x.limits().streamIdmpMaxSize);
  }

  /** Replicates the settings of a stream's producers. */
  static void replicateSettings(Execution x, StreamProducers producers) {
    x.effects()
        .command(6)
        .arg("XCFGSET")
        .arg(x, KEY)
        .arg(DURATION)
        .arg(producers.durationSeconds())
        .arg(MAX_SIZE)
        .arg(producers.maxSize());
  }

  private static StreamValue stream(Execution x) {
    StreamValue stream = x.findForWrite(KEY, StreamValue.KIND);
    if (stream == null) {
      throw CommandError.NO_SUCH_KEY;
    }
    return stream;
  }

  private static void configure(Execution x) {
    StreamValue stream = stream(x);
    long durationSeconds = 0;
    long maxSize = 0;
    for (int i = FIRST_OPTION; i < x.argumentCount(); i += 2) {
      boolean hasValue = i + 1 < x.argumentCount();
      if (hasValue && x.is(i, DURATION)) {
        requireFirst(durationSeconds, DURATION);
        durationSeconds =
            value(x, i + 1, DURATION, StreamProducers.MAX_DURATION_SECONDS, "seconds");
      } else if (hasValue && x.is(i, MAX_SIZE)) {
        requireFirst(maxSize, MAX_SIZE);
        maxSize = value(x, i + 1, MAX_SIZE, StreamProducers.MAX_SIZE, "entries");
      } else {
        throw CommandError.SYNTAX;
      }
    }
    if (durationSeconds == 0 && maxSize == 0) {
      throw new CommandError("ERR At least one parameter must be specified");
    }
    StreamProducers before = orDefault(x, stream);
    durationSeconds = durationSeconds == 0 ? before.durationSeconds() : durationSeconds;
    maxSize = maxSize == 0 ? before.maxSize() : maxSize;
    boolean isSame = durationSeconds == before.durationSeconds() && maxSize == before.maxSize();
    stream.producers(isSame ? before : before.withSettings(durationSeconds, maxSize));
    x.putBackSilently(KEY);
    x.markChanged();
    // Both values are replicated, because the defaults of a replica may differ.
    replicateSettings(x, stream.producers());
    x.reply().ok();
  }

  private static void requireFirst(long earlierValue, String option) {
    if (earlierValue != 0) {
      throw new CommandError("ERR " + option + " specified multiple times");
    }
  }

  private static long value(Execution x, int argument, String option, int maximum, String unit) {
    long value = x.integer(argument);
    if (value < 1 || value > maximum) {
      throw new CommandError("ERR " + option + " must be between 1 and " + maximum + " " + unit);
    }
    return value;
  }

  /** Unlike in Redis, the entry may have been deleted, so that an import can copy every message. */
  private static void record(Execution x) {
    StreamId entry = StreamIdText.parse(x, ENTRY);
    if (x.length(PRODUCER) == 0) {
      throw new CommandError("ERR producer ID must be non-empty");
    }
    if (x.length(MESSAGE) == 0) {
      throw new CommandError("ERR idempotent ID must be non-empty");
    }
    StreamValue stream = stream(x);
    if (entry.compareTo(stream.lastId()) > 0) {
      throw new CommandError("ERR No such message in stream");
    }
    StreamProducers producers = orDefault(x, stream);
    byte[] producer = x.copy(PRODUCER);
    byte[] message = x.copy(MESSAGE);
    // A message that had expired when the entry was added is no conflict.
    StreamId known = producers.entryOf(producer, message, StreamAddCommand.timeMs(x, entry));
    if (known != null && !known.equals(entry) && x.session().kind() != ClientKind.MASTER) {
      throw new CommandError("ERR IID already exists for this producer with a different stream ID");
    }
    if (!entry.equals(known)) {
      producers.record(producer, message, entry);
      stream.producers(producers);
      x.putBackSilently(KEY);
      x.markChanged();
    }
    x.reply().ok();
  }
}
