package io.vedette.testkit.explore;

import io.vedette.testkit.Seeds;
import io.vedette.testkit.worker.WorkerProtocol;
import java.io.IOException;
import java.io.Serializable;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The main class of an exploration's worker JVM, which runs one test method with one seed. */
final class SeedRunner {
  /** Selects a test method, by JUnit's name for it, and a seed. */
  record Request(String method, long seed) implements Serializable {}

  private SeedRunner() {}

  static void main() throws IOException {
    Launcher launcher = LauncherFactory.create();
    WorkerProtocol.serve(Request.class, request -> run(launcher, request));
  }

  private static SeedResult run(Launcher launcher, Request request) {
    System.setProperty(Seeds.SEED_PROPERTY, Long.toString(request.seed()));
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    launcher.execute(
        LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectMethod(request.method()))
            .build(),
        listener);
    int fixedSeeds = Seeds.takeLargestRequest();
    return listener.getSummary().getFailures().stream()
        .findFirst()
        .map(it -> it.getTestIdentifier().getDisplayName() + ": " + describe(it.getException()))
        .<SeedResult>map(SeedResult.Failed::new)
        .orElse(new SeedResult.Passed(fixedSeeds));
  }

  private static String describe(Throwable failure) {
    return failure.getCause() == null
        ? failure.toString()
        : failure + "\ncaused by " + describe(failure.getCause());
  }
}
