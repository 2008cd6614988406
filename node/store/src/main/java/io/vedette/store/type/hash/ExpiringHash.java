package io.vedette.store.type.hash;

import io.vedette.store.keyspace.value.EntryDigest;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.PackedForm;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.PartlyExpiring;
import io.vedette.store.type.packed.ExpiringListpack;
import io.vedette.store.type.packed.PackedList;
import io.vedette.store.type.packed.PackedText;
import io.vedette.store.type.table.MemberLayout;
import io.vedette.store.type.table.MemberTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A hash with expiring fields. While packed, it is an {@link ExpiringListpack}. When large, it
 * stores the expiry times beside the table, so conversion from and to a plain hash does not visit
 * the fields. Plain hashes have no overhead in either encoding.
 */
final class ExpiringHash extends HashValue implements PartlyExpiring {
  private static final byte[] EXPIRES = "!!hexpire!!".getBytes(StandardCharsets.US_ASCII);

  /** Null while the hash is packed. */
  private FieldTimes times;

  /** The most expired fields that are counted, because counting takes linear time. */
  private static final int MAX_COUNTED_FIELDS = 1_000;

  private ExpiringHash(HashValue fields, FieldTimes times) {
    super(fields.table());
    this.times = times;
  }

  /** Creates a view of an {@link ExpiringListpack}. */
  ExpiringHash(PackedForm form, byte[] bytes, int from) {
    super(form, bytes, from);
  }

  /** Converts a hash to an expiring one, which replaces it. */
  static ExpiringHash of(HashValue hash) {
    if (hash instanceof ExpiringHash expiring) {
      return expiring;
    }
    if (hash.isPacked()) {
      byte[] triplets = ExpiringListpack.fromPairs(hash.bytes(), hash.from());
      return new ExpiringHash(hash.form().withExpiringFields(), triplets, hash.from());
    }
    return new ExpiringHash(hash, new FieldTimes());
  }

  // ---- fields

  @Override
  int elementsPerField() {
    return ExpiringListpack.ELEMENTS_PER_FIELD;
  }

  @Override
  void onPairAppended() {
    edited(PackedList.insert(bytes(), from(), PackedList.NONE, FieldTimes.NONE));
  }

  @Override
  protected void buildTable(long expectedFields) {
    times = new FieldTimes();
    PackedText field = new PackedText();
    for (int at = PackedList.first(bytes(), from());
        at != PackedList.NONE;
        at = ExpiringListpack.nextField(bytes(), at)) {
      long atMs = ExpiringListpack.expiresAtMs(bytes(), at);
      if (atMs != FieldTimes.NONE) {
        field.of(bytes(), at);
        times.put(field.bytes(), field.offset(), field.length(), atMs);
      }
    }
    super.buildTable(expectedFields);
  }

  @Override
  boolean set(
      PackedLimits limits,
      byte[] field,
      int offset,
      int length,
      byte[] value,
      int valueOffset,
      int valueLength) {
    persist(field, offset, length);
    return setValue(limits, field, offset, length, value, valueOffset, valueLength);
  }

  @Override
  boolean remove(byte[] field, int offset, int length) {
    if (!isPacked()) {
      times.remove(field, offset, length);
    }
    return super.remove(field, offset, length);
  }

  @Override
  long expiresAtMs(byte[] field, int offset, int length) {
    if (!isPacked()) {
      return times.get(field, offset, length);
    }
    int at = findPacked(field, offset, length);
    return at == PackedList.NONE ? FieldTimes.NONE : ExpiringListpack.expiresAtMs(bytes(), at);
  }

  /** Sets the expiry of an existing field. */
  void expireAt(byte[] field, int offset, int length, long atMs) {
    if (isPacked()) {
      edited(ExpiringListpack.setExpiry(bytes(), from(), findPacked(field, offset, length), atMs));
      unpackIfOversized();
    } else {
      times.put(field, offset, length, atMs);
    }
  }

  /** Removes a field's expiry; returns whether it had one. */
  boolean persist(byte[] field, int offset, int length) {
    if (!isPacked()) {
      return times.remove(field, offset, length);
    }
    int at = findPacked(field, offset, length);
    if (at == PackedList.NONE || ExpiringListpack.expiresAtMs(bytes(), at) == FieldTimes.NONE) {
      return false;
    }
    edited(ExpiringListpack.setExpiry(bytes(), from(), at, FieldTimes.NONE));
    return true;
  }

  // ---- time

  @Override
  public long earliestExpiryMs() {
    return isPacked() ? ExpiringListpack.earliestMs(bytes(), from()) : times.earliestMs();
  }

  @Override
  public boolean hasExpiredAt(long nowMs) {
    return expiredCount(nowMs) > 0;
  }

  @Override
  public boolean hasLiveFieldAt(long nowMs) {
    return isPacked()
        ? ExpiringListpack.hasLiveFieldAt(bytes(), from(), nowMs)
        : elements() > times.fields() || times.findLaterThan(nowMs);
  }

  /** Returns the number of expired fields, which is exact up to {@link #MAX_COUNTED_FIELDS}. */
  long expiredCount(long nowMs) {
    return isPacked()
        ? ExpiringListpack.expiredFields(bytes(), from(), nowMs, MAX_COUNTED_FIELDS).size()
        : times.countUntil(nowMs, MAX_COUNTED_FIELDS);
  }

  boolean isExpired(byte[] field, int offset, int length, long nowMs) {
    long atMs = expiresAtMs(field, offset, length);
    return atMs != FieldTimes.NONE && atMs <= nowMs;
  }

  @Override
  public List<byte[]> removeExpired(long nowMs, int maximum) {
    if (isPacked()) {
      List<byte[]> expired = ExpiringListpack.expiredFields(bytes(), from(), nowMs, maximum);
      if (!expired.isEmpty()) {
        edited(ExpiringListpack.deleteFirst(bytes(), from(), expired.size()));
      }
      return expired;
    }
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

  /** Returns a hash with only the live fields. It shares their memory. */
  HashValue liveCopy(long nowMs) {
    if (isPacked()) {
      ExpiringHash copy = copy();
      copy.removeExpired(nowMs, Integer.MAX_VALUE);
      return copy;
    }
    MemberLayout layout = MemberLayout.BEFORE_VALUE;
    MemberTable live = table().copy();
    table()
        .forEach(entry -> {
          int at = layout.memberOffset(entry);
          int length = layout.memberLength(entry);
          if (isExpired(entry, at, length, nowMs)) {
            live.remove(entry, at, length);
          }
        });
    return new HashValue(live);
  }

  @Override
  public HashValue settled() {
    if (isPacked()) {
      return earliestExpiryMs() == Long.MAX_VALUE
          ? new HashValue(
              form().withoutExpiringFields(), ExpiringListpack.toPairs(bytes(), from()), from())
          : this;
    }
    return times.fields() == 0 ? new HashValue(table()) : this;
  }

  // ---- as a value

  @Override
  protected long largeMemoryBytes() {
    return super.largeMemoryBytes() + times.memoryBytes();
  }

  @Override
  public ExpiringHash copy() {
    return isPacked()
        ? new ExpiringHash(form(), Arrays.copyOfRange(bytes(), from(), bytes().length), 0)
        : new ExpiringHash(super.copy(), times.copy());
  }

  /**
   * Returns a savepoint that shares the tables. The heap of expiry times is rebuilt only on a
   * rollback.
   */
  @Override
  public Savepoint savepoint() {
    if (isPacked()) {
      return super.savepoint();
    }
    HashValue fields = super.copy();
    FieldTimes frozen = times.freeze();
    return () -> new ExpiringHash(fields, frozen.thaw());
  }

  @Override
  void digestField(EntryDigest pair, byte[] field, int offset, int length) {
    if (expiresAtMs(field, offset, length) != FieldTimes.NONE) {
      pair.xor(EXPIRES, 0, EXPIRES.length);
    }
  }

  @Override
  HashValue readOnlyCopy() {
    return new ExpiringHash(super.copy(), times.freeze());
  }

  @Override
  public FrozenValue freeze() {
    if (isPacked()) {
      return HashRdb.freeze(bytes(), from());
    }
    // An attempted write on a replica may have left the hash without expiring fields.
    return times.fields() == 0 ? super.freeze() : HashRdb.freeze(table(), times);
  }
}
