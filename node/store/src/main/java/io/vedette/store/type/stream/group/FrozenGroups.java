package io.vedette.store.type.stream.group;

import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.type.stream.entry.StreamId;
import java.util.List;

/**
 * A point-in-time view of a stream's consumer groups, written incrementally.
 *
 * <p>The format is RDB type 19: the group count, then each group's name, last delivered ID,
 * entries-read counter, pending entries with delivery time and count, and consumers. A consumer has
 * a name, a seen time and its pending IDs. Later types add its active time.
 */
public final class FrozenGroups {
  /** The next item to write. */
  private enum Section {
    START,
    GROUP,
    PENDING,
    CONSUMER,
    CONSUMER_PENDING
  }

  /** The approximate size of a group or consumer, excluding its name. */
  private static final int HEAD_BYTES = 32;

  private static final int DELIVERY_BYTES = 25;

  private final List<StreamGroup> groups;
  private final boolean writesActiveTimes;
  private final byte[] id = new byte[StreamId.BYTES];
  private Section section = Section.START;
  private int group;
  private int consumer;
  private PendingCursor at;

  public FrozenGroups(StreamGroups groups, boolean writesActiveTimes) {
    this.writesActiveTimes = writesActiveTimes;
    this.groups = groups.copy().all();
  }

  /**
   * Writes the next piece.
   *
   * @return whether anything is left
   */
  public boolean writeSome(RdbWriter out, int budgetBytes) {
    int left = budgetBytes;
    while (left > 0 && (section == Section.START || group < groups.size())) {
      left -=
          switch (section) {
            case START -> start(out);
            case GROUP -> group(out, groups.get(group));
            case PENDING -> pending(out, left);
            case CONSUMER -> consumer(out, groups.get(group));
            case CONSUMER_PENDING -> consumerPending(out, left);
          };
    }
    return section == Section.START || group < groups.size();
  }

  private int start(RdbWriter out) {
    out.length(groups.size());
    section = Section.GROUP;
    return 1;
  }

  private int group(RdbWriter out, StreamGroup written) {
    name(out, written);
    out.length(written.lastDeliveredId.ms());
    out.length(written.lastDeliveredId.seq());
    out.length(written.entriesRead);
    out.length(written.pending.size());
    at = written.pending.first();
    section = Section.PENDING;
    return HEAD_BYTES + written.name().length;
  }

  private static void name(RdbWriter out, SortedNames.Named named) {
    out.writeString(named.name(), 0, named.name().length);
  }

  private int pending(RdbWriter out, int budgetBytes) {
    int bytes = 0;
    for (; !at.isAtEnd() && bytes < budgetBytes; at.next()) {
      id(out);
      out.writeLittleEndian(at.timeMs(), Long.BYTES);
      out.length(at.deliveries());
      bytes += DELIVERY_BYTES;
    }
    if (at.isAtEnd()) {
      out.length(groups.get(group).consumers().size());
      consumer = 0;
      section = Section.CONSUMER;
      bytes++;
    }
    return bytes;
  }

  private void id(RdbWriter out) {
    StreamId next = at.id();
    StreamId.writeBytes(next.ms(), next.seq(), id);
    out.writeRaw(id, 0, id.length);
  }

  private int consumer(RdbWriter out, StreamGroup of) {
    if (consumer == of.consumers().size()) {
      group++;
      section = Section.GROUP;
      return 0;
    }
    StreamConsumer written = of.consumers().get(consumer);
    name(out, written);
    out.writeLittleEndian(written.seenTimeMs, Long.BYTES);
    if (writesActiveTimes) {
      out.writeLittleEndian(written.activeTimeMs, Long.BYTES);
    }
    out.length(written.pending.size());
    at = written.pending.first();
    section = Section.CONSUMER_PENDING;
    return HEAD_BYTES + written.name().length;
  }

  private int consumerPending(RdbWriter out, int budgetBytes) {
    int bytes = 0;
    for (; !at.isAtEnd() && bytes < budgetBytes; at.next()) {
      id(out);
      bytes += id.length;
    }
    if (at.isAtEnd()) {
      consumer++;
      section = Section.CONSUMER;
    }
    return bytes;
  }
}
