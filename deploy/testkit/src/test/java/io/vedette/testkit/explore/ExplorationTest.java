package io.vedette.testkit.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExplorationTest {
  private static final ExploredTest LARGE = new ExploredTest("a.LargeSimTest", "run", "");
  private static final ExploredTest SMALL = new ExploredTest("a.SmallSimTest", "run", "");

  private final Exploration exploration = new Exploration(List.of(LARGE, SMALL));

  @Test
  void testsGetNewSeedsInProportionToTheirFixedOnes() {
    run(22, new SeedResult.Passed(10), new SeedResult.Passed(1));
    assertThat(exploration.summary())
        .endsWith(
            "     20       0  LargeSimTest",
            "      2       0  SmallSimTest",
            "22 seeds run, 0 failed");
  }

  @Test
  void aTestThatTakesNoSeedRunsOnceAndIsNotListed() {
    run(10, new SeedResult.Passed(1), new SeedResult.Passed(0));
    assertThat(exploration.summary())
        .endsWith("      9       0  LargeSimTest", "9 seeds run, 0 failed");
  }

  @Test
  void aTestStopsAtItsFailureLimitWhileTheRemainingTestsContinue() {
    run(30, new SeedResult.Passed(1), new SeedResult.Failed("lost a write"));
    assertThat(exploration.hasFailures()).isTrue();
    assertThat(exploration.summary())
        .contains(
            "30 seeds run, " + Exploration.MAX_FAILURES_PER_TEST + " failed",
            "replay: deploy/vedette test 'SmallSimTest#run' -Dvedette.seed=1");
  }

  private void run(int seeds, SeedResult ofLarge, SeedResult ofSmall) {
    for (int seed = 0; seed < seeds; seed++) {
      ExploredTest test = exploration.startNext().orElseThrow();
      exploration.record(test, seed, Map.of(LARGE, ofLarge, SMALL, ofSmall).get(test));
    }
  }
}
