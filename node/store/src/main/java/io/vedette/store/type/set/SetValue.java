package io.vedette.store.type.set;

import io.vedette.protocol.resp.Decimal;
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
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;

/**
 * A set value. While packed, it is an intset if all members are integers, and otherwise a listpack
 * in insertion order. When large, it is a hash table.
 */
public final class SetValue extends MemberCollection {
  public static final ValueKind<SetValue> KIND =
      new ValueKind<>(ValueType.SET, SetValue.class, SetValue::new, SetValue::new);

  private static final int OBJECT_BYTES = 32;

  /** Longest text of a number. */
  private static final int MAX_NUMBER_BYTES = 20;

  /** Null while the set is packed. */
  private MemberTable table;

  /** Receives members. The ranges are valid only during the call. */
  @FunctionalInterface
  interface MemberVisitor {
    void member(byte[] bytes, int offset, int length);
  }

  /** Receives members, and can stop the iteration. */
  @FunctionalInterface
  public interface MemberTest {
    /** Returns whether to continue. */
    boolean test(byte[] bytes, int offset, int length);
  }

  SetValue() {
    this(PackedForm.INTEGER_SET, IntegerSet.empty(), 0);
  }

  /** A packed set: integers or a listpack. */
  SetValue(PackedForm form, byte[] bytes, int from) {
    super(form, bytes, from);
  }

  /** A large set. */
  SetValue(MemberTable table) {
    super(PackedForm.SET);
    this.table = table;
  }

  /**
   * Creates an empty set with the encoding for the expected size.
   *
   * @param integers whether the members may all be integers
   */
  static SetValue expecting(PackedLimits limits, long members, boolean integers) {
    if (integers && members <= limits.setMaxIntsetEntries) {
      return new SetValue();
    }
    SetValue set = new SetValue(PackedForm.SET, PackedList.empty(), 0);
    if (members > limits.setMaxListpackEntries) {
      set.convert(members);
    }
    return set;
  }

  private boolean isIntegers() {
    return form() == PackedForm.INTEGER_SET;
  }

  // ---- members

  public boolean contains(byte[] member, int offset, int length) {
    if (isIntegers()) {
      return Decimal.isLong(member, offset, length)
          && IntegerSet.find(bytes(), from(), Decimal.parse(member, offset, length)) >= 0;
    }
    if (isPacked()) {
      return place(member, offset, length) != PackedList.NONE;
    }
    return SplitBytes.isLarge(length)
        ? locate(LargeMembers.entry(member, offset, length))
        : table.contains(member, offset, length);
  }

  /** Locates an entry's slot in the table; returns whether the table has an equal entry. */
  private boolean locate(byte[] entry) {
    return table.tryLocate(entry, 0, entry.length);
  }

  /** Returns the member of a table entry, which is a copy if it is large; read-only. */
  private byte[] member(byte[] entry) {
    SplitBytes large = table.attachment(entry);
    return large == null ? entry : large.toByteArray();
  }

  private int place(byte[] member, int offset, int length) {
    return PackedList.find(bytes(), PackedList.first(bytes(), from()), 0, member, offset, length);
  }

  /** Adds a member; returns whether it is new. */
  boolean add(PackedLimits limits, byte[] member, int offset, int length) {
    if (isIntegers()) {
      if (Decimal.isLong(member, offset, length)) {
        return addInteger(limits, Decimal.parse(member, offset, length));
      }
      if (fitsListpack(limits, length) && longestInteger() <= limits.setMaxListpackValue) {
        rewriteAsListpack();
      } else {
        convert(0);
      }
    }
    if (isPacked()) {
      if (place(member, offset, length) != PackedList.NONE) {
        return false;
      }
      if (!isConverted() && !fitsListpack(limits, length)) {
        convert(0);
      }
      unpackIfOversized(elements() + 1, length);
    }
    if (isPacked()) {
      edited(PackedList.insert(arrays(), bytes(), from(), PackedList.NONE, member, offset, length));
      unpackIfOversized();
      return true;
    }
    return addTo(table, member, offset, length);
  }

  private static boolean addTo(MemberTable table, byte[] member, int offset, int length) {
    if (SplitBytes.isLarge(length)) {
      byte[] entry = LargeMembers.entry(member, offset, length);
      boolean isNew = !table.tryLocate(entry, 0, entry.length);
      if (isNew) {
        table.putLocated(entry, SplitBytes.copyOf(member, offset, length));
      }
      return isNew;
    }
    boolean found = table.tryLocate(member, offset, length);
    if (!found) {
      table.putLocated(member, offset, length, member, 0, 0);
    }
    return !found;
  }

  /** Adds all members of another set. Two large sets share their long members. */
  void addAll(PackedLimits limits, SetValue other, IntConsumer onCopied) {
    if (isPacked() || other.isPacked()) {
      other.forEach((bytes, at, length) -> {
        if (add(limits, bytes, at, length)) {
          onCopied.accept(length);
        }
      });
      return;
    }

    other.table.forEach(entry -> {
      if (!locate(entry)) {
        onCopied.accept(entry.length);
        table.putLocated(entry, other.table.attachment(entry));
      }
    });
  }

  private boolean addInteger(PackedLimits limits, long number) {
    int rank = IntegerSet.find(bytes(), from(), number);
    if (rank >= 0) {
      return false;
    }
    edited(IntegerSet.insert(bytes(), from(), -1 - rank, number));
    if (elements() > limits.setMaxIntsetEntries) {
      convert(0);
    }
    return true;
  }

  private boolean fitsListpack(PackedLimits limits, int length) {
    return elements() < limits.setMaxListpackEntries
        && length <= limits.setMaxListpackValue
        && (long) bytes().length + length < PackedList.MAX_BYTES;
  }

  @Override
  public void convert(long expectedMembers) {
    if (isIntegers()) {
      if (fitsCell(ValueType.SET, elements(), 0)) {
        rewriteAsListpack();
      } else {
        unpack(Math.max(elements(), expectedMembers));
      }
    }
    super.convert(expectedMembers);
  }

  private void rewriteAsListpack() {
    byte[] list = PackedList.empty();
    if (from() > 0) {
      list = withHeader(list);
    }
    int count = (int) elements();
    for (int i = 0; i < count; i++) {
      long number = IntegerSet.get(bytes(), from(), i);
      list = PackedList.insert(list, from(), PackedList.NONE, number);
    }
    edited(PackedForm.SET, list);
  }

  private byte[] withHeader(byte[] list) {
    byte[] whole = Arrays.copyOf(bytes(), from() + list.length);
    System.arraycopy(list, 0, whole, from(), list.length);
    return whole;
  }

  private int longestInteger() {
    int count = (int) elements();
    if (count == 0) {
      return 0;
    }
    // The longest text is that of the smallest or of the largest number.
    long smallest = IntegerSet.get(bytes(), from(), 0);
    long largest = IntegerSet.get(bytes(), from(), count - 1);
    return Math.max(Decimal.length(smallest), Decimal.length(largest));
  }

  @Override
  protected void buildTable(long expectedMembers) {
    MemberTable made = MemberTable.withSlabs(MemberLayout.WHOLE, expectedMembers);
    forEach((bytes, at, length) -> addTo(made, bytes, at, length));
    table = made;
  }

  /** Removes a member; returns whether it existed. */
  boolean remove(byte[] member, int offset, int length) {
    if (isIntegers()) {
      if (!Decimal.isLong(member, offset, length)) {
        return false;
      }
      int rank = IntegerSet.find(bytes(), from(), Decimal.parse(member, offset, length));
      if (rank >= 0) {
        edited(IntegerSet.delete(bytes(), from(), rank));
      }
      return rank >= 0;
    }
    if (!isPacked()) {
      if (SplitBytes.isLarge(length)) {
        byte[] entry = LargeMembers.entry(member, offset, length);
        return table.remove(entry, 0, entry.length) != null;
      }
      return table.remove(member, offset, length) != null;
    }
    int at = place(member, offset, length);
    if (at != PackedList.NONE) {
      edited(PackedList.delete(arrays(), bytes(), from(), at, 1));
    }
    return at != PackedList.NONE;
  }

  /** Visits every member, in the set's own order; the visitor must not change the set. */
  void forEach(MemberVisitor visitor) {
    whileTrue((bytes, at, length) -> {
      visitor.member(bytes, at, length);
      return true;
    });
  }

  /** Visits members until the test returns false. The test must not change the set. */
  public void whileTrue(MemberTest test) {
    if (isIntegers()) {
      byte[] text = new byte[MAX_NUMBER_BYTES];
      int count = (int) elements();
      for (int i = 0; i < count; i++) {
        int length = Decimal.write(IntegerSet.get(bytes(), from(), i), text, 0);
        if (!test.test(text, 0, length)) {
          return;
        }
      }
    } else if (isPacked()) {
      PackedText text = new PackedText();
      int at = PackedList.first(bytes(), from());
      while (at != PackedList.NONE && test(test, text.of(bytes(), at))) {
        at = PackedList.next(bytes(), at);
      }
    } else {
      MemberWalk walk = table.walk();
      byte[] entry = walk.next();
      while (entry != null && test(test, member(entry))) {
        entry = walk.next();
      }
    }
  }

  private static boolean test(MemberTest test, byte[] member) {
    return test.test(member, 0, member.length);
  }

  private static boolean test(MemberTest test, PackedText text) {
    return test.test(text.bytes(), text.offset(), text.length());
  }

  /** Returns a copy of a uniformly random member. The set must not be empty. */
  byte[] random(RandomGenerator random) {
    if (!isPacked()) {
      byte[] entry = table.random(random);
      SplitBytes large = table.attachment(entry);
      return large == null ? entry.clone() : large.toByteArray();
    }
    int rank = random.nextInt((int) elements());
    if (isIntegers()) {
      long number = IntegerSet.get(bytes(), from(), rank);
      byte[] text = new byte[Decimal.length(number)];
      Decimal.write(number, text, 0);
      return text;
    }
    return PackedList.text(bytes(), PackedList.at(bytes(), from(), rank));
  }

  /** Like {@link MemberTable#scan}. A packed set is visited in one call. */
  long scan(long cursor, long count, MemberVisitor visitor) {
    if (isPacked()) {
      forEach(visitor);
      return 0;
    }
    return table.scan(
        cursor,
        count,
        entry -> {
          byte[] member = member(entry);
          visitor.member(member, 0, member.length);
        });
  }

  // ---- as a value

  @Override
  public long elements() {
    if (!isPacked()) {
      return table.size();
    }
    return isIntegers() ? IntegerSet.count(bytes(), from()) : PackedList.count(bytes(), from());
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
  public SetValue copy() {
    return isPacked()
        ? new SetValue(form(), Arrays.copyOfRange(bytes(), from(), bytes().length), 0)
        : new SetValue(table.copy());
  }

  @Override
  public void digestInto(EntryDigest digest) {
    forEach(digest::xor);
  }

  @Override
  public ContentHash.Source freezeFor(ContentHash hash) {
    SetValue view = isPacked() ? this : copy();
    MemberVisitor adder = (member, at, length) -> hash.addText(member, at, length).endMember();
    long[] cursor = {0};
    return () -> {
      cursor[0] = view.scan(cursor[0], ContentHash.MEMBERS_PER_CALL, adder);
      return cursor[0] != 0;
    };
  }

  @Override
  public FrozenValue freeze() {
    if (!isPacked()) {
      return SetRdb.freeze(table);
    }
    // Redis 7.0 cannot read the listpack of a set.
    return isIntegers()
        ? new FrozenBytes(SetRdb.INTEGERS, bytes(), from())
        : new FrozenElements(SetRdb.MEMBERS, elements(), bytes(), from());
  }
}
