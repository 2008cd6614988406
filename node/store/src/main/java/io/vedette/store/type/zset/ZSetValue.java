package io.vedette.store.type.zset;

import io.vedette.store.keyspace.table.ValueKind;
import io.vedette.store.keyspace.value.ContentHash;
import io.vedette.store.keyspace.value.EntryDigest;
import io.vedette.store.keyspace.value.FrozenBytes;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.MemberCollection;
import io.vedette.store.keyspace.value.PackedForm;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.type.packed.PackedList;
import io.vedette.store.type.table.MemberLayout;
import io.vedette.store.type.table.MemberStorage;
import io.vedette.store.type.table.MemberTable;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * A sorted set value. While packed, it is an ordered listpack of members and scores. When large, it
 * is a table that maps each member to its {@link ScoredMember}, and a tree that orders the same
 * arrays or slab cells.
 *
 * <p>Rank 0 has the lowest score. A score is never NaN; NaN is used to mean that a member does not
 * exist.
 */
public final class ZSetValue extends MemberCollection {
  public static final ValueKind<ZSetValue> KIND =
      new ValueKind<>(ValueType.ZSET, ZSetValue.class, ZSetValue::new, ZSetValue::new);

  /** The score returned for a missing member. */
  static final double NONE = Double.NaN;

  private static final int OBJECT_BYTES = 40;

  /** The table and the tree are null while the set is packed. */
  private MemberTable table;

  private ScoreTree tree;

  /** What {@link #locate} found: a position in the listpack, or the score in the table. */
  private int locatedPlace;

  private double locatedScore;

  ZSetValue() {
    this(PackedForm.SORTED_SET, PackedList.empty(), 0);
  }

  /** A packed sorted set: a listpack of members and scores. */
  ZSetValue(PackedForm form, byte[] bytes, int from) {
    super(form, bytes, from);
  }

  /** A large sorted set. */
  ZSetValue(MemberTable table, ScoreTree tree) {
    super(PackedForm.SORTED_SET);
    this.table = table;
    this.tree = tree;
  }

  /**
   * Creates a sorted set that takes ownership of a table without slabs. It is packed if it fits.
   */
  static ZSetValue of(MemberTable table, PackedLimits limits) {
    byte[][] elements = ScoredMember.sorted(table);
    int size = elements.length;
    int longest = 0;
    long elementBytes = 0;
    for (byte[] e : elements) {
      longest = Math.max(longest, e.length - ScoredMember.MEMBER_AT);
      elementBytes += e.length;
    }
    boolean isConverted =
        size > limits.zsetMaxListpackEntries || longest > limits.zsetMaxListpackValue;
    if (isConverted && !fitsCell(ValueType.ZSET, size, elementBytes)) {
      ScoreTree tree = new ScoreTree(table.storage);
      for (byte[] e : elements) {
        tree.add(e);
      }
      return new ZSetValue(table, tree);
    }
    ZSetValue packed = new ZSetValue();
    if (isConverted) {
      packed.convert(size);
    }
    for (byte[] e : elements) {
      int at = ScoredMember.MEMBER_AT;
      packed.put(limits, ScoredMember.score(e), e, at, e.length - at);
    }
    return packed;
  }

  // ---- members

  private int findPacked(byte[] member, int offset, int length) {
    int first = PackedList.first(bytes(), from());
    return PackedList.find(bytes(), first, 1, member, offset, length);
  }

  /** The score of a member, or {@link #NONE}. */
  public double score(byte[] member, int offset, int length) {
    if (isPacked()) {
      int at = findPacked(member, offset, length);
      return at == PackedList.NONE ? NONE : scoreAfter(at);
    }
    return table.score(member, offset, length);
  }

  private double scoreAfter(int place) {
    return PackedScores.at(bytes(), PackedList.next(bytes(), place));
  }

  /** Like {@link #score}, but remembers the position for {@link #putLocated}. */
  public double locate(byte[] member, int offset, int length) {
    if (isPacked()) {
      locatedPlace = findPacked(member, offset, length);
      return locatedPlace == PackedList.NONE ? NONE : scoreAfter(locatedPlace);
    }
    locatedScore = table.locateScore(member, offset, length);
    return locatedScore;
  }

  /** Sets the score of the last located member, adding it if necessary. */
  public void putLocated(PackedLimits limits, double score, byte[] member, int offset, int length) {
    if (isPacked() && locatedPlace == PackedList.NONE) {
      if (!isConverted() && !fitsListpack(limits, length)) {
        convert(elements() + 1);
      }
      unpackIfOversized(elements() + 1, length);
      if (!isPacked()) {
        locate(member, offset, length);
      }
    }
    if (isPacked()) {
      byte[] text = PackedScores.encode(score, isConverted());
      edited(
          PackedScores.put(
              arrays(), bytes(), from(), locatedPlace, score, text, member, offset, length));
      unpackIfOversized();
      return;
    }
    if (!Double.isNaN(locatedScore)) {
      tree.remove(locatedScore, member, offset, length);
    }
    storeLocated(score, member, offset, length);
  }

  /** Puts the located member into the table, and adds it to the tree. */
  private void storeLocated(double score, byte[] member, int offset, int length) {
    int address = table.tryPutLocatedInSlab(score, member, offset, length);
    if (address != MemberStorage.NO_ADDRESS) {
      tree.add(address);
    } else {
      byte[] element = ScoredMember.of(score, member, offset, length);
      table.putLocated(element);
      tree.add(element);
    }
  }

  private boolean fitsListpack(PackedLimits limits, int length) {
    return elements() < limits.zsetMaxListpackEntries
        && length <= limits.zsetMaxListpackValue
        && (long) bytes().length + length < PackedList.MAX_BYTES;
  }

  /** Sets a member's score; returns whether the member is new. */
  public boolean put(PackedLimits limits, double score, byte[] member, int offset, int length) {
    boolean isNew = Double.isNaN(locate(member, offset, length));
    putLocated(limits, score, member, offset, length);
    return isNew;
  }

  @Override
  protected void buildTable(long expected) {
    table = MemberTable.withSlabs(MemberLayout.AFTER_8_BYTES, expected);
    tree = new ScoreTree(table.storage);
    ZSetCursor all = all();
    while (all.next()) {
      // Skip duplicates: a listpack from a corrupt file may contain a member twice.
      if (!table.tryLocate(all.bytes(), all.offset(), all.length())) {
        storeLocated(all.score(), all.bytes(), all.offset(), all.length());
      }
    }
  }

  /** Removes a member; returns whether it existed. */
  boolean remove(byte[] member, int offset, int length) {
    if (isPacked()) {
      int at = findPacked(member, offset, length);
      if (at != PackedList.NONE) {
        edited(PackedList.delete(arrays(), bytes(), from(), at, 2));
      }
      return at != PackedList.NONE;
    }
    double score = table.locateScore(member, offset, length);
    if (Double.isNaN(score)) {
      return false;
    }
    tree.remove(score, member, offset, length);
    table.removeLocated();
    return true;
  }

  void remove(RankRange range) {
    if (range.size() == 0) {
      return;
    }
    if (isPacked()) {
      int at = PackedList.at(bytes(), from(), 2L * range.from());
      edited(PackedList.delete(arrays(), bytes(), from(), at, 2 * range.size()));
      return;
    }
    for (int i = 0; i < range.size(); i++) {
      ScoreCursor first = tree.ascending(range.from());
      first.advance();
      int at = ScoredMember.MEMBER_AT;
      remove(first.bytes(), first.from() + at, first.length() - at);
    }
  }

  // ---- order

  /** The rank of a member, or -1. */
  int rank(byte[] member, int offset, int length) {
    if (isPacked()) {
      int at = findPacked(member, offset, length);
      int rank = -1;
      for (int i = at; i != PackedList.NONE; rank++) {
        int score = PackedList.previous(bytes(), from(), i);
        i = score == PackedList.NONE ? score : PackedList.previous(bytes(), from(), score);
      }
      return rank;
    }
    double score = table.score(member, offset, length);
    return Double.isNaN(score) ? -1 : tree.rank(score, member, offset, length);
  }

  /** How many elements have a score below a limit, or up to it. */
  int countBelow(double limit, boolean orEqual) {
    if (!isPacked()) {
      return tree.countBelow(
          (node, slot) -> orEqual ? node.scores[slot] <= limit : node.scores[slot] < limit);
    }
    int count = 0;
    ZSetCursor all = all();
    while (all.next() && (orEqual ? all.score() <= limit : all.score() < limit)) {
      count++;
    }
    return count;
  }

  /** Whether the scores differ. A lexicographic range then depends on the storage. */
  boolean hasMixedScores() {
    ZSetCursor first = all();
    return first.next() && countBelow(first.score(), true) < elements();
  }

  /** Counts the members below, or up to, a string. Valid only if all scores are equal. */
  int countBelow(byte[] limit, int offset, int length, boolean orEqual) {
    int maximum = orEqual ? 0 : -1;
    if (!isPacked()) {
      return tree.countBelow((node, slot) ->
          node.compareMember(table.storage, slot, limit, offset, length) <= maximum);
    }
    int count = 0;
    ZSetCursor all = all();
    while (all.next() && compare(all, limit, offset, length) <= maximum) {
      count++;
    }
    return count;
  }

  private static int compare(ZSetCursor at, byte[] limit, int offset, int length) {
    int end = at.offset() + at.length();
    return Arrays.compareUnsigned(at.bytes(), at.offset(), end, limit, offset, offset + length);
  }

  /** Returns a cursor over a range. It is invalid once the set changes. */
  ZSetCursor cursor(RankRange range, boolean down) {
    return isPacked()
        ? ZSetCursor.packed(bytes(), from(), range, down)
        : ZSetCursor.large(tree, range, down);
  }

  /** Receives an element. The member is a range of an array that is valid only during the call. */
  @FunctionalInterface
  public interface ElementTest {
    /** Returns whether to continue. */
    boolean test(double score, byte[] member, int offset, int length);
  }

  /** Visits the elements with scores in {@code [from, below)} until the test returns false. */
  public void whileTrue(double from, double below, ElementTest test) {
    int first = countBelow(from, false);
    ZSetCursor cursor = cursor(new RankRange(first, (int) elements()), false);
    boolean more = true;
    while (more && cursor.next() && cursor.score() < below) {
      more = test.test(cursor.score(), cursor.bytes(), cursor.offset(), cursor.length());
    }
  }

  /**
   * Returns copies of a range of members, counted from the lowest or the highest score.
   *
   * @param from the first rank, inclusive
   * @param until the last rank, exclusive
   */
  public byte[][] members(int from, int until, boolean fromHighest) {
    RankRange range = new RankRange(from, Math.max(from, until));
    ZSetCursor at = cursor(fromHighest ? range.mirrored((int) elements()) : range, fromHighest);
    byte[][] members = new byte[range.size()][];
    for (int i = 0; at.next(); i++) {
      members[i] = Arrays.copyOfRange(at.bytes(), at.offset(), at.offset() + at.length());
    }
    return members;
  }

  /** Returns an ascending cursor over all elements. */
  ZSetCursor all() {
    return cursor(new RankRange(0, (int) elements()), false);
  }

  /** Returns a cursor at a uniformly random element. The set must not be empty. */
  ZSetCursor random(RandomGenerator random) {
    int rank = random.nextInt((int) elements());
    ZSetCursor cursor = cursor(new RankRange(rank, rank + 1), false);
    cursor.next();
    return cursor;
  }

  /** Receives members and formatted scores. The ranges are valid only during the call. */
  @FunctionalInterface
  interface TextVisitor {
    void element(byte[] member, int offset, int length, byte[] score);
  }

  /** Like {@link MemberTable#scan}. A packed set is visited in one call. */
  long scan(long cursor, long count, TextVisitor visitor) {
    if (!isPacked()) {
      return table.scan(
          cursor,
          count,
          e ->
              visitor.element(
                  e,
                  ScoredMember.MEMBER_AT,
                  e.length - ScoredMember.MEMBER_AT,
                  inFull(ScoredMember.score(e))));
    }
    int place = PackedList.first(bytes(), from());
    while (place != PackedList.NONE) {
      byte[] member = PackedList.text(bytes(), place);
      int score = PackedList.next(bytes(), place);
      byte[] text = isConverted() ? inFull(scoreAfter(place)) : PackedList.text(bytes(), score);
      visitor.element(member, 0, member.length, text);
      place = PackedList.next(bytes(), score);
    }
    return 0;
  }

  private static byte[] inFull(double score) {
    return ScoreText.inFull(score).getBytes(StandardCharsets.US_ASCII);
  }

  // ---- as a value

  @Override
  public long elements() {
    return isPacked() ? PackedList.count(bytes(), from()) / 2 : table.size();
  }

  @Override
  protected long largeMemoryBytes() {
    return OBJECT_BYTES + table.memoryBytes() + tree.memoryBytes();
  }

  @Override
  public long serializedBytes() {
    long sum = 0;
    for (ZSetCursor at = cursor(new RankRange(0, (int) elements()), false); at.next(); ) {
      // The length of a member below 16 KiB takes up to two bytes.
      sum += Short.BYTES + at.length() + Double.BYTES;
    }
    return sum;
  }

  @Override
  public long clonedBytes() {
    return isPacked() ? 0 : table.clonedBytes();
  }

  @Override
  public ZSetValue copy() {
    if (isPacked()) {
      return new ZSetValue(form(), Arrays.copyOfRange(bytes(), from(), bytes().length), 0);
    }
    MemberTable copy = table.copy();
    return new ZSetValue(copy, tree.copy(copy.storage));
  }

  @Override
  public void digestInto(EntryDigest digest) {
    EntryDigest pair = new EntryDigest();
    ZSetCursor all = all();
    while (all.next()) {
      byte[] score = inFull(all.score());
      pair.reset();
      pair.mix(all.bytes(), all.offset(), all.length());
      pair.mix(score, 0, score.length);
      digest.xor(pair);
    }
  }

  @Override
  public ContentHash.Source freezeFor(ContentHash hash) {
    ZSetCursor all = (isPacked() ? this : copy()).all();
    return () -> {
      boolean hasMember = all.next();
      if (hasMember) {
        // Adding 0 removes the sign of a zero, which a listpack does not keep.
        hash.addText(all.bytes(), all.offset(), all.length())
            .addNumber(Double.doubleToLongBits(all.score() + 0.0));
      }
      return hasMember;
    };
  }

  @Override
  public FrozenValue freeze() {
    if (!isPacked()) {
      return ZSetRdb.freeze(tree.size(), copy().tree.descending(tree.size() - 1)::next);
    }
    if (!isConverted()) {
      return new FrozenBytes(ZSetRdb.LISTPACK, bytes(), from());
    }
    int size = (int) elements();
    ZSetCursor at = cursor(new RankRange(0, size), true);
    return ZSetRdb.freeze(
        size,
        () -> at.next() ? ScoredMember.of(at.score(), at.bytes(), at.offset(), at.length()) : null);
  }
}
