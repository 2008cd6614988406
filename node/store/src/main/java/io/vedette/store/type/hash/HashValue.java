package io.vedette.store.type.hash;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.keyspace.table.ValueKind;
import io.vedette.store.keyspace.value.ContentHash;
import io.vedette.store.keyspace.value.EntryDigest;
import io.vedette.store.keyspace.value.FrozenBytes;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.MemberCollection;
import io.vedette.store.keyspace.value.PackedForm;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.type.packed.FrozenElements;
import io.vedette.store.type.packed.PackedList;
import io.vedette.store.type.packed.PackedText;
import io.vedette.store.type.table.MemberLayout;
import io.vedette.store.type.table.MemberTable;
import io.vedette.store.type.table.MemberWalk;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * A hash value. While packed, it is a listpack of alternating fields and values in insertion order.
 * When large, it is a hash table, in which a large value is the attachment of its entry.
 */
public sealed class HashValue extends MemberCollection permits ExpiringHash {
  public static final ValueKind<HashValue> KIND =
      new ValueKind<>(
          ValueType.HASH,
          HashValue.class,
          (form, entry, from) ->
              form.hasExpiringFields()
                  ? new ExpiringHash(form, entry, from)
                  : new HashValue(form, entry, from),
          HashValue::new);

  private static final int OBJECT_BYTES = 32;

  /** Null while the hash is packed. */
  private MemberTable table;

  /** Receives fields and values. The ranges are valid only during the call. */
  @FunctionalInterface
  interface PairVisitor {
    void pair(byte[] field, int offset, int length, byte[] value, int valueOffset, int valueLength);

    /** Receives a field whose value is large. By default, the value is copied to one array. */
    default void largePair(byte[] field, int offset, int length, SplitBytes value) {
      pair(field, offset, length, value.toByteArray(), 0, value.length());
    }
  }

  HashValue() {
    this(PackedForm.HASH, PackedList.empty(), 0);
  }

  /** A packed hash: a listpack of fields and values. */
  HashValue(PackedForm form, byte[] bytes, int from) {
    super(form, bytes, from);
  }

  /** A large hash. */
  HashValue(MemberTable table) {
    super(PackedForm.HASH);
    this.table = table;
  }

  /** The table of a hash that is not packed. */
  MemberTable table() {
    return table;
  }

  // ---- fields

  /** Returns the number of listpack elements for each field of a packed hash. */
  int elementsPerField() {
    return 2;
  }

  /** Completes a field whose name and value were appended to the listpack. */
  void onPairAppended() {}

  /** Returns the position of a field in the packed hash, or {@link PackedList#NONE}. */
  final int findPacked(byte[] field, int offset, int length) {
    int first = PackedList.first(bytes(), from());
    return PackedList.find(bytes(), first, elementsPerField() - 1, field, offset, length);
  }

  /** Position of a field's value in the packed hash, or {@link PackedList#NONE}. */
  private int valuePlace(byte[] field, int offset, int length) {
    int at = findPacked(field, offset, length);
    return at == PackedList.NONE ? at : PackedList.next(bytes(), at);
  }

  boolean contains(byte[] field, int offset, int length) {
    return isPacked()
        ? findPacked(field, offset, length) != PackedList.NONE
        : table.contains(field, offset, length);
  }

  /** A copy of a field's value; null if there is no such field. */
  public byte[] get(byte[] field, int offset, int length) {
    if (isPacked()) {
      int at = valuePlace(field, offset, length);
      return at == PackedList.NONE ? null : PackedList.text(bytes(), at);
    }
    byte[] entry = table.get(field, offset, length);
    if (entry == null) {
      return null;
    }
    SplitBytes large = table.attachment(entry);
    return large != null
        ? large.toByteArray()
        : Arrays.copyOfRange(entry, MemberLayout.valueOffset(entry), entry.length);
  }

  /** Like {@link #get}, but also returns null for a field that has expired. */
  public byte[] liveValue(Keyspace keyspace, byte[] field, int offset, int length) {
    long atMs = expiresAtMs(field, offset, length);
    boolean isExpired = atMs != FieldTimes.NONE && atMs <= keyspace.nowMs() && keyspace.expires();
    return isExpired ? null : get(field, offset, length);
  }

  /** Length of a field's value; 0 if there is no such field. */
  int valueLength(byte[] field, int offset, int length) {
    if (isPacked()) {
      int at = valuePlace(field, offset, length);
      return at == PackedList.NONE ? 0 : PackedList.textLength(bytes(), at);
    }
    byte[] entry = table.get(field, offset, length);
    if (entry == null) {
      return 0;
    }
    SplitBytes large = table.attachment(entry);
    return large != null ? large.length() : entry.length - MemberLayout.valueOffset(entry);
  }

  /** Replies with a field's value, or null. */
  void reply(ReplyBuffer reply, byte[] field, int offset, int length) {
    if (isPacked()) {
      int at = valuePlace(field, offset, length);
      if (at == PackedList.NONE) {
        reply.nullBulk();
      } else {
        PackedList.reply(reply, bytes(), at);
      }
      return;
    }
    byte[] entry = table.get(field, offset, length);
    SplitBytes large = entry == null ? null : table.attachment(entry);
    if (entry == null) {
      reply.nullBulk();
    } else if (large != null) {
      large.reply(reply);
    } else {
      int at = MemberLayout.valueOffset(entry);
      reply.bulk(entry, at, entry.length - at);
    }
  }

  /** Returns a field's expiry time; {@link FieldTimes#NONE} if it has none or is missing. */
  long expiresAtMs(byte[] field, int offset, int length) {
    return FieldTimes.NONE;
  }

  /**
   * Sets a field and removes its expiry.
   *
   * @return whether the field is new
   */
  boolean set(
      PackedLimits limits,
      byte[] field,
      int offset,
      int length,
      byte[] value,
      int valueOffset,
      int valueLength) {
    return setValue(limits, field, offset, length, value, valueOffset, valueLength);
  }

  /** Like {@link #set}, but keeps the field's expiry. */
  boolean setValue(
      PackedLimits limits,
      byte[] field,
      int offset,
      int length,
      byte[] value,
      int valueOffset,
      int valueLength) {
    expect(limits, 1, Math.max(length, valueLength), (long) length + valueLength);
    if (!isPacked()) {
      boolean exists = table.tryLocate(field, offset, length);
      if (SplitBytes.isLarge(valueLength)) {
        table.putLocated(
            MemberLayout.beforeValue(field, offset, length, value, valueOffset, 0),
            SplitBytes.copyOf(value, valueOffset, valueLength));
      } else {
        table.putLocated(field, offset, length, value, valueOffset, valueLength);
      }
      return !exists;
    }

    int at = valuePlace(field, offset, length);
    boolean isNew = at == PackedList.NONE;
    edited(
        isNew
            ? PackedList.append(
                arrays(), bytes(), from(), field, offset, length, value, valueOffset, valueLength)
            : PackedList.replace(arrays(), bytes(), from(), at, value, valueOffset, valueLength));
    if (isNew) {
      onPairAppended();
    }
    // The limit may have become lower since the hash was packed.
    if (elements() > limits.hashMaxListpackEntries) {
      convert(0);
    }
    unpackIfOversized();
    return isNew;
  }

  /**
   * Chooses the encoding and the storage before a command sets the pairs in a range of arguments.
   */
  void expectPairs(Execution x, int first, int end) {
    int longest = 0;
    long textBytes = 0;
    for (int i = first; i < end; i++) {
      longest = Math.max(longest, x.length(i));
      textBytes += x.length(i);
    }
    expect(x.limits(), (end - first) / 2, longest, textBytes);
  }

  private void expect(PackedLimits limits, int fields, int longest, long textBytes) {
    if (!isConverted()
        && (longest > limits.hashMaxListpackValue
            || bytes().length + textBytes >= PackedList.MAX_BYTES)) {
      convert(fields);
    }
    unpackIfOversized(fields, textBytes);
  }

  @Override
  protected void buildTable(long expectedFields) {
    MemberTable made = MemberTable.withSlabs(MemberLayout.BEFORE_VALUE, expectedFields);
    forEach((field, at, length, value, valueAt, valueLength) ->
        made.put(MemberLayout.beforeValue(field, at, length, value, valueAt, valueLength)));
    table = made;
  }

  /** Removes a field; returns whether it existed. */
  boolean remove(byte[] field, int offset, int length) {
    if (!isPacked()) {
      return table.remove(field, offset, length) != null;
    }
    int at = findPacked(field, offset, length);
    if (at == PackedList.NONE) {
      return false;
    }
    edited(PackedList.delete(arrays(), bytes(), from(), at, elementsPerField()));
    return true;
  }

  /** Visits every field, in the hash's own order; the visitor must not change the hash. */
  void forEach(PairVisitor visitor) {
    if (isPacked()) {
      PackedText field = new PackedText();
      PackedText value = new PackedText();
      for (int at = PackedList.first(bytes(), from()); at != PackedList.NONE; ) {
        int valueAt = PackedList.next(bytes(), at);
        visit(visitor, field.of(bytes(), at), value.of(bytes(), valueAt));
        at = valueAt;
        for (int i = 1; i < elementsPerField(); i++) {
          at = PackedList.next(bytes(), at);
        }
      }
      return;
    }
    MemberWalk walk = table.walk();
    for (byte[] entry = walk.next(); entry != null; entry = walk.next()) {
      visit(visitor, entry);
    }
  }

  private static void visit(PairVisitor visitor, PackedText field, PackedText value) {
    visitor.pair(
        field.bytes(),
        field.offset(),
        field.length(),
        value.bytes(),
        value.offset(),
        value.length());
  }

  private void visit(PairVisitor visitor, byte[] entry) {
    int at = MemberLayout.BEFORE_VALUE.memberOffset(entry);
    int valueAt = MemberLayout.valueOffset(entry);
    SplitBytes large = table.attachment(entry);
    if (large != null) {
      visitor.largePair(entry, at, valueAt - at, large);
    } else {
      visitor.pair(entry, at, valueAt - at, entry, valueAt, entry.length - valueAt);
    }
  }

  /** Visits random fields, with repetition. The hash must not be empty. */
  void random(RandomGenerator random, long times, PairVisitor visitor) {
    if (!isPacked()) {
      for (long i = 0; i < times; i++) {
        visit(visitor, table.random(random));
      }
      return;
    }
    PackedText field = new PackedText();
    PackedText value = new PackedText();
    int count = (int) elements();
    for (long i = 0; i < times; i++) {
      int at = PackedList.at(bytes(), from(), (long) elementsPerField() * random.nextInt(count));
      int valueAt = PackedList.next(bytes(), at);
      visit(visitor, field.of(bytes(), at), value.of(bytes(), valueAt));
    }
  }

  /** Like {@link MemberTable#scan}. A packed hash is visited in one call. */
  long scan(long cursor, long count, PairVisitor visitor) {
    if (isPacked()) {
      forEach(visitor);
      return 0;
    }
    return table.scan(cursor, count, entry -> visit(visitor, entry));
  }

  // ---- as a value

  @Override
  public long elements() {
    return isPacked() ? PackedList.count(bytes(), from()) / elementsPerField() : table.size();
  }

  @Override
  protected long largeMemoryBytes() {
    return OBJECT_BYTES + table.memoryBytes();
  }

  @Override
  public long clonedBytes() {
    return isPacked() ? 0 : table.clonedBytes();
  }

  @Override
  public HashValue copy() {
    return isPacked()
        ? new HashValue(form(), Arrays.copyOfRange(bytes(), from(), bytes().length), 0)
        : new HashValue(table.copy());
  }

  @Override
  public void digestInto(EntryDigest digest) {
    EntryDigest pair = new EntryDigest();
    forEach((field, at, length, value, valueAt, valueLength) -> {
      pair.reset();
      pair.mix(field, at, length);
      pair.mix(value, valueAt, valueLength);
      digestField(pair, field, at, length);
      digest.xor(pair);
    });
  }

  /** Lets a subclass add a field's metadata to the digest. */
  void digestField(EntryDigest pair, byte[] field, int offset, int length) {}

  @Override
  public ContentHash.Source freezeFor(ContentHash hash) {
    HashValue view = isPacked() ? this : readOnlyCopy();
    PairVisitor adder =
        (field, at, length, value, valueAt, valueLength) ->
            hash.addText(field, at, length)
                .addText(value, valueAt, valueLength)
                .addNumber(view.expiresAtMs(field, at, length))
                .endMember();
    long[] cursor = {0};
    return () -> {
      cursor[0] = view.scan(cursor[0], ContentHash.MEMBERS_PER_CALL, adder);
      return cursor[0] != 0;
    };
  }

  /** Returns a copy of an unpacked hash that supports only lookups and scans. */
  HashValue readOnlyCopy() {
    return copy();
  }

  @Override
  public FrozenValue freeze() {
    if (!isPacked()) {
      return HashRdb.freeze(table);
    }
    return isConverted()
        ? new FrozenElements(HashRdb.PAIRS, elements(), bytes(), from())
        : new FrozenBytes(HashRdb.LISTPACK, bytes(), from());
  }

  /** Receives copies of a hash's fields. */
  @FunctionalInterface
  public interface FieldVisitor {
    /**
     * @param expireAtMs negative if the field does not expire
     */
    void field(byte[] name, byte[] value, long expireAtMs);
  }

  /** Visits every field, including those that have expired. */
  public void forEachField(FieldVisitor visitor) {
    forEach((field, at, length, value, valueAt, valueLength) -> {
      long expireAtMs = expiresAtMs(field, at, length);
      visitor.field(
          Arrays.copyOfRange(field, at, at + length),
          Arrays.copyOfRange(value, valueAt, valueAt + valueLength),
          expireAtMs == FieldTimes.NONE ? -1 : expireAtMs);
    });
  }
}
