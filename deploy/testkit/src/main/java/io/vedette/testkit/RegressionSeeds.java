package io.vedette.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Reads the seeds that have found a fault from {@code regression-seeds.txt}. */
final class RegressionSeeds {
  private record Entry(String testClass, long seed) {}

  private static final List<Entry> ENTRIES = read();

  private RegressionSeeds() {}

  /** Searches the whole stack, because a test may request its seeds through another class. */
  static LongStream ofCallingTest() {
    Set<String> callers =
        StackWalker.getInstance()
            .walk(frames ->
                frames
                    .map(frame -> frame.getClassName().replaceAll(".*\\.|\\$.*", ""))
                    .collect(Collectors.toSet()));
    return ENTRIES.stream()
        .filter(entry -> callers.contains(entry.testClass()))
        .mapToLong(Entry::seed);
  }

  private static List<Entry> read() {
    try (InputStream in = RegressionSeeds.class.getResourceAsStream("regression-seeds.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.strip().split("\\s+"))
          .map(fields -> new Entry(fields[0], Long.parseLong(fields[1])))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
