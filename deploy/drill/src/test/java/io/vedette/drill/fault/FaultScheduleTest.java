package io.vedette.drill.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.fault.FaultSchedule.Injection;
import io.vedette.drill.fault.FaultSchedule.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FaultScheduleTest {
  private static final List<ChaosFault> ALL = List.of(ChaosFault.values());

  private static List<Step> steps(long seed, List<ChaosFault> kinds, int count) {
    return Stream.generate(new FaultSchedule(seed, kinds, 3)::next).limit(count).toList();
  }

  @Test
  void theSeedDeterminesTheSchedule() {
    assertThat(steps(1, ALL, 50))
        .isEqualTo(steps(1, ALL.reversed(), 50))
        .isNotEqualTo(steps(2, ALL, 50));
  }

  @Test
  void everyKindOccursBeforeAnyRepeats() {
    assertThat(steps(1, ALL, ALL.size()).stream().map(step -> step.injections().getFirst().kind()))
        .containsExactlyInAnyOrderElementsOf(ALL);
  }

  @Test
  void injectsOnlySelectedKinds() {
    assertThat(steps(1, List.of(ChaosFault.KILL_PROXY), 50))
        .flatMap(Step::injections)
        .allMatch(one -> one.kind() == ChaosFault.KILL_PROXY);
  }

  @Test
  void faultsThatAffectCopiesNeverOverlap() {
    assertThat(steps(1, ALL, 500))
        .filteredOn(step -> step.injections().size() > 1)
        .flatMap(Step::injections)
        .map(Injection::kind)
        .containsOnly(
            ChaosFault.PAUSE_PROXY,
            ChaosFault.KILL_PROXY,
            ChaosFault.REFUSE_WRITES,
            ChaosFault.PAUSE_WRITES);
  }
}
