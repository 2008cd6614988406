package io.vedette.testkit.explore;

import io.vedette.testkit.Seeds;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * A test method that may take a seed.
 *
 * @param module the directory of its Maven module
 */
record ExploredTest(String module, String className, String method, String parameterTypes) {
  private static final Path CLASSES = Path.of("target", "test-classes");

  /** Finds the test methods of all simulations, and of the unit tests that use seeds. */
  static List<ExploredTest> findAll() throws IOException {
    Launcher launcher = LauncherFactory.create();
    List<ExploredTest> tests = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      Path root = Path.of(entry).toAbsolutePath();
      if (root.endsWith(CLASSES) && Files.isDirectory(root)) {
        Path module = Path.of("").toAbsolutePath().relativize(root.getParent().getParent());
        tests.addAll(methodsOf(launcher, module.toString(), classesIn(root)));
      }
    }
    return tests;
  }

  private static List<String> classesIn(Path root) throws IOException {
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted().toList()) {
        String name = root.relativize(file).toString().replace(File.separatorChar, '.');
        boolean isOwn = name.startsWith(Seeds.class.getPackageName());
        if (name.matches(".*Sim(Test|IT)\\.class")
            || name.endsWith("Test.class") && !isOwn && usesSeeds(file)) {
          names.add(name.replaceFirst("\\.class$", ""));
        }
      }
    }
    return names;
  }

  /** A class file contains the names of the classes that it uses. */
  private static boolean usesSeeds(Path classFile) throws IOException {
    String content = Files.readString(classFile, StandardCharsets.ISO_8859_1);
    return content.contains(Seeds.class.getName().replace('.', '/'))
        || content.contains("net/jqwik/api/Property");
  }

  private static List<ExploredTest> methodsOf(
      Launcher launcher, String module, List<String> classes) {
    TestPlan plan =
        launcher.discover(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(classes.stream().map(DiscoverySelectors::selectClass).toList())
                .build());
    return plan.getRoots().stream()
        .flatMap(engine -> plan.getDescendants(engine).stream())
        .flatMap(test -> test.getSource().stream())
        .filter(MethodSource.class::isInstance)
        .map(MethodSource.class::cast)
        .map(
            it ->
                new ExploredTest(
                    module, it.getClassName(), it.getMethodName(), it.getMethodParameterTypes()))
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
    return String.format(
        Locale.ROOT,
        "mvn -pl %s -am test -Dtest='%s' -D%s=%s",
        module,
        name(),
        Seeds.SEED_PROPERTY,
        seed);
  }
}
