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

  /** The most expired fields that are counted, because counting takes linear time. */
  private static final int MAX_COUNTED_FIELDS = 1_000;

  private ExpiringHash(HashValue fields, FieldTimes times) {
    super(fields.table());
    this.times = times;
  }

  /** Converts a hash to an expiring one, which replaces it. */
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
    return super.setValue(limits, field, offset, length, value, valueOffset, valueLength);
  }

  @Override
  boolean remove(byte[] field, int offset, int length) {
    times.remove(field, offset, length);
    return super.remove(field, offset, length);
  }

  @Override
  long expiresAtMs(byte[] field, int offset, int length) {
    return times.get(field, offset, length);
  }

  /** Sets the expiry of an existing field. */
  void expireAt(byte[] field, int offset, int length, long atMs) {
    times.put(field, offset, length, atMs);
  }

  /** Removes a field's expiry; returns whether it had one. */
  boolean persist(byte[] field, int offset, int length) {
    return times.remove(field, offset, length);
  }

  // ---- time

  @Override
  public long earliestExpiryMs() {
    return times.earliestMs();
  }

  @Override
  public boolean hasExpiredAt(long nowMs) {
    return expiredCount(nowMs) > 0;
  }

  @Override
  public boolean hasLiveFieldAt(long nowMs) {
    return elements() > times.fields() || times.hasLaterThan(nowMs);
  }

  /** Returns the number of expired fields, which is exact up to {@link #MAX_COUNTED_FIELDS}. */
  long expiredCount(long nowMs) {
    return times.countUntil(nowMs, MAX_COUNTED_FIELDS);
  }

  boolean isExpired(byte[] field, int offset, int length, long nowMs) {
    long atMs = times.get(field, offset, length);
    return atMs != FieldTimes.NONE && atMs <= nowMs;
  }

  @Override
  public List<byte[]> removeExpired(long nowMs, int maximum) {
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

  /** Returns the live fields as a plain hash. */
  HashValue liveCopy(PackedLimits limits, long nowMs) {
    HashValue live = new HashValue();
    live.unpack();
    forEach(
        (field, at, length, value, valueAt, valueLength) -> {
          if (!isExpired(field, at, length, nowMs)) {
            live.set(limits, field, at, length, value, valueAt, valueLength);
          }
        });
    return live;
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

  /**
   * Returns a savepoint that shares the tables. The heap of expiry times is rebuilt only on a
   * rollback.
   */
  @Override
  public Savepoint savepoint() {
    HashValue fields = super.copy();
    FieldTimes frozen = times.freeze();
    return () -> new ExpiringHash(fields, frozen.thaw());
  }

  @Override
  void digestField(EntryDigest pair, byte[] field, int offset, int length) {
    if (times.get(field, offset, length) != FieldTimes.NONE) {
      pair.xor(EXPIRES, 0, EXPIRES.length);
    }
  }

  @Override
  public FrozenValue freeze() {
    // An attempted write on a replica may have left the hash without expiring fields.
    return times.fields() == 0 ? super.freeze() : HashRdb.freeze(table(), times);
  }
}
