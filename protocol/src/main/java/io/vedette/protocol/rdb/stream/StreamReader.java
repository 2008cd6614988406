package io.vedette.protocol.rdb.stream;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.packed.StreamListpack;
import io.vedette.protocol.rdb.stream.StreamVisitor.Id;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * Reads a stream incrementally, and rejects malformed or inconsistent data.
 *
 * <p>Encoding 2 adds the first id, the highest deleted id, and the counts of added and read
 * entries. Encoding 3 adds each consumer's active time. Encoding 4 adds idempotent producers.
 * Encoding 5 adds the pending entries that consumers have released.
 */
public final class StreamReader implements RdbDecoder {
  public static final int LISTPACKS = 15;
  public static final int LISTPACKS_2 = 19;
  public static final int LISTPACKS_3 = 21;
  public static final int LISTPACKS_4 = 26;
  public static final int LISTPACKS_5 = 27;

  private static final int ID_BYTES = 16;
  public static final int DEFAULT_IDMP_DURATION_SECONDS = 100;
  public static final int DEFAULT_IDMP_MAX_SIZE = 100;

  /** The next part of the stream to read. */
  private enum Section {
    START,
    NODE,
    IDS,
    GROUP,
    PENDING,
    CONSUMER,
    CONSUMER_PENDING,
    GIVEN_BACK,
    PRODUCERS,
    PRODUCER,
    PRODUCED,
    END
  }

  private final int type;
  private final StreamVisitor visitor;
  private final Slice scratch = new Slice();
  private Section section = Section.START;
  private Id lastNode;
  private long entries;
  private long nodesLeft;
  private long groupsLeft;
  private long pendingLeft;
  private long consumersLeft;
  private long consumerPendingLeft;
  private long releasedEntriesLeft;
  private long producersLeft;
  private long producedLeft;
  private byte[] producer;

  /**
   * Creates a reader for one value.
   *
   * @param type a type for which {@link #reads} returns true
   */
  public StreamReader(int type, StreamVisitor visitor) {
    this.type = type;
    this.visitor = visitor;
  }

  /** Whether a type byte is that of a stream. */
  public static boolean reads(int type) {
    return switch (type) {
      case LISTPACKS, LISTPACKS_2, LISTPACKS_3, LISTPACKS_4, LISTPACKS_5 -> true;
      default -> false;
    };
  }

  @Override
  public Object decode(RdbInput in) throws RdbException, RdbInput.Underflow {
    while (section != Section.END) {
      switch (section) {
        case START -> {
          nodesLeft = in.length();
          section = Section.NODE;
        }
        case NODE -> node(in);
        case IDS -> ids(in);
        case GROUP -> group(in);
        case PENDING -> pending(in);
        case CONSUMER -> consumer(in);
        case CONSUMER_PENDING -> consumerPending(in);
        case GIVEN_BACK -> releasedEntry(in);
        case PRODUCERS -> producers(in);
        case PRODUCER -> producer(in);
        case PRODUCED -> produced(in);
        case END -> throw new IllegalStateException("the stream has already been read to its end");
      }
      in.mark();
    }
    return visitor.end(entries);
  }

  private void node(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (nodesLeft == 0) {
      section = Section.IDS;
      return;
    }
    in.string(scratch);
    if (scratch.length() != ID_BYTES) {
      throw new RdbException("Stream node key entry is not the size of a stream ID");
    }
    ByteBuffer bytes = ByteBuffer.wrap(scratch.bytes(), scratch.offset(), scratch.length());
    Id id = new Id(bytes.getLong(), bytes.getLong());
    if (lastNode != null && !id.isAbove(lastNode)) {
      throw new RdbException("Stream nodes out of order");
    }
    in.string(scratch);
    entries += StreamListpack.check(scratch.bytes(), scratch.offset(), scratch.length());
    visitor.node(id, scratch);
    lastNode = id;
    nodesLeft--;
  }

  private static Id idOfLengths(RdbInput in) throws RdbException, RdbInput.Underflow {
    return new Id(in.unsigned64(), in.unsigned64());
  }

  private void ids(RdbInput in) throws RdbException, RdbInput.Underflow {
    long length = in.unsigned64();
    if (length != entries) {
      throw new RdbException(
          "Stream length is " + length + ", but the number of entries is " + entries);
    }
    Id last = idOfLengths(in);
    if (length > 0 && last.isZero()) {
      throw new RdbException("Stream has entries but no last ID");
    }
    boolean hasStoredMetadata = type != LISTPACKS;
    Id first = hasStoredMetadata ? idOfLengths(in) : null;
    Id maxDeleted = hasStoredMetadata ? idOfLengths(in) : new Id(0, 0);
    long added = hasStoredMetadata ? in.unsigned64() : length;
    groupsLeft = in.length();
    visitor.ids(last, first, maxDeleted, added);
    section = Section.GROUP;
  }

  private void group(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (groupsLeft == 0) {
      section = type >= LISTPACKS_4 ? Section.PRODUCERS : Section.END;
      return;
    }
    in.string(scratch);
    Id delivered = idOfLengths(in);
    OptionalLong read = type == LISTPACKS ? OptionalLong.empty() : OptionalLong.of(in.unsigned64());
    pendingLeft = in.length();
    visitor.group(scratch, delivered, read);
    section = Section.PENDING;
  }

  private static Id idOfBytes(RdbInput in) throws RdbInput.Underflow {
    long ms = Long.reverseBytes(in.littleEndian(Long.BYTES));
    return new Id(ms, Long.reverseBytes(in.littleEndian(Long.BYTES)));
  }

  private void pending(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (pendingLeft == 0) {
      consumersLeft = in.length();
      section = Section.CONSUMER;
      return;
    }
    Id id = idOfBytes(in);
    long timeMs = in.littleEndian(Long.BYTES);
    visitor.pending(id, timeMs, in.unsigned64());
    pendingLeft--;
  }

  private void consumer(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (consumersLeft == 0) {
      releasedEntriesLeft = type >= LISTPACKS_5 ? in.length() : 0;
      section = Section.GIVEN_BACK;
      return;
    }
    in.string(scratch);
    long seenTimeMs = in.littleEndian(Long.BYTES);
    // As in Redis, the active time defaults to the seen time.
    long activeTimeMs = type >= LISTPACKS_3 ? in.littleEndian(Long.BYTES) : seenTimeMs;
    consumerPendingLeft = in.length();
    visitor.consumer(scratch, seenTimeMs, activeTimeMs);
    consumersLeft--;
    section = Section.CONSUMER_PENDING;
  }

  private void consumerPending(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (consumerPendingLeft == 0) {
      section = Section.CONSUMER;
      return;
    }
    visitor.pendingForConsumer(idOfBytes(in));
    consumerPendingLeft--;
  }

  private void releasedEntry(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (releasedEntriesLeft == 0) {
      visitor.endGroup();
      groupsLeft--;
      section = Section.GROUP;
      return;
    }
    visitor.releasedEntry(idOfBytes(in));
    releasedEntriesLeft--;
  }

  /** Reads the XCFGSET settings (duration and size) and the number of idempotent producers. */
  private void producers(RdbInput in) throws RdbException, RdbInput.Underflow {
    long durationSeconds = in.length();
    long maxSize = in.length();
    producersLeft = in.length();
    if (durationSeconds == 0 || maxSize == 0) {
      throw new RdbException("Stream has an IDMP duration or maximum size of 0");
    }
    visitor.producers(durationSeconds, maxSize);

    section = Section.PRODUCER;
  }

  private void producer(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (producersLeft == 0) {
      visitor.producerCounters(in.unsigned64(), in.unsigned64());
      section = Section.END;
      return;
    }
    producer = in.string();
    producedLeft = in.length();
    producersLeft--;
    section = Section.PRODUCED;
  }

  private void produced(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (producedLeft == 0) {
      section = Section.PRODUCER;
      return;
    }
    visitor.message(producer, in.string(), idOfLengths(in));
    producedLeft--;
  }
}
