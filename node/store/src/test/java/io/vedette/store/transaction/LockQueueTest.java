package io.vedette.store.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LockQueueTest {
  private final LockTable table = new LockTable();
  private final LockQueue queue = new LockQueue(table);
  private final List<String> granted = new ArrayList<>();

  private final List<String> wounded = new ArrayList<>();
  private final List<String> blocked = new ArrayList<>();
  private long clock;

  private void lock(String id, boolean isExclusive, String... keys) {
    lockAt(++clock, id, isExclusive, keys);
  }

  private void lockAt(long timestamp, String id, boolean isExclusive, String... keys) {
    LockScope scope = new LockScope(Set.of(keys), isExclusive);
    queue.advanceClock(timestamp);
    queue.addLock(
        id,
        timestamp,
        scope,
        () -> {
          granted.add(id);
          if (table.get(id) == null) {
            table.put(new Lock(id, "shard-0", 0, scope, false));
            table.get(id).setWoundable(timestamp, () -> wounded.add(id));
          } else {
            table.extend(table.get(id), scope);
          }
        },
        () -> blocked.add(id));
    queue.grant();
  }

  private void unlock(String id) {
    table.remove(id);
    queue.grant();
  }

  @Test
  void readersShareALockButQueueBehindAWaitingWriter() {
    lock("reader-1", false, "k");
    lock("reader-2", false, "k");
    lock("writer", true, "k");
    lock("reader-3", false, "k");
    assertThat(granted).containsExactly("reader-1", "reader-2");

    unlock("reader-1");
    unlock("reader-2");
    assertThat(granted).endsWith("writer");
  }

  @Test
  void aReservationHasPriorityAndExpiresIfUnused() {
    lock("holder", true, "k");
    lock("next", true, "k");
    queue.addReservation(new LockScope(Set.of("k"), true), () -> granted.add("command"));
    unlock("holder");
    assertThat(granted).containsExactly("holder", "command");

    queue.tick();
    queue.tick();
    queue.grant();
    assertThat(granted).endsWith("next");
  }

  @Test
  void aRequestBehindAStalledLockDoesNotHoldUpOtherKeys() {
    lock("stalled", true, "k");
    lock("both", true, "k", "other");
    lock("unrelated", true, "other");
    assertThat(granted).containsExactly("stalled");

    for (int i = 0; i < 3; i++) {
      table.tick();
    }
    queue.grant();
    assertThat(granted).containsExactly("stalled", "unrelated");
  }

  @Test
  void aLockOnTheWholeShardExcludesEveryKey() {
    lock("key", true, "k");
    lock("shard", true);
    lock("later", false, "other");
    assertThat(granted).containsExactly("key");

    unlock("key");
    assertThat(granted).containsExactly("key", "shard");
  }

  @Test
  void onlyAnOlderRequestWoundsTheHolderAndGetsTheLockNext() {
    lockAt(5, "holder", true, "k");
    lockAt(9, "younger", true, "k");
    assertThat(wounded).isEmpty();
    lockAt(1, "older", true, "k");
    queue.grant();
    assertThat(wounded).containsExactly("holder");
    assertThat(blocked).containsExactly("younger", "older");

    unlock("holder");
    assertThat(granted).containsExactly("holder", "older");
  }

  @Test
  void aHolderExtendsItsLockAheadOfYoungerRequests() {
    lockAt(1, "holder", true, "k");
    lockAt(2, "both", true, "k", "other");
    LockScope other = new LockScope(Set.of("other"), true);
    assertThat(queue.isFree("late", 3, other)).isFalse();
    assertThat(queue.isFree("holder", 1, other)).isTrue();

    lockAt(1, "holder", true, "k", "other");
    assertThat(table.get("holder").scope().keys()).containsExactlyInAnyOrder("k", "other");
    unlock("holder");
    unlock("both");
    assertThat(table.memoryBytes()).isZero();
  }
}
