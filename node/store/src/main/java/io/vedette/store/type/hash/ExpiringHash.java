package io.vedette.store.type.hash;

import io.vedette.store.keyspace.EntryDigest;
import io.vedette.store.keyspace.FrozenValue;
import io.vedette.store.keyspace.PackedLimits;
import io.vedette.store.keyspace.PartlyExpiring;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A hash with expiring fields. It always uses the large encoding and stores the expiry times beside
 * the table. Conversion from and to a plain hash therefore does not visit the fields, and plain
 * hashes have no overhead.
 */
final class ExpiringHash extends HashValue implements PartlyExpiring {
  private static final byte[] EXPIRES = "!!hexpire!!".getBytes(StandardCharsets.US_ASCII);

  private final FieldTimes times;

  /** What {@link #livingAt} answered; null once this hash has changed. */
  private HashValue living;

  private ExpiringHash(HashValue fields, FieldTimes times) {
    super(fields.table());
    this.times = times;
  }

  /** A hash that takes another one's place. */
  static ExpiringHash of(HashValue hash) {
    if (hash instanceof ExpiringHash expiring) {
      return expiring;
    }
    if (hash.isPacked()) {
      hash.unpack();
    }
    return new ExpiringHash(hash, new FieldTimes());
  }

  // ---- fields

  @Override
  boolean set(
      PackedLimits limits,
      byte[] field,
      int offset,
      int length,
      byte[] value,
      int valueOffset,
      int valueLength) {
    times.remove(field, offset, length);
    return setValue(limits, field, offset, length, value, valueOffset, valueLength);
  }

  @Override
  boolean setValue(
      PackedLimits limits,
      byte[] field,
      int offset,
      int length,
      byte[] value,
      int valueOffset,
      int valueLength) {
    living = null;
    return super.setValue(limits, field, offset, length, value, valueOffset, valueLength);
  }

  @Override
  boolean remove(byte[] field, int offset, int length) {
    living = null;
    times.remove(field, offset, length);
    return super.remove(field, offset, length);
  }

  @Override
  long expiresAtMs(byte[] field, int offset, int length) {
    return times.get(field, offset, length);
  }

  /** Says when a field, which there is, expires. */
  void expireAt(byte[] field, int offset, int length, long atMs) {
    living = null;
    times.put(field, offset, length, atMs);
  }

  /** Lets a field stay; says whether it had a time. */
  boolean persist(byte[] field, int offset, int length) {
    living = null;
    return times.remove(field, offset, length);
  }

  // ---- time

  @Override
  public long earliestExpiryMs() {
    return times.earliestMs();
  }

  @Override
  public boolean hasExpiredAt(long nowMs) {
    // The earliest time may be one that has since been replaced.
    return earliestExpiryMs() <= nowMs && livingAt(nowMs).elements() < elements();
  }

  @Override
  public List<byte[]> removeExpired(long nowMs, int maximum) {
    living = null;
    List<byte[]> removed = new ArrayList<>();
    while (removed.size() < maximum) {
      byte[] field = times.pollUntil(nowMs);
      if (field == null) {
        break;
      }
      super.remove(field, 0, field.length);
      removed.add(field);
    }
    return removed;
  }

  @Override
  public HashValue livingAt(long nowMs) {
    if (living == null
        || living instanceof ExpiringHash expiring && expiring.earliestExpiryMs() <= nowMs) {
      ExpiringHash copy = copy();
      copy.removeExpired(nowMs, Integer.MAX_VALUE);
      living = copy.settled();
    }
    return living;
  }

  @Override
  public HashValue settled() {
    return times.fields() == 0 ? new HashValue(table()) : this;
  }

  // ---- as a value

  @Override
  protected long largeMemoryBytes() {
    return super.largeMemoryBytes() + times.memoryBytes();
  }

  @Override
  public ExpiringHash copy() {
    return new ExpiringHash(super.copy(), times.copy());
  }

  @Override
  void digestField(EntryDigest pair, byte[] field, int offset, int length) {
    if (times.get(field, offset, length) != FieldTimes.NONE) {
      pair.xor(EXPIRES, 0, EXPIRES.length);
    }
  }

  @Override
  public FrozenValue freeze() {
    // One that a client of a replica was about to write to may have lost its last time.
    return times.fields() == 0 ? super.freeze() : HashRdb.freeze(table(), times);
  }
}
