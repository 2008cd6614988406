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

  private void lock(String id, boolean isExclusive, String... keys) {
    LockScope scope = new LockScope(Set.of(keys), isExclusive);
    queue.addLock(
        scope,
        () -> {
          granted.add(id);
          table.put(new Lock(id, "shard-0", 0, scope, false));
        });
    queue.grant();
  }

  private void unlock(String id) {
    table.remove(id);
    queue.grant();
  }

  @Test
  void readersShareButDoNotOvertakeAWriter() {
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
  void aReservationGoesFirstAndEndsIfItsCommandNeverComes() {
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
}
