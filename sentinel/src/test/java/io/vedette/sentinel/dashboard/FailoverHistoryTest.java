package io.vedette.sentinel.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.control.message.ClusterChange.Kind;
import io.vedette.control.message.ClusterChange.Step;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.history.ChangeHistory;
import io.vedette.sentinel.history.HistoryEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailoverHistoryTest {
  private final ChangeHistory history = new ChangeHistory();
  private final FailoverHistory view = new FailoverHistory(history);

  private void add(long atMs, Kind kind, String description) {
    Explanation explanation =
        new Explanation("a crash", "", List.of(new Step(0, "down"), new Step(250, "switched")));
    history.add(
        new HistoryEntry(
            atMs,
            true,
            new ClusterChange(
                new TopologyVersion(atMs, 1), "shard-0", kind, description, explanation)));
  }

  @Test
  void listsTheNewestFirstWithCausesAndSteps() {
    add(1_250, Kind.FAILOVER, "a -> b");
    add(2_000, Kind.HANDOVER, "b -> a");
    FailoverHistory.Page page = view.pageUntil(Long.MAX_VALUE);
    assertThat(page.events()).extracting("change").containsExactly("b -> a", "a -> b");
    assertThat(page.events().getLast())
        .containsEntry("kind", "failover")
        .containsEntry("cause", "a crash")
        .containsEntry(
            "steps",
            List.of(
                Map.of("afterMs", 0L, "text", "down", "turn", false),
                Map.of("afterMs", 250L, "text", "switched", "turn", true)));
    assertThat(page.olderMs()).isEmpty();
  }

  @Test
  void routineChangesDoNotDisplaceAFailover() {
    add(0, Kind.FAILOVER, "a -> b");
    for (int i = 1; i <= 100; i++) {
      add(i, Kind.VOTER, "c excluded");
    }
    assertThat(view.pageUntil(Long.MAX_VALUE).events())
        .hasSize(FailoverHistory.MAX_EVENTS_PER_KIND + 1)
        .extracting("kind")
        .endsWith("voter", "failover");
  }

  @Test
  void marksCoverTheirWholeTimeSpan() {
    for (int i = 0; i < 100; i++) {
      add(i, Kind.VOTER, "change " + i);
    }
    assertThat(view.marksSince(40)).hasSize(60);
    assertThat(view.marksSince(40).getLast()).containsEntry("text", "shard-0 voter: change 40");
  }

  @Test
  void thePagesReachEveryEntryEvenIfManyHaveTheSameTime() {
    for (int i = 0; i < 200; i++) {
      add(i < 100 ? i : 100, Kind.VOTER, "change " + i);
    }
    Set<Object> seen = new HashSet<>();
    Optional<Long> untilMs = Optional.of(Long.MAX_VALUE);
    for (int pages = 0; pages < 10 && untilMs.isPresent(); pages++) {
      FailoverHistory.Page page = view.pageUntil(untilMs.get());
      page.events().forEach(event -> seen.add(event.get("change")));
      untilMs = page.olderMs();
    }
    assertThat(untilMs).isEmpty();
    assertThat(seen).hasSize(200);
  }
}
