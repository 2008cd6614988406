package io.vedette.testkit.explore;

import io.vedette.testkit.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * The main class of a worker JVM. For each input line {@code SEED METHOD}, it runs the test method
 * with that seed and prints one line with the result.
 */
final class SeedRunner {
  static final String PASSED = "passed ";
  static final String FAILED = "failed ";

  /** Replaces the line breaks in the message of a failure. */
  static final char LINE_BREAK = '\0';

  private SeedRunner() {}

  static void main() throws IOException {
    // A hung test must not outlive the exploration.
    ProcessHandle.current()
        .parent()
        .ifPresent(parent -> parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
    PrintStream results = System.out;
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    // The workers share a directory, so they must not write jqwik's file of failures.
    System.setProperty("jqwik.database", "");
    Launcher launcher = LauncherFactory.create();
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] fields = line.split(" ", 2);
      System.setProperty(Seeds.SEED_PROPERTY, fields[0]);
      Optional<String> failure = run(launcher, fields[1]);
      int fixedSeeds = Seeds.takeLargestRequest();
      results.println(
          failure
              .map(text -> FAILED + text.replaceAll("\\R", String.valueOf(LINE_BREAK)))
              .orElse(PASSED + fixedSeeds));
    }
  }

  private static Optional<String> run(Launcher launcher, String method) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    launcher.execute(
        LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectMethod(method))
            .build(),
        listener);
    return listener.getSummary().getFailures().stream()
        .findFirst()
        .map(it -> it.getTestIdentifier().getDisplayName() + ": " + describe(it.getException()));
  }

  private static String describe(Throwable failure) {
    return failure.getCause() == null
        ? failure.toString()
        : failure + "\ncaused by " + describe(failure.getCause());
  }
}
