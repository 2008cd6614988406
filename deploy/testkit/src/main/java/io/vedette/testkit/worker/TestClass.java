package io.vedette.testkit.worker;

import io.vedette.testkit.SharedFixture;
import java.io.File;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A compiled test class.
 *
 * @param name its fully qualified name
 */
public record TestClass(String name, Path file) {
  private static final Path CLASSES = Path.of("target", "test-classes");

  /** Finds the classes named {@code *Test} and {@code *IT} of all modules on the class path. */
  public static List<TestClass> findAll() throws IOException {
    List<TestClass> found = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      Path root = Path.of(entry);
      if (root.endsWith(CLASSES) && Files.isDirectory(root)) {
        try (Stream<Path> files = Files.walk(root)) {
          files
              .filter(file -> file.getFileName().toString().matches("\\w+(Test|IT)\\.class"))
              .sorted()
              .forEach(file -> found.add(new TestClass(nameOf(root.relativize(file)), file)));
        }
      }
    }
    return found;
  }

  private static String nameOf(Path classFile) {
    return classFile.toString().replace(File.separatorChar, '.').replaceFirst("\\.class$", "");
  }

  public String simpleName() {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  public boolean isSimulation() {
    return name.endsWith("SimTest") || name.endsWith("SimIT");
  }

  /** Returns whether the class tests real processes. */
  public boolean isSystemTest() {
    return isSystemTest(name);
  }

  public static boolean isSystemTest(String className) {
    return className.endsWith("IT") && !className.endsWith("SimIT");
  }

  /** Returns whether the class is a system test that needs the machine to itself. */
  public boolean isIsolated() {
    return isSystemTest() && load().isAnnotationPresent(Isolated.class);
  }

  /** Returns the annotation that names the {@link SharedFixture} of a system test. */
  public Optional<Annotation> sharedFixture() {
    return isSystemTest()
        ? Stream.of(load().getAnnotations())
            .filter(it -> it.annotationType().isAnnotationPresent(SharedFixture.class))
            .findFirst()
        : Optional.empty();
  }

  /** Returns the position among the classes that share a fixture. */
  public int order() {
    Order order = load().getAnnotation(Order.class);
    return order == null ? Order.DEFAULT : order.value();
  }

  private Class<?> load() {
    try {
      return Class.forName(name, false, getClass().getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }
}
