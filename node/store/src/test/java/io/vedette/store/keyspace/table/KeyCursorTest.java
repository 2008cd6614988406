package io.vedette.store.keyspace.table;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class KeyCursorTest {
  /** Returns a segment's prefix: the first {@code depth} bits of a hash. */
  private static long prefix(long hash, int depth) {
    return depth == 0 ? 0 : hash >>> 64 - depth << KeyCursor.PREFIX_BITS - depth;
  }

  private static long wide(long prefix, int depth, int home) {
    return (prefix << KeyCursor.DEPTH_BITS | depth) << KeyCursor.HOME_BITS | home;
  }

  @Property
  void aCompactCursorIsShortAndEquivalent(
      @ForAll long hash,
      @ForAll @IntRange(max = 24) int depth,
      @ForAll @IntRange(max = 511) int home) {
    long wide = wide(prefix(hash, depth), depth, home);
    long compact = KeyCursor.compact(wide);
    // The proxy adds ten bits for the shard index.
    assertThat(compact << 10).isBetween(0L, 999_999_999_999_999L);
    assertThat(KeyCursor.wide(compact)).isEqualTo(wide);
    assertThat(KeyCursor.compact(compact)).isEqualTo(compact);
    assertThat(KeyCursor.wide(wide)).isEqualTo(wide);
  }

  @Property
  void theMigrationCounterDoesNotChangeTheCursorPosition(
      @ForAll long hash,
      @ForAll @IntRange(max = 24) int depth,
      @ForAll @IntRange(max = 511) int home,
      @ForAll @IntRange(max = KeyCursor.COUNTER_LIMIT - 1) int counter) {
    long wide = wide(prefix(hash, depth), depth, home);
    long compact = KeyCursor.compact(wide);
    assertThat(KeyCursor.migrationCounter(wide)).isNegative();
    assertThat(KeyCursor.migrationCounter(compact)).isNegative();
    long counted = KeyCursor.withCounter(compact, counter);
    assertThat(counted).isPositive().isEqualTo(KeyCursor.withCounter(wide, counter));
    assertThat(KeyCursor.migrationCounter(counted)).isEqualTo(counter);
    assertThat(KeyCursor.wide(counted)).isEqualTo(wide);
    assertThat(counted << 10).isLessThan(1L << 55);
  }

  @Property
  void aCompactCursorDecodedInTheWideFormatSkipsNoKeys(
      @ForAll long hash, @ForAll @IntRange(max = 24) int depth) {
    long prefix = prefix(hash, depth);
    long given = KeyCursor.compact(wide(prefix, depth, 5));
    long understood = given >>> KeyCursor.DEPTH_BITS + KeyCursor.HOME_BITS;
    assertThat(understood).isLessThan(prefix + (1L << KeyCursor.PREFIX_BITS - depth));
    if (understood != prefix) {
      // No segment has this depth, so the scan restarts the segment.
      assertThat(given >>> KeyCursor.HOME_BITS & 31).isEqualTo(31);
    }
  }

  @Test
  void aShortCursorIsUnchanged() {
    for (long cursor :
        new long[] {0, 5, 31L << KeyCursor.HOME_BITS, (1L << KeyCursor.SHORT_BITS) - 1025, -1}) {
      assertThat(KeyCursor.wide(cursor)).isEqualTo(cursor);
      assertThat(KeyCursor.compact(cursor)).isEqualTo(cursor);
    }
  }
}
