package io.vedette.node.subsystem.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.machine.FakeHeap;
import io.vedette.node.machine.ProcessMemory;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryKind;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemoryShareTest {
  private static final long MIB = 1 << 20;

  private final MemoryShare share =
      new MemoryShare(new HeapCapacity(364 * MIB), ProcessMemory.unmeasured());

  @Test
  void copiesShareTheLimitEqually() {
    share.joined();
    assertThat(share.of(0)).isEqualTo(300 * MIB);
    assertThat(share.of(600)).isEqualTo(600);
    share.joined();
    share.joined();
    assertThat(share.of(600)).isEqualTo(200);
    assertThat(share.of(6000 * MIB)).isEqualTo(100 * MIB);
  }

  @Test
  void dataAndLogsOfAllCopiesCountTowardTheProcessMemoryLimit() {
    add(130 * MIB, 16 * MIB);
    add(130 * MIB, 16 * MIB);
    assertThat(share.isExhausted()).isFalse();
    add(0, 30 * MIB);
    assertThat(share.isExhausted()).isTrue();
    add(0, -30 * MIB);
    assertThat(share.isExhausted()).isFalse();
  }

  @Test
  void snapshotMemoryOfOtherCopiesIsCountedSeparatelyFromData() {
    long freeBytes = share.reserve(0, 0, 0).freeBytes();
    add(100, 0);
    share.reserve(0, 30, 0);
    assertThat(share.reserve(0, 5, 0).freeBytes()).isEqualTo(freeBytes - 130);
    assertThat(share.reserve(5, 7, 0).withoutOtherSnapshots().freeBytes())
        .isEqualTo(freeBytes - 100);
    share.reserve(30, 0, 0);
    assertThat(share.reserve(7, 7, 0).otherSnapshotBytes()).isZero();
  }

  @Test
  void copiesThatEvictDoNotExhaustTheProcess() {
    share.joined();
    share.joined();
    share.joined();
    long backlogBytes = 16 * MIB;
    add(0, 3 * backlogBytes);
    add(3 * share.evictionThresholdBytes(true), 16 * MIB);
    assertThat(share.isExhausted()).isFalse();
  }

  private void add(long dataBytes, long logBytes) {
    share.add(MemoryKind.DATA, dataBytes);
    share.add(MemoryKind.BACKLOG, logBytes);
  }

  @Test
  void backlogsGetNoExtraRetentionWhenTotalLogMemoryIsHigh() {
    add(0, 70 * MIB);
    assertThat(share.backlogs().allowsExceptions()).isTrue();
    add(0, 10 * MIB);
    assertThat(share.backlogs().allowsExceptions()).isFalse();
  }

  @Test
  void uncountedMemoryWithinTheReserveCostsNoCapacity() {
    AtomicLong nowMs = new AtomicLong();
    ProcessMemory process = new ProcessMemory(0, new FakeHeap(), nowMs::get);
    MemoryShare reserved = new MemoryShare(new HeapCapacity(364 * MIB, 48 * MIB), process);
    FakeHeap.confirmLiveBytes(process, 80 * MIB, () -> nowMs.addAndGet(30_000));
    assertThat(reserved.maxLiveBytes()).isEqualTo(share.maxLiveBytes() - 8 * MIB);
  }
}
