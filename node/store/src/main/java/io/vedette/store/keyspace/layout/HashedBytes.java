package io.vedette.store.keyspace.layout;

import java.security.SecureRandom;
import java.util.Arrays;

/**
 * A client-supplied byte string for use as a key in Java maps. It resists hash flooding: the hash
 * is seeded, and instances are comparable, so that a map can search colliding keys efficiently.
 */
public final class HashedBytes implements Comparable<HashedBytes> {
  /** The hash seed, chosen once per process and never revealed. */
  private static final long SEED = new SecureRandom().nextLong();

  public final byte[] bytes;
  public final int offset;
  public final int length;
  private final int hash;

  /** A range of an array, which is not copied: it must not change while a map has it. */
  public HashedBytes(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    this.offset = offset;
    this.length = length;
    this.hash = hash(bytes, offset, length);
  }

  /** A whole array, which is not copied. */
  public HashedBytes(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  /** The array, which must not be changed. */
  public byte[] bytes() {
    return bytes;
  }

  public int offset() {
    return offset;
  }

  public int length() {
    return length;
  }

  /** The hash of a range, for keys of other classes. */
  public static int hash(byte[] bytes, int offset, int length) {
    return Long.hashCode(KeyHash.hash(SEED, bytes, offset, length));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof HashedBytes that
        && hash == that.hash
        && length == that.length
        && Bytes.equal(bytes, offset, that.bytes, that.offset, length);
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public int compareTo(HashedBytes other) {
    return Arrays.compare(
        bytes, offset, offset + length, other.bytes, other.offset, other.offset + other.length);
  }
}
