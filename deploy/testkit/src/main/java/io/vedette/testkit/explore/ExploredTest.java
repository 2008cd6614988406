package io.vedette.testkit.explore;

import io.vedette.testkit.Seeds;
import io.vedette.testkit.worker.TestClass;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A test method that may take a seed. */
record ExploredTest(String className, String method, String parameterTypes) {
  /** Finds the test methods of all simulations, and of the unit tests that use seeds. */
  static List<ExploredTest> findAll() throws IOException {
    List<String> classes = new ArrayList<>();
    for (TestClass test : TestClass.findAll()) {
      boolean isOwn = test.name().startsWith(Seeds.class.getPackageName());
      if (test.isSimulation() || !test.isSystemTest() && !isOwn && usesSeeds(test.file())) {
        classes.add(test.name());
      }
    }
    return methodsOf(classes);
  }

  /** A class file contains the names of the classes that it uses. */
  private static boolean usesSeeds(Path classFile) throws IOException {
    String content = Files.readString(classFile, StandardCharsets.ISO_8859_1);
    return content.contains(Seeds.class.getName().replace('.', '/'))
        || content.contains("net/jqwik/api/Property");
  }

  private static List<ExploredTest> methodsOf(List<String> classes) {
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(classes.stream().map(DiscoverySelectors::selectClass).toList())
                    .build());
    return plan.getRoots().stream()
        .flatMap(engine -> plan.getDescendants(engine).stream())
        .flatMap(test -> test.getSource().stream())
        .filter(MethodSource.class::isInstance)
        .map(MethodSource.class::cast)
        .map(it ->
            new ExploredTest(it.getClassName(), it.getMethodName(), it.getMethodParameterTypes()))
        .toList();
  }

  String simpleClassName() {
    return className.substring(className.lastIndexOf('.') + 1);
  }

  String name() {
    return simpleClassName() + "#" + method;
  }

  /** Returns the name by which JUnit selects the method. */
  String selector() {
    return className + "#" + method + "(" + parameterTypes + ")";
  }

  String replayCommand(long seed) {
    return "deploy/vedette test '" + name() + "' -D" + Seeds.SEED_PROPERTY + "=" + seed;
  }
}
