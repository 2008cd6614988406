package io.vedette.testkit.suite;

import io.vedette.testkit.worker.WorkerProtocol;
import java.io.IOException;
import java.io.Serializable;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The main class of the suite's worker JVMs, which run one test class at a time. */
final class ClassRunner {
  /**
   * Selects the tests of a class that match both a tag expression and a pattern of method names.
   */
  record Request(String className, String tagExpression, Pattern methods) implements Serializable {}

  /** A request, and whether the shared fixtures stop after it. */
  record Step(Request request, boolean endsSession) implements Serializable {}

  /** The results of one class; empty if the request selects none of its tests. */
  record Reply(List<TestResult> results) implements Serializable {}

  private LauncherSession session = LauncherFactory.openSession();

  static void main() throws IOException {
    WorkerProtocol.serve(Step.class, new ClassRunner()::run);
  }

  Reply run(Step step) {
    Reply reply = run(session.getLauncher(), step.request());
    if (step.endsSession()) {
      session.close();
      session = LauncherFactory.openSession();
    }
    return reply;
  }

  static Reply run(Launcher launcher, Request request) {
    PostDiscoveryFilter byName = test -> FilterResult.includedIf(matches(test, request.methods()));
    ResultCollector collector = new ResultCollector();
    launcher.execute(
        LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectClass(request.className()))
            .filters(TagFilter.includeTags(request.tagExpression()), byName)
            .build(),
        collector);
    return new Reply(collector.results());
  }

  private static boolean matches(TestDescriptor test, Pattern methods) {
    return !(test.getSource().orElse(null) instanceof MethodSource method)
        || methods.matcher(method.getMethodName()).matches();
  }
}
