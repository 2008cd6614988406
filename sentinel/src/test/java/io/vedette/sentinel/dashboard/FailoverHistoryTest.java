package io.vedette.sentinel.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.vedette.sentinel.dashboard.FailoverHistory.Step;
import io.vedette.sentinel.effect.SentinelEvent;
import org.junit.jupiter.api.Test;

class FailoverHistoryTest {
  private static final long APART_MS = 60_000;

  private final FailoverHistory trail = new FailoverHistory("shop");

  private void add(long atMs, String name, String payload) {
    trail.add(new SentinelEvent(name, payload), atMs);
  }

  @Test
  void recordsTheStepsOfEachFailoverFromItsFirstEvent() {
    add(1_000, "+sdown", "master shard-0 10.0.0.1 7000");
    add(1_010, "+sdown", "master shard-1 10.0.0.1 7001");
    add(1_100, "+odown", "master shard-0 10.0.0.1 7000 #quorum 2/2");
    add(1_250, "+switch-master", "shard-0 10.0.0.1 7000 10.0.0.2 7000");
    add(1_400, "+slave-reconf-done", "slave 10.0.0.3:7000 10.0.0.3 7000 @ shard-0 10.0.0.2 7000");
    add(1_250 + APART_MS, "+switch-master", "shard-0 10.0.0.2 7000 10.0.0.1 7000");

    assertThat(trail.latest())
        .extracting(FailoverHistory.Failover::title)
        .containsExactly(
            "shard-0: from 10.0.0.2:7000 to 10.0.0.1:7000",
            "shard-0: from 10.0.0.1:7000 to 10.0.0.2:7000");
    assertThat(trail.latest().getLast().steps())
        .extracting(Step::afterMs, Step::turn)
        .containsExactly(
            tuple(0L, false), tuple(100L, false), tuple(250L, true), tuple(400L, false));
  }

  @Test
  void leavesOutReplicasThatAreDownAndTheProxy() {
    add(1_000, "+sdown", "slave 10.0.0.3:7000 10.0.0.3 7000 @ shard-0 10.0.0.2 7000");
    add(1_000, "+switch-master", "shop 10.0.0.1 6379 10.0.0.2 6379");
    assertThat(trail.latest()).isEmpty();
  }

  @Test
  void limitsTheNumberOfEntries() {
    for (int i = 0; i < 3 * FailoverHistory.MAX_ENTRIES; i++) {
      add(i * APART_MS, "+switch-master", "shard-" + i + " a 1 b 2");
    }
    assertThat(trail.latest()).hasSize(FailoverHistory.MAX_ENTRIES);
    assertThat(trail.latest().getFirst().title()).startsWith("shard-59");
  }
}
