package io.vedette.testkit.suite;

import io.vedette.testkit.worker.TestClass;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Estimates the durations of test classes from {@code test-durations.txt}. */
record ExpectedDurations(Map<String, Long> secondsByClass) {
  static final String FILE = "test-durations.txt";

  /** Shorter classes are not listed. */
  static final long MIN_SECONDS = 5;

  /** A new system test probably starts a cluster. */
  private static final long UNLISTED_SYSTEM_TEST_SECONDS = MIN_SECONDS;

  static ExpectedDurations read() throws IOException {
    try (InputStream in = ExpectedDurations.class.getResourceAsStream(FILE)) {
      return new ExpectedDurations(
          new String(in.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.isBlank() && !line.startsWith("#"))
              .map(line -> line.strip().split("\\s+"))
              .collect(Collectors.toMap(it -> it[1], it -> Long.valueOf(it[0]), Math::max)));
    }
  }

  long totalSeconds(List<TestClass> classes) {
    return classes.stream().mapToLong(this::secondsOf).sum();
  }

  private long secondsOf(TestClass test) {
    long unlisted = test.isSystemTest() ? UNLISTED_SYSTEM_TEST_SECONDS : 0;
    return secondsByClass.getOrDefault(test.simpleName(), unlisted);
  }
}
