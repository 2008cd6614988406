package io.vedette.testkit.worker;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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
    return name.endsWith("IT") && !isSimulation();
  }

  /** Returns whether the class is a system test that needs the machine to itself. */
  public boolean isIsolated() {
    try {
      return isSystemTest()
          && Class.forName(name, false, getClass().getClassLoader())
              .isAnnotationPresent(Isolated.class);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }
}
