package io.vedette.store.keyspace.value;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;

/**
 * A 64-bit hash of a value's content, with which the copies of a shard are compared. A release that
 * hashes differently needs a new feature level.
 */
public final class ContentHash {
  /** The number of members that a {@link Source} adds in one call. */
  public static final int MEMBERS_PER_CALL = 32;

  /** Adds a value to a hash in small pieces. */
  @FunctionalInterface
  public interface Source {
    /** Adds the next piece, and returns whether anything is left. */
    boolean addSome();
  }

  private final HashStream64 stream = Hashing.xxh3_64().hashStream();
  private long memberSum;
  private long addedBytes;

  /** Adds a part of a string. The hash does not depend on how the string is divided. */
  public ContentHash addBytes(byte[] bytes, int offset, int length) {
    stream.putBytes(bytes, offset, length);
    addedBytes += length;
    return this;
  }

  /** Adds a whole string. */
  public ContentHash addText(byte[] bytes, int offset, int length) {
    return addBytes(bytes, offset, length).addNumber(length);
  }

  public ContentHash addNumber(long number) {
    stream.putLong(number);
    addedBytes += Long.BYTES;
    return this;
  }

  /** Ends a member of a collection. The hash does not depend on the order of the members. */
  public void endMember() {
    memberSum += stream.getAsLong();
    stream.reset();
  }

  /** Returns the number of bytes added since this object was created. */
  public long addedBytes() {
    return addedBytes;
  }

  /** Returns the hash, and starts the next one. */
  public long finish() {
    endMember();
    long hash = memberSum;
    memberSum = 0;
    return hash;
  }
}
