package io.vedette.store.keyspace.table;

/**
 * Encodes SCAN cursors. Every format holds a hash prefix, the depth of the segment for that prefix,
 * and a home slot.
 *
 * <pre>
 * wide     30 bits: prefix                            5 bits: depth   9 bits: home
 * compact  1, then as many bits of the prefix as      5 bits: 31      9 bits: home
 *          the depth specifies
 * counted  the same, then 5 bits: a counter           5 bits: 30      9 bits: home
 * </pre>
 *
 * <p>JavaScript, PHP and Lua represent integers exactly only up to 2<sup>53</sup>, and Lua prints
 * them in full only up to 14 digits. A wide cursor of more than {@value #SHORT_BITS} bits is
 * therefore returned in the compact format, which stays short enough for billions of keys, even
 * with a shard index added. Both formats are accepted, because processes that know only the wide
 * one may take part in a scan. Given a compact cursor, they resume at an earlier position: they
 * repeat keys but skip none.
 *
 * <p>Only proxies use the counted format. They remove the counter before they send the cursor to a
 * shard.
 */
public final class KeyCursor {
  static final int HOME_BITS = 9;
  static final int DEPTH_BITS = 5;

  /** The maximum segment depth, which is limited by the size of the directory array. */
  static final int PREFIX_BITS = 30;

  /** Cursors of up to this many bits are returned in the wide format. */
  static final int SHORT_BITS = 36;

  /** An impossible depth that marks the compact format. */
  private static final int COMPACT = (1 << DEPTH_BITS) - 1;

  /**
   * The depth value that marks the counted format. No real directory this deep would fit in memory.
   */
  private static final int COUNTED = COMPACT - 1;

  private static final int COUNTER_BITS = 5;

  /**
   * The exclusive upper bound of the migration counter, by which a proxy detects that slots have
   * moved since it issued the cursor.
   */
  public static final int COUNTER_LIMIT = 1 << COUNTER_BITS;

  private static final int HOME_MASK = (1 << HOME_BITS) - 1;

  private KeyCursor() {}

  /** Converts a cursor in any format to the format that clients receive. */
  public static long compact(long cursor) {
    int depth = depth(cursor);
    if (cursor >>> SHORT_BITS == 0 || depth == COMPACT) {
      return cursor;
    }
    return (field(cursor) << DEPTH_BITS | COMPACT) << HOME_BITS | cursor & HOME_MASK;
  }

  /** Returns the significant prefix bits of a wide cursor, with a leading 1 bit. */
  private static long field(long wide) {
    long prefix = wide >>> DEPTH_BITS + HOME_BITS;
    return 1L << depth(wide) | prefix >>> PREFIX_BITS - depth(wide);
  }

  /** Adds a migration counter below {@link #COUNTER_LIMIT} to a cursor. Never returns 0. */
  public static long withCounter(long cursor, int counter) {
    long wide = wide(cursor);
    long field = field(wide) << COUNTER_BITS | counter;
    return (field << DEPTH_BITS | COUNTED) << HOME_BITS | wide & HOME_MASK;
  }

  /** Returns a cursor's migration counter; negative if it has none. */
  public static int migrationCounter(long cursor) {
    boolean hasCounter = depth(cursor) == COUNTED;
    return hasCounter ? (int) (cursor >>> DEPTH_BITS + HOME_BITS) & COUNTER_LIMIT - 1 : -1;
  }

  /** The wide form of a cursor in any form. */
  public static long wide(long cursor) {
    boolean hasCounter = depth(cursor) == COUNTED;
    long field = cursor >>> DEPTH_BITS + HOME_BITS + (hasCounter ? COUNTER_BITS : 0);
    int depth = Long.SIZE - 1 - Long.numberOfLeadingZeros(field);
    boolean isWide = !hasCounter && depth(cursor) != COMPACT;
    if (isWide || depth < (hasCounter ? 0 : 1) || depth > PREFIX_BITS) {
      return cursor;
    }
    long prefix = (field ^ 1L << depth) << PREFIX_BITS - depth;
    return (prefix << DEPTH_BITS | depth) << HOME_BITS | cursor & HOME_MASK;
  }

  private static int depth(long cursor) {
    return (int) (cursor >>> HOME_BITS) & (1 << DEPTH_BITS) - 1;
  }
}
