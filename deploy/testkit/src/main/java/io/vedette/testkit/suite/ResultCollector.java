package io.vedette.testkit.suite;

import io.vedette.testkit.suite.TestResult.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.platform.commons.util.ExceptionUtils;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Collects JUnit's results, and writes each test's start and duration among its output. */
final class ResultCollector implements TestExecutionListener {
  private static final int MAX_NAME_LENGTH = 200;

  private final List<TestResult> results = new ArrayList<>();
  private final Map<TestIdentifier, Long> startNanos = new HashMap<>();

  List<TestResult> results() {
    return results;
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    startNanos.put(test, System.nanoTime());
    if (test.isTest()) {
      System.out.println("=== started " + nameOf(test));
    }
  }

  @Override
  public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
    entry.getKeyValuePairs().forEach((key, value) -> System.out.println(key + ": " + value));
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    add(test, Status.SKIPPED, reason, 0);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos.remove(test));
    Throwable cause = result.getThrowable().orElse(null);
    switch (result.getStatus()) {
      case SUCCESSFUL -> {
        if (test.isTest()) {
          add(test, Status.PASSED, "", elapsedMs);
        }
      }
      case ABORTED -> {
        String reason = cause == null ? "" : String.valueOf(cause.getMessage());
        add(test, Status.SKIPPED, reason.replaceFirst("^Assumption failed: ", ""), elapsedMs);
      }
      case FAILED -> {
        String trace = cause == null ? "" : ExceptionUtils.readStackTrace(cause);
        add(test, Status.FAILED, trace, elapsedMs);
      }
    }
  }

  private void add(TestIdentifier test, Status status, String detail, long elapsedMs) {
    TestResult result = new TestResult(nameOf(test), status, detail);
    results.add(result);
    String verdict = status.name().toLowerCase(Locale.ROOT);
    System.out.println("=== " + verdict + " in " + elapsedMs + " ms " + result.name());
    detail.lines().forEach(System.out::println);
  }

  private static String nameOf(TestIdentifier test) {
    String name =
        switch (test.getSource().orElse(null)) {
          case MethodSource method -> {
            boolean isInvocation =
                test.getUniqueIdObject().getLastSegment().getValue().startsWith("#");
            yield simpleName(method.getClassName())
                + "#"
                + method.getMethodName()
                + (isInvocation ? " " + test.getDisplayName() : "");
          }
          case ClassSource type -> simpleName(type.getClassName());
          case null, default -> test.getDisplayName();
        };
    return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH))
        .replaceAll("\\p{Cntrl}", " ");
  }

  private static String simpleName(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
