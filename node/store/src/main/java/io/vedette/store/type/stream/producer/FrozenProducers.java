package io.vedette.store.type.stream.producer;

import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.type.stream.entry.StreamId;

/**
 * A point-in-time view of a stream's idempotent producers, written incrementally.
 *
 * <p>The format is the end of RDB type 26: the duration, the maximum size, the producer count, each
 * producer's name and messages, and the two counters. A message has a name and an entry ID.
 */
public final class FrozenProducers {
  private static final int NOT_STARTED = -1;

  private final StreamProducers producers;
  private int producer = NOT_STARTED;
  private int message;

  public FrozenProducers(StreamProducers live) {
    producers = live.copy();
  }

  /** Writes the next piece, and returns whether anything is left. */
  public boolean writeSome(RdbWriter out, int budgetBytes) {
    if (producer == NOT_STARTED) {
      out.length(producers.durationSeconds());
      out.length(producers.maxSize());
      out.length(producers.all().size());
      producer = 0;
    }
    for (long left = budgetBytes; producer < producers.all().size(); ) {
      if (left <= 0) {
        return true;
      }
      left -= writeMessage(out, producers.all().get(producer));
    }
    out.length(producers.added);
    out.length(producers.duplicates);
    return false;
  }

  /** Writes the next message, and returns its approximate size. */
  private int writeMessage(RdbWriter out, Producer of) {
    if (message == 0) {
      out.writeString(of.name(), 0, of.name().length);
      out.length(of.size());
    }
    Producer.Aged next = of.byAge().get(message++);
    out.writeString(next.name(), 0, next.name().length);
    out.length(next.entry().ms());
    out.length(next.entry().seq());
    if (message == of.size()) {
      producer++;
      message = 0;
    }
    return next.name().length + StreamId.BYTES;
  }
}
