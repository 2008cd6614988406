package io.vedette.backup.cut;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.cut.CutAttempt.State;
import io.vedette.client.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CutAttemptTest {
  private static final Reply LOW = report("0-99", "", "");
  private static final Reply HIGH = report("100-16383", "", "");

  private final CutAttempt attempt = new CutAttempt(List.of("a", "b"), 40, true, Set.of("stuck"));

  private static Reply report(String slots, String locks, String commits) {
    List<Reply> fields = new ArrayList<>();
    Stream.of("slots", slots, "replication-id", "id", "offset", "7", "importing", "0")
        .forEach(text -> fields.add(new Reply.Text(text)));
    Stream.of("hides-other-slots", "0", "restoring", "0", "snapshot-in-progress", "0")
        .forEach(text -> fields.add(new Reply.Text(text)));
    fields.addAll(List.of(new Reply.Text("locks"), ids(locks)));
    fields.addAll(List.of(new Reply.Text("commits"), ids(commits)));
    return new Reply.Many(fields);
  }

  private static Reply ids(String lines) {
    return new Reply.Many(lines.lines().<Reply>map(Reply.Text::new).toList());
  }

  private State round(Reply a, Reply b) {
    attempt.onReplies(Map.of("a", a, "b", b), 1000);
    return attempt.state();
  }

  private void advanceTo(State state) {
    while (attempt.state() != state) {
      assertThat(round(LOW, HIGH)).isNotEqualTo(State.FAILED);
    }
  }

  @Test
  void writesPauseOnlyAfterEveryCommitIsApplied() {
    advanceTo(State.DRAINING);
    assertThat(round(report("0-99", "", "t1"), report("100-16383", "t1", "")))
        .isEqualTo(State.DRAINING);
    // t2 is prepared but not committed, so it has changed no data.
    assertThat(round(report("0-99", "", "t1"), report("100-16383", "t2", "")))
        .isEqualTo(State.PAUSING);
    advanceTo(State.DONE);
    assertThat(attempt.cut().shards()).extracting(ShardPosition::shard).containsExactly("a", "b");
  }

  @Test
  void anUnavailableShardFailsTheAttemptBeforeAnyMasterWaits() {
    assertThat(round(LOW, new Reply.Failure("connection refused"))).isEqualTo(State.FAILED);
    assertThat(attempt.failure()).isEqualTo("b: connection refused");
  }

  @Test
  void aKnownStuckTransactionFailsTheAttemptBeforeWritesArePaused() {
    assertThat(round(report("0-99", "", "stuck"), report("100-16383", "stuck", "")))
        .isEqualTo(State.FAILED);
    assertThat(attempt.partialTransactions()).containsExactly("stuck");
    assertThat(attempt.hasTimedOut()).isFalse();
  }

  @Test
  void aShardWithoutSlotsIsNotNeeded() {
    round(report("0-16383", "", ""), new Reply.Failure("connection refused"));
    assertThat(attempt.state()).isEqualTo(State.BLOCKING);
    assertThat(attempt.shards()).containsExactly("a");
  }

  @Test
  void slotsWithTwoOwnersFailTheAttempt() {
    advanceTo(State.PAUSING);
    assertThat(round(report("0-199", "", ""), HIGH)).isEqualTo(State.FAILED);
  }

  @Test
  void aMasterThatResumedEarlyInvalidatesTheCut() {
    advanceTo(State.RESUMING);
    assertThat(round(LOW, new Reply.Failure("TIMEOUT too long"))).isEqualTo(State.FAILED);
    assertThat(attempt.hasTimedOut()).isTrue();
  }

  private static Reply withRules(Reply report, String rules) {
    List<Reply> fields = new ArrayList<>(report.items());
    fields.addAll(List.of(new Reply.Text("placement"), new Reply.Text(rules)));
    return new Reply.Many(fields);
  }

  @Test
  void aCutHasTheRulesOfItsInstant() {
    advanceTo(State.PAUSING);
    assertThat(round(withRules(LOW, "rq:"), withRules(HIGH, "rq:"))).isEqualTo(State.RESUMING);
    assertThat(attempt.cut().placement().rules()).containsExactly("rq:");
  }

  @Test
  void mastersWithDifferentRulesFailTheAttempt() {
    advanceTo(State.PAUSING);
    assertThat(round(withRules(LOW, "rq:"), HIGH)).isEqualTo(State.FAILED);
  }
}
