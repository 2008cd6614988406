package io.vedette.tests.simulation.workload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Checks read-your-writes and monotonic reads on one connection that appends unique values to
 * lists. The operations must be recorded in the order of their commands.
 */
final class SessionChecker {
  private sealed interface Step {}

  private record Append(String key, String value, boolean isTransaction) implements Step {}

  private record Read(String key, List<String> values, long atMs) implements Step {}

  private final BiConsumer<SimViolation.Kind, String> report;
  private final List<Step> steps = new ArrayList<>();

  SessionChecker(BiConsumer<SimViolation.Kind, String> report) {
    this.report = report;
  }

  void onAppend(String key, String value, boolean isTransaction) {
    steps.add(new Append(key, value, isTransaction));
  }

  void onRead(String key, List<String> values, long atMs) {
    steps.add(new Read(key, values, atMs));
  }

  /**
   * @param lists the final content of every key
   * @param isLossless whether all values must survive; otherwise, only those that did are checked
   */
  void check(Map<String, List<String>> lists, boolean isLossless) {
    Map<String, Set<String>> known = new HashMap<>();
    for (Step step : steps) {
      switch (step) {
        case Append append -> {
          // Without confirmation, a replaced master serves reads, but not transactions.
          if ((isLossless || !append.isTransaction)
              && !known.computeIfAbsent(append.key, _ -> new LinkedHashSet<>()).add(append.value)) {
            report.accept(SimViolation.Kind.SESSION_GUARANTEE, "a read saw the later " + append);
          }
        }
        case Read read -> {
          Set<String> earlier = known.computeIfAbsent(read.key, _ -> new LinkedHashSet<>());
          checkRead(read, earlier, lists.get(read.key), isLossless);
          earlier.addAll(read.values);
        }
      }
    }
    known.forEach((key, values) -> {
      if (isLossless && !new HashSet<>(lists.get(key)).containsAll(values)) {
        report.accept(SimViolation.Kind.LOST_WRITE, key + " lost some of " + values);
      }
    });
  }

  private void checkRead(Read read, Set<String> earlier, List<String> last, boolean isLossless) {
    Set<String> present = new HashSet<>(read.values);
    for (String value : earlier) {
      if (!present.contains(value) && (isLossless || last.contains(value))) {
        report.accept(
            SimViolation.Kind.SESSION_GUARANTEE,
            read + " lacks " + value + ", which its connection had written or read");
      }
    }
  }
}
