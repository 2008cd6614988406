package io.vedette.tests.process;

import io.vedette.testkit.Checkout;
import io.vedette.testkit.worker.TestClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails every system test if the jars are older than the sources. An IDE compiles only classes, so
 * the processes of a test would run the code of an earlier build. JUnit loads this extension as a
 * service.
 */
public final class StaleJarCheck implements BeforeAllCallback {
  private static final String ADVICE =
      "; system tests run the jars, so build them first: deploy/vedette --version";

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    Class<?> test = context.getRequiredTestClass();
    if (!test.isMemberClass()
        && TestClass.isSystemTest(test.getName())
        && !Boolean.getBoolean("test.jars.current")) {
      requireCurrentJars(Checkout.root());
    }
  }

  static void requireCurrentJars(Path checkout) throws IOException {
    // A build leaves an unchanged jar alone, so the launcher's marker counts as well.
    long builtMs =
        find(checkout.resolve("deploy/target"), 2, "{.built,vedette-*.jar,lib/vedette-*.jar}")
            .stream()
            .mapToLong(file -> file.toFile().lastModified())
            .max()
            .orElseThrow(
                () -> new IllegalStateException("deploy/target contains no jars" + ADVICE));
    for (Path sources : find(checkout, 4, "{protocol,node,sentinel,deploy}/{,*/}src/main")) {
      if (sources.startsWith(checkout.resolve("deploy/testkit"))) {
        continue;
      }
      for (Path file : find(sources, Integer.MAX_VALUE, "**/[!.]*")) {
        if (Files.isRegularFile(file) && file.toFile().lastModified() > builtMs) {
          throw new IllegalStateException(
              checkout.relativize(file) + " is newer than the jars" + ADVICE);
        }
      }
    }
  }

  private static List<Path> find(Path directory, int depth, String glob) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    PathMatcher matcher = directory.getFileSystem().getPathMatcher("glob:" + glob);
    try (Stream<Path> files = Files.walk(directory, depth)) {
      return files.filter(file -> matcher.matches(directory.relativize(file))).toList();
    }
  }
}
