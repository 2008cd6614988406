package io.vedette.sentinel.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.control.message.ClusterChange.Kind;
import io.vedette.control.message.ClusterChange.Step;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.history.ChangeHistory;
import io.vedette.sentinel.history.HistoryEntry;
import java.util.List;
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
  void listsFailoversInQuickSuccessionWithTheirOwnSteps() {
    add(1_250, Kind.FAILOVER, "a -> b");
    add(2_000, Kind.HANDOVER, "b -> a");
    assertThat(view.latest())
        .extracting(FailoverHistory.Failover::title, FailoverHistory.Failover::atMs)
        .containsExactly(tuple("shard-0: b -> a", 1_750L), tuple("shard-0: a -> b", 1_000L));
    assertThat(view.latest().getLast().steps())
        .extracting(FailoverHistory.Step::afterMs, FailoverHistory.Step::turn)
        .containsExactly(tuple(0L, false), tuple(250L, true));
  }

  @Test
  void listsOtherChangesOnlyAsEvents() {
    add(1_000, Kind.VOTER, "c excluded");
    assertThat(view.latest()).isEmpty();
    assertThat(view.events().getFirst())
        .containsEntry("kind", "voter")
        .containsEntry("cause", "a crash");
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
  void limitsTheNumberOfEntries() {
    for (int i = 0; i < 3 * FailoverHistory.MAX_ENTRIES; i++) {
      add(i, Kind.FAILOVER, "a -> node-" + i);
    }
    assertThat(view.latest()).hasSize(FailoverHistory.MAX_ENTRIES).hasSameSizeAs(view.events());
    assertThat(view.latest().getFirst().title()).endsWith("node-59");
  }
}
