package io.vedette.offheap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PagedBytesTest {
  private static final int LENGTH = 3_000_000;

  private final byte[] content = new byte[LENGTH];

  PagedBytesTest() {
    new Random(1).nextBytes(content);
  }

  @Test
  void anyRangeCanBeRead() {
    PagedBytes bytes = PagedBytes.copyOf(content, 0, LENGTH);
    assertThat(bytes.toByteArray()).isEqualTo(content);
    Random random = new Random(2);
    for (int i = 0; i < 100; i++) {
      int from = random.nextInt(LENGTH);
      int length = random.nextInt(LENGTH - from);
      byte[] part = new byte[length];
      bytes.copyTo(from, part, 0, length);
      assertThat(Arrays.equals(part, 0, length, content, from, from + length)).isTrue();
    }
    bytes.release();
  }

  @Test
  void anUnsharedBufferCanBeModified() {
    Random random = new Random(3);
    int length = 100_000;
    byte[] expected = Arrays.copyOf(content, LENGTH);
    PagedBytes bytes = PagedBytes.copyOf(content, 0, length);
    Arrays.fill(expected, length, LENGTH, (byte) 0);
    for (int i = 0; i < 200; i++) {
      int count = random.nextInt(i % 20 == 0 ? 100_000 : 3_000);
      int at = random.nextInt(Math.min(LENGTH - count, length + 20_000));
      bytes.write(at, content, i, count);
      System.arraycopy(content, i, expected, at, count);
      length = Math.max(length, at + count);
      assertThat(bytes.length()).isEqualTo(length);
    }
    assertThat(bytes.toByteArray()).isEqualTo(Arrays.copyOf(expected, length));
    assertThat(bytes.isUnshared()).isTrue();
    bytes.retain();
    assertThat(bytes.isUnshared()).isFalse();
    bytes.release();
    bytes.release();
  }

  @Test
  void cannotBeUsedAfterTheLastRelease() {
    PagedBytes bytes = PagedBytes.copyOf(content, 0, 100_000);
    bytes.retain();
    bytes.release();
    assertThat(bytes.toByteArray()).hasSize(100_000);
    bytes.release();
    assertThatThrownBy(bytes::toByteArray).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(bytes::retain).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(bytes::release).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void leakedPagesAreReclaimedAfterGarbageCollection() {
    BuddyAllocator pool = new BuddyAllocator(java.nio.ByteBuffer::allocate, () -> {}, () -> {});
    PageLeakTracker claims = new PageLeakTracker(pool, () -> {});
    fillAndForget(claims);
    assertThat(pool.usedBytes()).isPositive();
    for (int i = 0; pool.usedBytes() > 0 && i < 200; i++) {
      System.gc();
      claims.releaseLeaked();
    }
    assertThat(pool.usedBytes()).isZero();
  }

  private static void fillAndForget(PageLeakTracker claims) {
    new PagedBytes(100_000, claims).fill(new byte[100_000], 0, 100_000);
  }
}
