package io.vedette.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.machine.HeapGovernor.Urgency;
import io.vedette.node.machine.HeapGovernor.Verdict;
import io.vedette.node.machine.HeapGovernor.Writes;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All sizes are in MiB. The budget is 400, with a reserve of 48. */
class HeapGovernorTest {
  private static final long MIB = 1 << 20;
  private static final long LONG_AGO_MS = 3_600_000;

  private long nowMs;
  private long limit;
  private HeapCapacity budget = new HeapCapacity(400 * MIB, 48 * MIB);
  private long counted = 300;
  private long input;
  private long other = 100;
  private long rate = 100;
  private double cpuShare = 1;
  private boolean canShrink = true;
  private long survived = 300;
  private long oldGeneration;
  private long fullGcMs;
  private long sinceGcMs = LONG_AGO_MS;
  private long oldGarbage;
  private long excess;
  private long kept;
  private long formerCounted;
  private Verdict verdict = Verdict.INITIAL;

  private Verdict decide(long heap, long objects, long offHeap) {
    verdict =
        HeapGovernor.decide(
            new HeapGovernor.Sample(
                nowMs,
                limit * MIB,
                budget,
                counted * MIB,
                false,
                new ManagedHeap.Usage(
                    heap * MIB,
                    objects * MIB,
                    offHeap * MIB,
                    input * MIB,
                    other * MIB,
                    rate * MIB,
                    cpuShare,
                    canShrink),
                new GcHistory.Summary(
                    survived * MIB,
                    oldGeneration * MIB,
                    fullGcMs,
                    sinceGcMs,
                    oldGarbage * MIB,
                    excess * MIB,
                    sinceGcMs,
                    kept * MIB,
                    formerCounted * MIB)),
            verdict);
    return verdict;
  }

  private Writes writesAt(long timeMs, long objects) {
    nowMs = timeMs;
    return decide(objects, objects, 0).writes();
  }

  @ParameterizedTest
  @CsvSource({
    "garbage may use the reserve, 500, 448, 0, 0, 100, PROCEED",
    "and no more, 450, 449, 0, 0, 100, WAIT",
    "a large program leaves no room for gaps, 460, 437, 0, 0, 160, WAIT",
    "but costs none of the budget, 460, 436, 0, 0, 900, PROCEED",
    "an unknown size leaves none either, 460, 437, 0, 0, 0, WAIT",
    "gaps between pages displace garbage, 540, 417, 0, 0, 100, WAIT",
    "but never the budget, 700, 400, 0, 0, 100, PROCEED",
    "values take room from garbage, 230, 230, 250, 0, 100, WAIT",
    "values fit beside the heap, 390, 100, 118, 0, 100, PROCEED",
    "or wait until it has shrunk, 390, 100, 119, 0, 100, WAIT",
    "arriving commands do not count, 390, 100, 300, 200, 100, PROCEED"
  })
  void theHeapAndTheValuesShareTheBudget(
      String rule, long heap, long objects, long offHeap, long arriving, long rest, Writes writes) {
    decide(10, 10, 0);
    verdict = withoutTolerance(verdict);
    input = arriving;
    other = rest;
    assertThat(decide(heap, objects, offHeap).writes()).as(rule).isEqualTo(writes);
    assertThat(verdict.mustStall()).isFalse();
  }

  private static Verdict withoutTolerance(Verdict of) {
    return new Verdict(
        0,
        Urgency.NONE,
        Writes.PROCEED,
        0,
        false,
        0,
        0,
        of.overBudgetSinceMs(),
        of.nearLimitSinceMs());
  }

  @Test
  void aYoungCollectionGetsTheFirstChanceToEndAWait() {
    writesAt(0, 100);
    assertThat(writesAt(0, 490)).isEqualTo(Writes.WAIT);
    assertThat(verdict.collection()).isEqualTo(Urgency.NONE);
    assertThat(writesAt(20, 490)).isEqualTo(Writes.WAIT);
    assertThat(verdict.collection()).isEqualTo(Urgency.NOW);
    assertThat(writesAt(50, 300)).isEqualTo(Writes.PROCEED);
  }

  @Test
  void liveObjectsBeyondTheBudgetDelayWritesOnlyUntilAFullCollection() {
    writesAt(0, 100);
    assertThat(writesAt(0, 600)).isEqualTo(Writes.WAIT);
    oldGeneration = 600;
    assertThat(writesAt(50, 630)).isEqualTo(Writes.PROCEED);
    assertThat(writesAt(50, 650)).isEqualTo(Writes.WAIT);
    oldGeneration = 300;
    assertThat(writesAt(100, 300)).isEqualTo(Writes.PROCEED);
    assertThat(writesAt(100, 490)).as("the tolerance has ended").isEqualTo(Writes.WAIT);
  }

  @Test
  void aHeapThatDoesNotShrinkDelaysOnlyValuesThatGrow() {
    decide(390, 100, 10);
    assertThat(decide(390, 100, 200).writes()).isEqualTo(Writes.WAIT);
    nowMs = HeapGovernor.MAX_BUDGET_WAIT_MS;
    assertThat(decide(390, 100, 200).writes()).isEqualTo(Writes.PROCEED);
    nowMs = 60_000;
    assertThat(decide(390, 100, 201).writes()).isEqualTo(Writes.PROCEED);
    assertThat(decide(390, 100, 202).writes()).isEqualTo(Writes.WAIT);
  }

  @Test
  void aLowerBudgetAppliesAsTheHeapShrinks() {
    writesAt(0, 390);
    budget = new HeapCapacity(100 * MIB);
    assertThat(writesAt(0, 390)).isEqualTo(Writes.PROCEED);
    assertThat(writesAt(0, 200)).isEqualTo(Writes.PROCEED);
    assertThat(writesAt(0, 250)).isEqualTo(Writes.WAIT);
  }

  @Test
  void writesDoNotWaitForAHeapThatCannotShrink() {
    canShrink = false;
    writesAt(0, 100);
    assertThat(writesAt(0, 500)).isEqualTo(Writes.PROCEED);
    assertThat(decide(400, 100, 300).writes()).isEqualTo(Writes.PROCEED);
  }

  @Test
  void nearTheLimitWritesWaitAndThenFailUntilTheHeapHasShrunk() {
    limit = 512;
    assertThat(decide(360, 30, 20).writes()).isEqualTo(Writes.PROCEED);
    assertThat(verdict.freeBytes()).isEqualTo(16 * MIB);
    assertThat(decide(360, 30, 21).writes()).isEqualTo(Writes.WAIT);
    nowMs = MemoryBudgets.MAX_LIMIT_WAIT_MS - 1;
    assertThat(decide(360, 30, 21).writes()).isEqualTo(Writes.WAIT);
    nowMs++;
    assertThat(decide(360, 30, 21).writes()).isEqualTo(Writes.FAIL);
    assertThat(verdict.collection()).isNotEqualTo(Urgency.NONE);
    assertThat(verdict.mustStall()).as("the heap has room for garbage").isFalse();
    assertThat(decide(360, 360, 21).mustStall()).isTrue();
    oldGeneration = 350;
    assertThat(decide(360, 360, 21).mustStall()).as("the objects are alive").isFalse();
    assertThat(decide(60, 30, 21).writes()).isEqualTo(Writes.PROCEED);
  }

  @ParameterizedTest
  @CsvSource({
    "objects can use the free heap, 396, 380, 0, false",
    "but not the last of it, 396, 381, 0, true",
    "the margin for mapped files stays, 397, 30, 0, true",
    "a few values need little room, 386, 30, 5, false",
    "until they grow, 386, 30, 6, true"
  })
  void aFreeHeapLetsWritesContinueNearTheLimit(
      String rule, long heap, long objects, long offHeap, boolean isNearLimit) {
    limit = 512;
    assertThat(decide(heap, objects, offHeap).isNearLimit()).as(rule).isEqualTo(isNearLimit);
  }

  @Test
  void garbageBeyondTheBudgetStallsBeforeItBringsTheProcessNearItsLimit() {
    limit = 640;
    writesAt(0, 100);
    assertThat(decide(468, 468, 0).mustStall()).isFalse();
    assertThat(decide(469, 469, 0).mustStall()).isTrue();
    assertThat(verdict.isNearLimit()).isFalse();
    limit = 600;
    assertThat(decide(448, 448, 0).mustStall()).as("within the budget").isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "the garbage would fill the room during a collection, 100, 120, 80, NOW",
    "a quick collection can start later, 100, 160, 30, NONE",
    "so can one for slowly growing garbage, 100, 2000, 80, NONE",
    "little garbage is not worth it, 10, 1, 8000, NONE"
  })
  void oldGarbageIsCollectedBeforeWritesMustWait(
      String rule, long garbage, long sinceMs, long durationMs, Urgency urgency) {
    oldGarbage = garbage;
    sinceGcMs = sinceMs;
    fullGcMs = durationMs;
    assertThat(decide(370, 370, 0).collection()).as(rule).isEqualTo(urgency);
  }

  @ParameterizedTest
  @CsvSource({
    "after a peak, 300, 10, 0, 0, 0, 0, 30000, PERIODIC",
    "not while the load allocates as much again, 300, 10, 0, 0, 50, 0, 30000, NONE",
    "not under writes in place, 400, 300, 0, 0, 0, 0.3, 30000, NONE",
    "unless most of the heap is garbage, 400, 100, 0, 0, 0, 0.3, 30000, PERIODIC",
    "not for a small part of the data, 330, 300, 0, 0, 0, 0, 30000, NONE",
    "not for what the last one has kept, 400, 10, 390, 10, 0, 0, 30000, NONE",
    "at most twice a minute, 300, 10, 0, 10, 0, 0, 29999, NONE",
    "unless most data was deleted, 300, 10, 0, 280, 0, 0, 1, PERIODIC"
  })
  void anIdleProcessCollects(
      String rule,
      long objects,
      long data,
      long keptBefore,
      long formerData,
      long allocation,
      double cpu,
      long sinceMs,
      Urgency urgency) {
    counted = data;
    kept = keptBefore;
    formerCounted = formerData;
    rate = allocation;
    cpuShare = cpu;
    sinceGcMs = sinceMs;
    assertThat(decide(objects, objects, 0).collection()).as(rule).isEqualTo(urgency);
  }

  @ParameterizedTest
  @CsvSource({"0, 7000, NONE", "10, 7000, NONE", "50, 6999, NONE", "50, 7000, PERIODIC"})
  void aProcessThatUncountedMemoryFillsMeasuresItInATenthOfItsTime(
      long uncounted, long sinceMs, Urgency urgency) {
    excess = uncounted;
    fullGcMs = 700;
    sinceGcMs = sinceMs;
    assertThat(decide(380, 380, 0).collection()).isEqualTo(urgency);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 9000, 60000, 0, 4096, 256",
    "500, 1, 0, 0, 4096, 596",
    "500, 150, 0, 0, 4096, 650",
    "1000, 9000, 60000, 0, 4096, 1756",
    "3000, 9000, 200, 0, 8192, 3306",
    "3000, 9000, 60000, 0, 4096, 4096",
    "3000, 9000, 60000, 1000, 4096, 3096",
    "10, 9000, 60000, 4000, 4096, 96",
    "10, 9000, 60000, 4090, 4096, 64",
    "0, 9000, 60000, 0, 125, 125"
  })
  void theSoftLimitFollowsTheLiveObjectsWithinTheBudget(
      long live, long allocation, long durationMs, long offHeap, long heapBudget, long softMax) {
    survived = live;
    rate = allocation;
    fullGcMs = durationMs;
    budget = new HeapCapacity(heapBudget * MIB);
    assertThat(decide(live, live, offHeap).softMaxBytes()).isEqualTo(softMax * MIB);
  }
}
