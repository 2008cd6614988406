package io.vedette.offheap;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class BuddyAllocatorTest {
  private static final int LARGEST = 1 << BuddyAllocator.MAX_ORDER;

  private int slabs;
  private int told;
  private int measurements;

  private final BuddyAllocator pool =
      new BuddyAllocator(
          bytes -> {
            slabs++;
            return ByteBuffer.allocate(bytes);
          },
          () -> told++,
          () -> measurements++);

  @Test
  void theRemainderOfABlockServesOtherAllocations() {
    Extent first = pool.allocate(13);
    Extent second = pool.allocate(2);
    assertThat(first.pages()).isEqualTo(13);
    assertThat(second.firstPage()).isEqualTo(first.firstPage() + 14);
    assertThat(pool.usedBytes()).isEqualTo(15 * BuddyAllocator.PAGE_BYTES);
  }

  @Test
  void theProcessIsMeasuredAsThePoolGrows() {
    pool.allocate(LARGEST - 1);
    assertThat(measurements).isZero();
    pool.allocate(1);
    assertThat(measurements).isOne();
  }

  @Test
  void reusesTheMostRecentlyFreedExtentFirst() {
    pool.allocate(13);
    Extent freed = pool.allocate(13);
    pool.allocate(13);
    pool.deallocate(freed);
    assertThat(pool.allocate(13).firstPage()).isEqualTo(freed.firstPage());
  }

  @Test
  void freedBuddiesCoalesce() {
    List<Extent> all = new ArrayList<>();
    for (int i = 0; i < Slab.PAGES; i++) {
      all.add(pool.allocate(1));
    }
    assertThat(slabs).isEqualTo(1);
    all.forEach(pool::deallocate);
    for (int i = 0; i < Slab.PAGES / LARGEST; i++) {
      assertThat(pool.allocate(LARGEST).pages()).isEqualTo(LARGEST);
    }
    assertThat(slabs).isEqualTo(1);
  }

  /** No page is allocated twice or leaked. */
  @Property(tries = 100)
  void allocatedExtentsNeverOverlap(@ForAll long seed) {
    slabs = 0;
    BuddyAllocator many = new BuddyAllocator(ByteBuffer::allocate, () -> {}, () -> {});
    Random random = new Random(seed);
    List<Extent> taken = new ArrayList<>();
    boolean[] used = new boolean[4 * Slab.PAGES];
    long pages = 0;
    for (int i = 0; i < 300; i++) {
      if (random.nextInt(3) > 0 || taken.isEmpty()) {
        Extent extent = many.allocate(1 + random.nextInt(random.nextBoolean() ? 600 : 20));
        for (int page = 0; page < extent.pages(); page++) {
          assertThat(used[extent.firstPage() + page]).isFalse();
          used[extent.firstPage() + page] = true;
        }
        assertThat(extent.memory().capacity())
            .isEqualTo(extent.pages() * BuddyAllocator.PAGE_BYTES);
        pages += extent.pages();
        taken.add(extent);
      } else {
        Extent extent = taken.remove(random.nextInt(taken.size()));
        for (int page = 0; page < extent.pages(); page++) {
          used[extent.firstPage() + page] = false;
        }
        pages -= extent.pages();
        many.deallocate(extent);
      }
      assertThat(many.usedBytes()).isEqualTo(pages * BuddyAllocator.PAGE_BYTES);
    }
  }

  @Test
  void releasesOnlyExtentsThatStayedUnusedSinceTheLastCheck() {
    Extent one = pool.allocate(LARGEST);
    Extent other = pool.allocate(LARGEST);
    assertThat(pool.takeUnused(0)).isNull();
    pool.deallocate(one);
    assertThat(pool.takeUnused(0)).as("it was in use since the last look").isNull();
    Extent unused = pool.takeUnused(0);
    assertThat(unused.firstPage()).isEqualTo(one.firstPage());
    pool.onDiscarded(unused);
    assertThat(pool.takeUnused(0)).as("nothing is left").isNull();
    assertThat(pool.unusedBytes()).isZero();
    pool.deallocate(other);
    assertThat(pool.unusedBytes()).isEqualTo((long) LARGEST * BuddyAllocator.PAGE_BYTES);
  }

  @Test
  void excessIsTakenAtOnceEvenIfAPeriodicCheckIntervenes() {
    long extentBytes = (long) LARGEST * BuddyAllocator.PAGE_BYTES;
    Stream.generate(() -> pool.allocate(LARGEST)).limit(3).toList().forEach(pool::deallocate);
    pool.onDiscarded(pool.takeExcess(extentBytes));
    assertThat(pool.takeUnused(0)).isNull();
    pool.onDiscarded(pool.takeExcess(extentBytes));
    assertThat(pool.takeExcess(extentBytes)).isNull();
    assertThat(pool.unusedBytes()).isEqualTo(extentBytes);
  }

  /** Otherwise each freed value would be released, and the next one would need new memory. */
  @Test
  void fragmentsDoNotCountAsExcess() {
    Extent value = pool.allocate(LARGEST);
    List<Extent> pages = Stream.generate(() -> pool.allocate(1)).limit(100).toList();
    pages.stream().filter(page -> page.firstPage() % 2 == 0).forEach(pool::deallocate);
    pool.deallocate(value);
    assertThat(pool.takeExcess((long) LARGEST * BuddyAllocator.PAGE_BYTES)).isNull();
  }

  @Test
  void reportsGrowthOnceAfterEachMemoryQuery() {
    pool.allocate(1);
    pool.allocate(LARGEST);
    assertThat(told).isEqualTo(1);
    long bytes = pool.memoryBytes(10 * BuddyAllocator.PAGE_BYTES);
    assertThat(bytes).isEqualTo((LARGEST + 1L) * BuddyAllocator.PAGE_BYTES);
    pool.allocate(9);
    assertThat(told).isEqualTo(1);
    pool.allocate(1);
    pool.allocate(1);
    assertThat(told).isEqualTo(2);
  }
}
