package io.vedette.node.subsystem.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.machine.ProcessMemory;
import io.vedette.node.subsystem.memory.HeapBudget.CopyData;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import org.junit.jupiter.api.Test;

/** The process starts with {@code maxmemory 288mb}, which is 256 MiB of data and its overhead. */
class HeapBudgetTest {
  private static final long MIB = 1 << 20;
  private static final HeapCapacity UNLIMITED = new HeapCapacity(1000 * MIB);
  private static final HeapCapacity MAX_HEAP = new HeapCapacity(4000 * MIB);
  private static final HeapCapacity AT_START = heapFor(288);

  private final HeapBudget heapBudget = HeapBudget.following(288 * MIB, UNLIMITED, MAX_HEAP);
  private final CopyData master = new CopyData();
  private final CopyData replica = new CopyData();

  private static HeapCapacity heapFor(long maxMemoryMib) {
    return new HeapCapacity((maxMemoryMib * 9 / 8 + 80) * MIB, 48 * MIB);
  }

  private HeapCapacity budget(int copies) {
    return heapBudget.current(copies, 0, 0);
  }

  @Test
  void theBudgetFollowsMaxmemoryUpToTheMaximumHeapSize() {
    assertThat(budget(1)).isEqualTo(AT_START);
    heapBudget.setMaxMemory(800 * MIB);
    assertThat(budget(1)).isEqualTo(heapFor(800));
    heapBudget.setMaxMemory(3464 * MIB);
    assertThat(budget(1)).isEqualTo(new HeapCapacity(3977 * MIB, 23 * MIB));
    heapBudget.setMaxMemory(Long.MAX_VALUE);
    assertThat(budget(1)).isEqualTo(MAX_HEAP);
  }

  @Test
  void removingMaxmemoryNeverLowersTheCapacity() {
    heapBudget.setMaxMemory(0);
    assertThat(budget(1)).isEqualTo(UNLIMITED);
    heapBudget.setMaxMemory(2000 * MIB);
    heapBudget.setMaxMemory(0);
    assertThat(budget(1).heapBytes()).isEqualTo(heapFor(2000).heapBytes());
  }

  @Test
  void aHeapThatTheOperatorSizedIsTheBudget() {
    HeapBudget fixed = HeapBudget.fixed(MAX_HEAP);
    fixed.setMaxMemory(MIB);
    assertThat(fixed.current(1, 0, 0)).isEqualTo(MAX_HEAP);
  }

  @Test
  void aMastersWritesNeverRaiseTheBudget() {
    heapBudget.setData(master, 512 * MIB, false);
    assertThat(budget(1)).isEqualTo(AT_START);
  }

  @Test
  void loadedDataRaisesTheBudgetUntilItIsDeleted() {
    assertThat(heapBudget.current(1, 512 * MIB, 0)).isEqualTo(heapFor(576));
    heapBudget.setData(master, 512 * MIB, true);
    heapBudget.setData(master, 600 * MIB, false);
    assertThat(budget(1)).isEqualTo(heapFor(576));
    heapBudget.setData(master, 384 * MIB, false);
    assertThat(budget(1)).isEqualTo(heapFor(432));
    heapBudget.setData(master, 100 * MIB, false);
    assertThat(budget(1)).isEqualTo(AT_START);
  }

  @Test
  void aLowerMaxmemoryKeepsRoomForTheDataUntilItIsEvicted() {
    heapBudget.setData(master, 256 * MIB, false);
    heapBudget.setMaxMemory(72 * MIB);
    assertThat(budget(1)).isEqualTo(AT_START);
    heapBudget.setData(master, 64 * MIB, false);
    assertThat(budget(1)).isEqualTo(heapFor(72));
  }

  @Test
  void aLargeReplicaLeavesAMasterOnItsNodeItsShare() {
    heapBudget.setData(replica, 256 * MIB, true);
    assertThat(budget(2)).isEqualTo(AT_START);
    heapBudget.setData(master, 128 * MIB, false);
    assertThat(budget(2)).isEqualTo(heapFor(432));
  }

  @Test
  void aFullResyncGetsRoomForItsNewDataButNotForTheOldBesideIt() {
    heapBudget.setData(replica, 256 * MIB, true);
    heapBudget.setIncoming(replica, 256 * MIB);
    assertThat(budget(1)).isEqualTo(AT_START);
    heapBudget.setIncoming(replica, 512 * MIB);
    assertThat(budget(1)).isEqualTo(heapFor(576));
    heapBudget.setIncoming(replica, 0);
    assertThat(budget(1)).isEqualTo(AT_START);
  }

  @Test
  void backlogsThatFittedAtTheStartDoNotDisplaceData() {
    heapBudget.setMaxMemory(72 * MIB);
    assertThat(heapBudget.current(1, 0, 97 * MIB)).isEqualTo(heapFor(144));
    assertThat(heapBudget.current(1, 0, 900 * MIB)).isEqualTo(AT_START);
  }

  @Test
  void theLimitsOfCommandsFollowTheBudgetButNeverFallBelowThoseOfTheStart() {
    MemoryLedger ledger = new MemoryLedger(MemoryBudgets.of(UNLIMITED, 0));
    MemoryShare share = new MemoryShare(ledger, ProcessMemory.unmeasured(), heapBudget);
    long startBytes = ledger.commandBytes();
    assertThat(startBytes).isLessThan(AT_START.heapBytes());
    share.setMaxMemory(800 * MIB);
    assertThat(ledger.commandBytes()).isGreaterThan(900 * MIB);
    assertThat(share.of(800 * MIB)).isEqualTo(800 * MIB);
    share.setMaxMemory(8 * MIB);
    assertThat(ledger.commandBytes()).isEqualTo(startBytes);
    assertThat(share.maxLiveBytes()).isLessThan(50 * MIB);
    assertThat(share.tryReserve(300 * MIB)).isTrue();
  }

  @Test
  void aLowerMaxmemoryLeavesSnapshotsTheRoomThatTheyHadAtTheStart() {
    MemoryLedger ledger = new MemoryLedger(MemoryBudgets.of(UNLIMITED, 0));
    MemoryShare share = new MemoryShare(ledger, ProcessMemory.unmeasured(), heapBudget);
    share.add(MemoryKind.DATA, 128 * MIB);
    long freeBytes = share.freeBytes();
    share.setMaxMemory(144 * MIB);

    assertThat(share.freeBytes()).isEqualTo(freeBytes);
    assertThat(share.reserve(0, 128 * MIB, 128 * MIB).needsRelease(128 * MIB)).isFalse();
    assertThat(share.isExhausted()).isFalse();
    assertThat(share.reserve(128 * MIB, 0, 128 * MIB).fitsBeside(freeBytes + 1)).isFalse();
    assertThat(share.budget()).isEqualTo(heapFor(144));
  }
}
