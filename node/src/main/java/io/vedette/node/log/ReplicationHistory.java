package io.vedette.node.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Holds the replication IDs that identify a log's history, following the rules of PSYNC2.
 *
 * <p>A master identifies its history by a random ID. A promoted replica starts a new history but
 * remembers the previous ID and the offset at which the two diverge. The other replicas can then
 * continue with a partial resync.
 */
public final class ReplicationHistory {
  /** Length of an id in hexadecimal digits. */
  public static final int ID_LENGTH = 40;

  /** The secondary ID of a history that has no predecessor. */
  public static final String NO_ID = "0".repeat(ID_LENGTH);

  /** The result of {@link #sharedBytes} if no common history is known. */
  public static final long UNKNOWN = -1;

  private static final long NO_OFFSET = -1;

  /** How many earlier IDs are remembered. Failovers are rare, so a few are enough. */
  private static final int MAX_FORMER = 16;

  /** A replication ID and the offset at which its part of the history ends. */
  private record Part(String id, long endBytes) {}

  /** The histories before the secondary one, oldest first. */
  private final ArrayDeque<Part> former = new ArrayDeque<>();

  private String id;
  private String secondId = NO_ID;
  private long secondOffset = NO_OFFSET;
  private long epoch;

  public ReplicationHistory(String id) {
    this.id = checked(id);
  }

  public static String newId(RandomGenerator random) {
    StringBuilder text = new StringBuilder(ID_LENGTH);
    for (int i = 0; i < ID_LENGTH; i++) {
      text.append(Character.forDigit(random.nextInt(16), 16));
    }
    return text.toString();
  }

  private static String checked(String id) {
    if (id.length() != ID_LENGTH) {
      throw new IllegalArgumentException("a replication ID must have 40 characters: " + id);
    }
    return id;
  }

  public String id() {
    return id;
  }

  /** The id of the history that this one continues, or {@link #NO_ID}. */
  public String secondId() {
    return secondId;
  }

  /** The first offset (counted from 1) that the second history does not share; -1 for none. */
  public long secondOffset() {
    return secondOffset;
  }

  /** Begins a new history that shares the old one up to {@code offsetBytes}. */
  public void branch(String newId, long offsetBytes) {
    if (!secondId.equals(NO_ID)) {
      former.addLast(new Part(secondId, secondOffset - 1));
      if (former.size() > MAX_FORMER) {
        former.removeFirst();
      }
    }
    secondId = id;
    secondOffset = offsetBytes + 1;
    id = checked(newId);
  }

  /** Adopts the history of the master whose snapshot was loaded. */
  public void adopt(String masterId) {
    id = checked(masterId);
    former.clear();
    secondId = NO_ID;
    secondOffset = NO_OFFSET;
  }

  /** Restores the history that this copy saved to disk before a restart. */
  public void restore(String oldId, String oldSecondId, long oldSecondOffset) {
    id = checked(oldId);
    secondId = checked(oldSecondId);
    secondOffset = oldSecondOffset;
  }

  /** Returns the epoch of the master that wrote the newest bytes; 0 if no sentinel assigned one. */
  public long epoch() {
    return epoch;
  }

  /** Sets the epoch of the master that writes the following bytes. */
  public void epoch(long ofMaster) {
    epoch = ofMaster;
  }

  /** The present history and those before it, oldest first. */
  private List<Part> parts(long offsetBytes) {
    List<Part> parts = new ArrayList<>(former);
    if (!secondId.equals(NO_ID)) {
      parts.add(new Part(secondId, secondOffset - 1));
    }
    parts.add(new Part(id, offsetBytes));
    return parts;
  }

  /**
   * Encodes the histories and their end offsets as {@code ID:BYTES,ID:BYTES}, for {@link
   * #sharedBytes} on another copy.
   */
  public String path(long offsetBytes) {
    return parts(offsetBytes).stream()
        .map(part -> part.id + ':' + part.endBytes)
        .collect(Collectors.joining(","));
  }

  /**
   * Returns the offset up to which another copy's log matches this one; {@link #UNKNOWN} if no
   * common history is known.
   *
   * @param path the other copy's {@link #path}
   * @param offsetBytes this copy's offset
   */
  public long sharedBytes(String path, long offsetBytes) {
    long shared = UNKNOWN;
    for (String part : path.split(",")) {
      if (part.matches("[^:]{" + ID_LENGTH + "}:\\d{1,18}")) {
        long endBytes = Long.parseLong(part.substring(ID_LENGTH + 1));
        for (Part own : parts(offsetBytes)) {
          if (part.startsWith(own.id)) {
            shared = Math.max(shared, Math.min(own.endBytes, endBytes));
          }
        }
      }
    }
    return shared;
  }

  /** Returns the ID of the history in which the byte after an offset was written. */
  public String idAfter(long offsetBytes) {
    return parts(Long.MAX_VALUE).stream()
        .filter(part -> part.endBytes > offsetBytes)
        .findFirst()
        .orElseThrow()
        .id;
  }

  /**
   * Whether a replica's log is a prefix of this history, given its replication ID and the next
   * offset that it requests (counted from 1).
   */
  public boolean contains(String requestedReplId, long requestedOffset) {
    return requestedReplId.equals(id)
        || (requestedReplId.equals(secondId)
            && !secondId.equals(NO_ID)
            && requestedOffset <= secondOffset);
  }
}
