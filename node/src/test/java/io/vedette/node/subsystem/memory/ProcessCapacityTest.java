package io.vedette.node.subsystem.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.log.LogReader;
import io.vedette.node.machine.FakeHeap;
import io.vedette.node.machine.HeapGovernor;
import io.vedette.node.machine.ProcessMemory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryGrant;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.Reservation;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a copy reacts to the memory that is not data, in a heap that holds 20 MB. */
class ProcessCapacityTest {
  private static final long MIB = 1 << 20;
  private static final long PROGRAM_BYTES = 24 * MIB;
  private static final String VALUE = "v".repeat(10_000);

  /** ZGC takes about this long to return a busy heap's free pages on a slow machine. */
  private static final long SLOW_SHRINK_MS = 4_000;

  private final FakeHeap heap = new FakeHeap();
  private long nowMs;
  private final ProcessMemory process = new ProcessMemory(256 * MIB, heap, () -> nowMs);
  private final MemoryShare share = new MemoryShare(new HeapCapacity(64 * MIB), process);
  private final ShardRig rig = new ShardRig(share);
  private final ShardRig.Connection client = rig.connect();
  private long snapshotBytes;
  private int abortedTransfers;

  ProcessCapacityTest() throws InvalidValueException {
    rig.config.change(List.of("repl-backlog-size", "16kb"), false);
    rig.memory.connectSnapshots(() -> snapshotBytes, () -> abortedTransfers++);
  }

  private void fill(int keys) {
    for (int i = 0; i < keys; i++) {
      assertThat(client.send("SET k" + i + " " + VALUE)).isEqualTo("+OK");
    }
    rig.tick();
  }

  private void measure(long uncountedBytes) {
    long countedBytes = rig.keyspace.memoryBytes() + rig.log.memoryBytes();
    FakeHeap.confirmLiveBytes(
        process, PROGRAM_BYTES + countedBytes + uncountedBytes, () -> nowMs += 30_000);
    rig.tick();
  }

  private void passMs(long durationMs) {
    nowMs += durationMs;
    rig.nowMs += durationMs;
    rig.fireTimers();
  }

  @Test
  void uncountedMemoryRefusesWritesUntilItIsFreed() {
    fill(600);
    measure(16 * MIB);
    assertThat(client.send("SET k v")).startsWith("-OOM");
    assertThat(client.send("DEL k0")).isEqualTo(":1");
    measure(0);
    assertThat(client.send("SET k v")).isEqualTo("+OK");
  }

  @Test
  void uncountedMemoryMakesACacheEvictWithoutRefusingAWrite() throws InvalidValueException {
    rig.config.change(List.of("maxmemory-policy", "allkeys-lru"), false);
    fill(400);
    assertThat(rig.keyspace.size()).isEqualTo(400);
    measure(17 * MIB);
    fill(400);
    assertThat(rig.keyspace.memoryBytes()).isBetween(MIB / 2, 3 * MIB);
  }

  /** Overfills a cache with one write. From then on, eviction exceeds each time limit at once. */
  private void overfillCache() throws InvalidValueException {
    rig.config.change(List.of("maxmemory-policy", "volatile-lru"), false);
    for (int i = 0; i < 600; i++) {
      client.send("SET k" + i + " " + VALUE + " EX 1000");
    }
    rig.clockStepNs = 1_000_000_000;
    assertThat(client.send("SETRANGE large " + 17 * MIB + " v")).startsWith(":");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k v",
        "MULTI\r\nSET k v\r\nEXEC",
        "EVAL \"return redis.call('set','k','v')\" 0"
      })
  void aWriteAfterALargeValueWaitsForEviction(String write) throws InvalidValueException {
    overfillCache();
    assertThat(client.send(write)).endsWith("+OK");
    assertThat(rig.keyspace.memoryBytes())
        .as("only the overflow is evicted")
        .isGreaterThan(19 * MIB);
  }

  @Test
  void anExecAfterALargeValueWaitsForEviction() throws InvalidValueException {
    ShardRig.Connection other = rig.connect();
    other.send("MULTI\r\nSET k v");
    overfillCache();
    assertThat(other.send("EXEC")).isEqualTo("*1 +OK");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET k", "PING", "DEL k"})
  void aCommandThatNeedsNoMemoryDoesNotWaitForAllEviction(String command)
      throws InvalidValueException {
    overfillCache();
    long keys = rig.keyspace.size();
    client.send(command);
    assertThat(keys - rig.keyspace.size()).isLessThan(100);
  }

  @Test
  void aWriteEvictsLongerThanOtherCommandsToRestoreTheFreeHeap() throws InvalidValueException {
    overfillCache();
    rig.clockStepNs = 10_000_000;
    client.send("PING");
    assertThat(rig.keyspace.size()).isGreaterThan(100);
    assertThat(client.send("SET k v")).isEqualTo("+OK");
    assertThat(rig.keyspace.size()).as("the keys without an expiry").isEqualTo(2);
  }

  @Test
  void aWriteIsAcceptedAsSoonAsAnotherCopyHasEvictedTheOverflow() throws InvalidValueException {
    rig.config.change(List.of("maxmemory-policy", "allkeys-lru"), false);
    share.add(MemoryKind.INTERNAL, 2 * MIB);
    share.add(MemoryKind.DATA, 21 * MIB);
    rig.tick();
    assertThat(client.send("SET k v")).startsWith("-OOM");
    share.add(MemoryKind.DATA, -2 * MIB);
    assertThat(client.send("SET k v")).isEqualTo("+OK");
  }

  @Test
  void aWriteIsRefusedIfEvictionCannotEndTheOverflow() throws InvalidValueException {
    overfillCache();
    assertThat(client.send("SETRANGE larger " + 4 * MIB + " v")).startsWith(":");
    assertThat(client.send("SET k v")).startsWith("-OOM");
    assertThat(rig.keyspace.size()).isEqualTo(2);
  }

  @Test
  void writesWaitNearTheMemoryLimitBeforeTheyAreRefused() {
    heap.willMeasure(250, 0, 0);
    rig.tick();
    assertThat(rig.memory.holdsWrites()).isTrue();
    assertThat(rig.memory.isFull()).isFalse();
    passMs(MemoryBudgets.MAX_LIMIT_WAIT_MS);
    assertThat(client.send("SET k v")).startsWith("-OOM");
  }

  @Test
  void largeClientStateNearTheMemoryLimitRefusesMoreOfItButNoWrite() {
    share.add(MemoryKind.CLIENT_STATE, 5 * MIB);
    heap.willMeasure(250, 0, 0);
    rig.tick();
    assertThat(rig.memory.holdsWrites()).isTrue();
    assertThat(rig.memory.isFull()).isFalse();
    assertThat(client.send("SUBSCRIBE c")).startsWith("-OOM");
  }

  @Test
  void aReplicaNearTheMemoryLimitRefusesWritesInsteadOfDelayingItsMaster() {
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
    heap.willMeasure(250, 0, 0);
    rig.tick();
    assertThat(rig.memory.holdsWrites()).isFalse();
    assertThat(rig.memory.isFull()).isTrue();
  }

  @Test
  void writesAndLargeCommandsOutwaitAHeapThatShrinksSlowly() {
    share.ledger().setLimit(process::checkGrowth);
    Reservation input = share.ledger().newReservation(MemoryKind.INPUT, null);
    heap.willMeasure(250, 0, 0);
    rig.tick();
    for (long ms = 0; ms < SLOW_SHRINK_MS; ms += Reservation.TICK_MS) {
      passMs(Reservation.TICK_MS);
      assertThat(rig.memory.isFull()).isFalse();
      assertThat(input.reserveCommand(MIB, 0, MIB, 0, 0)).isEqualTo(MemoryGrant.WAIT);
      input.tick(false);
    }
    heap.willMeasure(60, 0, 0);
    passMs(5);
    assertThat(input.reserveCommand(MIB, 0, MIB, 0, 0)).isEqualTo(MemoryGrant.GRANTED);
    assertThat(client.send("SET k v")).isEqualTo("+OK");
  }

  @Test
  void garbageBeyondTheBudgetHoldsWritesUntilItIsCollected() {
    rig.tick();
    heap.willMeasure(100, 100, 0);
    rig.tick();
    assertThat(rig.memory.holdsWrites()).isTrue();
    assertThat(client.send("GET k")).isEqualTo("$-1");
    heap.willMeasure(100, 30, 0);
    passMs(5);
    assertThat(rig.memory.holdsWrites()).isFalse();
  }

  @Test
  void theGarbageOfReadsStallsTheShardAtTheMemoryLimit() {
    heap.willMeasure(250, 250, 0).willMeasure(250, 250, 0).willMeasure(250, 30, 0);
    nowMs++;
    rig.memory.afterMessage();
    assertThat(process.verdict().mustStall()).isFalse();
    assertThat(heap.collections()).isPositive();
  }

  @Test
  void aSlowCollectionHoldsWritesOnlyBriefly() {
    rig.tick();
    heap.willMeasure(100, 100, 0);
    for (int turn = 0; turn < 3; turn++) {
      rig.tick();
      assertThat(rig.memory.holdsWrites()).isTrue();
      rig.nowMs += HeapGovernor.MAX_BUDGET_WAIT_MS;
      rig.memory.checkShortage();
      rig.fireTimers();
      assertThat(rig.memory.holdsWrites()).isFalse();
      assertThat(client.send("SET k v")).isEqualTo("+OK");
    }
  }

  @Test
  void aLargeCommandWaitsAtTheMemoryLimitBeforeItIsRefused() {
    share.ledger().setLimit(process::checkGrowth);
    Reservation input = share.ledger().newReservation(MemoryKind.INPUT, null);
    heap.willMeasure(250, 0, 0);
    for (long ms = 0; ms < MemoryBudgets.MAX_LIMIT_WAIT_MS; ms += Reservation.TICK_MS) {
      assertThat(input.reserveCommand(MIB, 0, MIB, 0, 0)).isEqualTo(MemoryGrant.WAIT);
      input.tick(false);
    }
    assertThat(input.reserveCommand(MIB, 0, MIB, 0, 0)).isEqualTo(MemoryGrant.LIMIT_REACHED);
    input.release();
    assertThat(input.reserveCommand(MIB, 0, MIB, 0, 0))
        .as("the next command")
        .isEqualTo(MemoryGrant.LIMIT_REACHED);
    heap.willMeasure(0, 0, 0);
    assertThat(input.reserveCommand(MIB, 0, MIB, 0, 0)).isEqualTo(MemoryGrant.GRANTED);
  }

  @Test
  void smallWritesLetTheHeapShrinkWhileALargeCommandWaits() {
    heap.willMeasure(234, 0, 0);
    rig.tick();
    assertThat(rig.memory.holdsWrites()).isFalse();
    assertThat(process.checkGrowth(8 * MIB)).isFalse();
    rig.tick();
    assertThat(rig.memory.holdsWrites()).isTrue();
    passMs(3 * Reservation.TICK_MS);
    assertThat(rig.memory.holdsWrites()).as("its client has left").isFalse();
  }

  @Test
  void aLargeCommandWaitsForRoomForItsCopiesOnTheHeap() {
    share.ledger().setLimit(process::checkGrowth);
    share.ledger().setHeapRoom(() -> 100 * MIB);
    Reservation input = share.ledger().newReservation(MemoryKind.INPUT, null);
    heap.willMeasure(239, 0, 0);
    assertThat(input.reserveCommand(MIB, 0, 0, 0, 0)).as("off-heap").isEqualTo(MemoryGrant.GRANTED);
    input.release();
    assertThat(input.reserveCommand(MIB, 0, MIB, 0, 0)).isEqualTo(MemoryGrant.WAIT);
    heap.willMeasure(200, 0, 0);
    assertThat(input.reserveCommand(MIB, 0, MIB, 0, 0)).isEqualTo(MemoryGrant.GRANTED);
  }

  @Test
  void dataReducesTheMemoryOfAScript() {
    assertThat(share.ledger().scriptBytes()).isEqualTo(16 * MIB);
    fill(600);
    share.add(MemoryKind.DATA, 14 * MIB);
    assertThat(share.ledger().scriptBytes()).isLessThan(10 * MIB);
  }

  @Test
  void spareSlabsReduceTheCapacity() {
    long beforeBytes = share.maxLiveBytes();
    for (int length = 1; length < 1_200; length++) {
      client.send("SET k " + "v".repeat(length));
    }
    rig.tick();
    assertThat(beforeBytes - share.maxLiveBytes()).isBetween(700_000L, 3 * MIB);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SUBSCRIBE %s",
        "PSUBSCRIBE %s",
        "WATCH %s",
        "SCRIPT LOAD \"return '%s'\"",
        "EVAL \"return #'%s'\" 0",
        "CLIENT TRACKING ON BCAST PREFIX %s"
      })
  void theStateOfAClientIsCountedAndBounded(String command) {
    String name = "n".repeat(50_000);
    int accepted = 0;
    while (accepted < 1_000
        && !client.send(String.format(Locale.ROOT, command, accepted + name)).startsWith("-OOM")) {
      accepted++;
    }
    assertThat(accepted).isBetween(80, 450);
    assertThat(rig.memory.usedBytes()).isGreaterThan(19 * MIB);
    assertThat(rig.connect().send("GET k")).isEqualTo("$-1");
  }

  @Test
  void theStateOfAClosedClientIsFreed() {
    long beforeBytes = rig.memory.usedBytes();
    client.send("HELLO 3");
    for (String line :
        List.of("WATCH w", "SUBSCRIBE c", "CLIENT TRACKING ON", "GET k", "BLPOP l 0")) {
      long bytes = rig.memory.usedBytes();
      client.send(line);
      assertThat(rig.memory.usedBytes()).as(line).isGreaterThanOrEqualTo(bytes);
    }
    long emptyDatabaseBytes = rig.keyspace.memoryBytes() * 9 / 8;
    assertThat(rig.memory.usedBytes()).isGreaterThan(beforeBytes + emptyDatabaseBytes + 1_000);
    client.close();
    assertThat(rig.memory.usedBytes()).isEqualTo(emptyDatabaseBytes);
  }

  @Test
  void aProcessThatIsFullOfDataStillServesSubscribersAndConsumers() {
    client.send("RPUSH jobs a");
    fill(600);
    measure(16 * MIB);
    assertThat(client.send("SET k v")).startsWith("-OOM");
    assertThat(client.send("BLPOP jobs 1")).endsWith("$1 a");
    assertThat(client.send("SUBSCRIBE c")).endsWith(":1");
  }

  @Test
  void theTrackingTableTakesAnEighthOfTheShareAtMost() {
    client.send("HELLO 3");
    client.send("CLIENT TRACKING ON");
    int invalidations = 0;
    for (int i = 0; i < 1_000; i++) {
      invalidations += client.send("GET " + i + VALUE).contains("invalidate") ? 1 : 0;
    }
    assertThat(rig.memory.usedBytes()).isBetween(MIB, 2 * MIB);
    assertThat(invalidations).isBetween(850, 900);
  }

  @Test
  void aSnapshotHoldsWritesOnlyWhileMemoryIsShort() {
    fill(600);
    snapshotBytes = 10 * MIB;
    rig.tick();
    assertThat(rig.memory.holdsWrites()).isFalse();
    snapshotBytes = 16 * MIB;
    rig.tick();
    assertThat(rig.memory.holdsWrites()).isTrue();
    assertThat(rig.memory.isFull()).isFalse();
    snapshotBytes = 0;
    passMs(5);
    assertThat(rig.memory.holdsWrites()).isFalse();
    assertThat(abortedTransfers).isZero();
  }

  @Test
  void aReplicaThatDoesNotReadItsSnapshotCannotStopTheWrites() {
    snapshotBytes = 30 * MIB;
    rig.tick();
    passMs(MemoryBackpressure.MAX_REPLICA_HOLD_MS - 5);
    assertThat(abortedTransfers).isZero();
    passMs(5);
    assertThat(abortedTransfers).isOne();
  }

  @Test
  void clientsResumeAfterAWritePauseShorterThanOneTick() {
    snapshotBytes = 30 * MIB;
    rig.tick();
    rig.state.holdsWrites = true;
    assertThat(client.send("SET k v")).isEmpty();
    snapshotBytes = 0;
    rig.state.holdsWrites = false;
    rig.memory.checkShortage();
    passMs(0);
    assertThat(client.take()).isEqualTo("+OK");
  }

  @Test
  void aLaggingReplicaDelaysWritesBeforeTheyAreRefused() {
    String history = rig.replication.history().id();
    rig.replication.requests().psync(99, "127.0.0.1", ShardRig.unread(), history, 1, rig.nowMs);
    for (int i = 0; i < 3_000 && !rig.memory.holdsWrites(); i++) {
      assertThat(client.send("SET k " + VALUE)).isEqualTo("+OK");
    }
    passMs(MemoryBackpressure.MAX_REPLICA_HOLD_MS - 5);
    assertThat(rig.memory.holdsWrites()).isTrue();
    passMs(5);
    assertThat(rig.memory.holdsWrites()).isFalse();
    assertThat(client.send("SET k v")).startsWith("-OOM");
  }

  @Test
  void usedMemoryIncludesEveryCopyOfABlockedCommandsArguments() {
    client.send("BLPOP " + "k".repeat(50_000) + " 0");
    assertThat(rig.memory.usedBytes()).isBetween(200_000L, 400_000L);
  }

  @Test
  void writesResumeAsSoonAsTheLagIsConsumed() {
    try (LogReader reader = rig.log.read(rig.log.offset())) {
      for (int i = 0; i < 3_000 && !rig.memory.holdsWrites(); i++) {
        client.send("SET k " + VALUE);
      }
      assertThat(rig.memory.holdsWrites()).isTrue();
      reader.take(Integer.MAX_VALUE);
      passMs(5);
      assertThat(rig.memory.holdsWrites()).isFalse();
    }
  }
}
