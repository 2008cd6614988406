package io.vedette.testkit.explore;

import java.io.Serializable;

/** The outcome of one test method with one seed. */
sealed interface SeedResult extends Serializable {
  /**
   * The test has passed or was skipped.
   *
   * @param fixedSeeds how many seeds the test runs by default; 0 if it takes no seed
   */
  record Passed(int fixedSeeds) implements SeedResult {}

  /** The test has failed, hung or ended its JVM. */
  record Failed(String message) implements SeedResult {}

  /** The exploration ended before the test did. */
  record Unfinished() implements SeedResult {}
}
