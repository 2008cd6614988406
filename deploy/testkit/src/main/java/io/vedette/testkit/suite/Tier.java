package io.vedette.testkit.suite;

import io.vedette.testkit.worker.TestClass;
import java.time.Duration;

/**
 * Selects tests by their JUnit tags. Each tier includes the previous one. A {@code *Test} starts in
 * the quick tier and an {@code *IT} in the full tier, unless it is tagged with the name of another.
 */
enum Tier {
  /** Runs before each commit. */
  QUICK(10, Duration.ofMinutes(10)),
  /** Runs in CI. */
  FULL(100, Duration.ofMinutes(20)),
  /** Runs every night and before a release. */
  RELEASE(100, Duration.ofMinutes(90));

  /** The share of each loop's fixed seeds that runs. */
  final int seedPercent;

  /** The time after which a class counts as hung. */
  final Duration classTimeout;

  Tier(int seedPercent, Duration classTimeout) {
    this.seedPercent = seedPercent;
    this.classTimeout = classTimeout;
  }

  /** Returns the tag expression that selects this tier's tests in a class. */
  String tagExpression(TestClass test) {
    return switch (this) {
      case QUICK -> test.name().endsWith("IT") ? "quick" : "!full & !release";
      case FULL -> "!release";
      case RELEASE -> "any() | none()";
    };
  }
}
