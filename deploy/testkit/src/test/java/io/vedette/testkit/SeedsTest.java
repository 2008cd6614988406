package io.vedette.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SeedsTest {
  private final Properties original = (Properties) System.getProperties().clone();

  @BeforeEach
  void clearOptions() {
    System.clearProperty("vedette.seed");
    System.clearProperty("sim.seeds");
    System.clearProperty("sim.percent");
  }

  @AfterEach
  void restoreOptions() {
    System.setProperties(original);
  }

  @Test
  void fixedSeedsEndWithTheRegressionSeedsOfTheCallingClass() {
    assertThat(Seeds.one(7)).isEqualTo(7);
    assertThat(Seeds.range(5, 2)).containsExactly(5, 6, 42);
  }

  @Test
  void theSeedPropertyReplacesTheFixedSeeds() {
    System.setProperty("vedette.seed", "900");
    assertThat(Seeds.one()).isEqualTo(900);
    assertThat(Seeds.range(50)).containsExactly(900);
    System.setProperty("sim.seeds", "2");
    assertThat(Seeds.range(50)).containsExactly(900, 901);
  }

  @Test
  void aShareOfTheSeedsIsNeverEmptyAndKeepsTheRegressionSeeds() {
    System.setProperty("sim.percent", "10");
    assertThat(Seeds.range(5, 20)).containsExactly(5, 6, 42);
    assertThat(Seeds.range(5, 3)).containsExactly(5, 42);
  }

  @Test
  void aMistypedSeedIsRejected() {
    System.setProperty("vedette.seed", "9o0");
    assertThatThrownBy(Seeds::one).hasMessage("-Dvedette.seed must be an integer: 9o0");
  }
}
