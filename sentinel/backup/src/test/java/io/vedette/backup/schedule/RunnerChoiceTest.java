package io.vedette.backup.schedule;

import static io.vedette.backup.schedule.RunnerChoice.State.INELIGIBLE;
import static io.vedette.backup.schedule.RunnerChoice.State.RUNNING;
import static io.vedette.backup.schedule.RunnerChoice.State.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.schedule.RunnerChoice.Peer;
import io.vedette.backup.schedule.RunnerChoice.State;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RunnerChoiceTest {
  /** Lets three sentinels decide at once, several times. The first has the lowest address. */
  private static List<State> settle(List<State> start, int ineligible) {
    List<State> states = start;
    for (int round = 0; round < 4; round++) {
      List<State> seen = states;
      states =
          IntStream.range(0, 3)
              .mapToObj(i -> RunnerChoice.next(seen.get(i), i != ineligible, peersOf(i, seen)))
              .toList();
    }
    return states;
  }

  private static List<Peer> peersOf(int self, List<State> states) {
    return IntStream.range(0, 3)
        .filter(i -> i != self)
        .mapToObj(i -> new Peer(i < self, states.get(i)))
        .toList();
  }

  @Test
  void everyInitialStateConvergesToExactlyOneRunner() {
    State[] all = State.values();
    for (int i = 0; i < 27; i++) {
      List<State> start = List.of(all[i % 3], all[i / 3 % 3], all[i / 9]);
      for (int ineligible = -1; ineligible < 3; ineligible++) {
        assertThat(settle(start, ineligible)).as("from %s", start).containsOnlyOnce(RUNNING);
      }
    }
  }

  @Test
  void theLowestEligibleSentinelTakesOver() {
    assertThat(settle(List.of(RUNNING, STANDBY, STANDBY), 0))
        .containsExactly(INELIGIBLE, RUNNING, STANDBY);
  }

  @Test
  void aReturningSentinelDoesNotInterruptTheJob() {
    assertThat(settle(List.of(INELIGIBLE, RUNNING, STANDBY), -1))
        .containsExactly(STANDBY, RUNNING, STANDBY);
  }
}
