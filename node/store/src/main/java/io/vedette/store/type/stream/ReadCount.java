package io.vedette.store.type.stream;

import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.group.StreamGroup;
import java.util.OptionalLong;

/**
 * Computes the entries-read counter and the lag of a consumer group, where they can be determined.
 * Deleted entries still count as added, and their positions between two IDs are unknown.
 */
public final class ReadCount {
  private ReadCount() {}

  /**
   * Advances the group's entries-read counter and last delivered ID when a new entry is delivered.
   */
  public static void delivered(StreamValue stream, StreamGroup group, StreamId id) {
    if (group.entriesRead != StreamGroup.UNKNOWN
        && group.lastDeliveredId.compareTo(stream.firstId()) >= 0
        && !isDeletedFrom(stream, group.lastDeliveredId)) {
      group.entriesRead++;
    } else if (stream.entriesAdded() > 0) {
      group.entriesRead = upTo(stream, id);
    }
    group.lastDeliveredId = id;
  }

  /**
   * Returns the number of unread entries, if it can be determined. It is negative if a client set
   * the entries-read counter too high.
   */
  public static OptionalLong lag(StreamValue stream, StreamGroup group) {
    if (stream.length() == 0) {
      return OptionalLong.of(0);
    }
    StreamId first = stream.firstId();
    if (group.lastDeliveredId.compareTo(first) < 0 && stream.maxDeletedId().compareTo(first) < 0) {
      // All remaining entries are unread, regardless of earlier deletions.
      return OptionalLong.of(stream.length());
    }
    boolean counted =
        group.entriesRead != StreamGroup.UNKNOWN && !isDeletedFrom(stream, group.lastDeliveredId);
    long read = counted ? group.entriesRead : upTo(stream, group.lastDeliveredId);
    return read == StreamGroup.UNKNOWN
        ? OptionalLong.empty()
        : OptionalLong.of(stream.entriesAdded() - read);
  }

  /** Whether an entry at or after this ID was deleted, ignoring those before the first entry. */
  private static boolean isDeletedFrom(StreamValue stream, StreamId id) {
    return stream.length() > 0
        && !stream.maxDeletedId().isZero()
        && stream.firstId().compareTo(stream.maxDeletedId()) <= 0
        && id.compareTo(stream.maxDeletedId()) <= 0;
  }

  /**
   * Returns the number of entries added up to an ID, or {@link StreamGroup#UNKNOWN}. It cannot be
   * determined for IDs between the first and last entries.
   */
  static long upTo(StreamValue stream, StreamId id) {
    if (stream.entriesAdded() == 0) {
      return 0;
    }
    int toLast = id.compareTo(stream.lastId());
    if (toLast == 0 || toLast < 0 && stream.length() == 0) {
      return stream.entriesAdded();
    }
    if (toLast > 0) {
      return StreamGroup.UNKNOWN;
    }
    boolean whole =
        stream.maxDeletedId().isZero() || stream.maxDeletedId().compareTo(stream.firstId()) < 0;
    int toFirst = id.compareTo(stream.firstId());
    if (whole && toFirst <= 0) {
      long before = stream.entriesAdded() - stream.length();
      return toFirst < 0 ? before : before + 1;
    }
    return StreamGroup.UNKNOWN;
  }
}
