package io.vedette.lint;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Loads the Java sources of all modules for the lint tests. */
final class SourceTree {
  private static final Path TOP = Path.of("").toAbsolutePath();

  /** The directory of the lint rules, which the root Maven project runs. */
  private static final Path RULES = TOP.resolve("deploy/rules");

  /** The search depth for modules, which is enough for {@code deploy/bench/pom.xml}. */
  private static final int MODULE_DEPTH = 3;

  private SourceTree() {}

  /** One source file: its path below the checkout with {@code /} between names, and its lines. */
  record Source(Path file, String path, List<String> lines) {
    boolean isTest() {
      return ("/" + path).contains("/src/test/");
    }

    String simpleName() {
      String name = file.getFileName().toString();
      return name.substring(0, name.length() - ".java".length());
    }

    String packageName() {
      return path.replaceFirst(".*?src/(main|test)/java/", "")
          .replaceFirst("/[^/]*$", "")
          .replace('/', '.');
    }

    /** Path and number of each line in which the pattern is found. */
    Stream<String> linesWith(Pattern pattern) {
      return IntStream.range(0, lines.size())
          .filter(i -> pattern.matcher(lines.get(i)).find())
          .mapToObj(i -> path + ":" + (i + 1));
    }

    String text() {
      return String.join("\n", lines);
    }
  }

  /** Returns the directories with a pom.xml, with {@link #RULES} in place of the root. */
  private static List<Path> modules() throws IOException {
    try (Stream<Path> files =
        Files.find(TOP, MODULE_DEPTH, (file, _) -> file.endsWith("pom.xml"))) {
      return files
          .map(Path::getParent)
          .map(directory -> directory.equals(TOP) ? RULES : directory)
          .sorted()
          .toList();
    }
  }

  /** All sources, main and test, in path order. */
  static List<Source> all() {
    List<Source> found = new ArrayList<>();
    try {
      for (Path module : modules()) {
        try (Stream<Path> files = Files.walk(module.resolve("src"))) {
          for (Path file : files.filter(f -> f.toString().endsWith(".java")).sorted().toList()) {
            String path = TOP.relativize(file).toString().replace('\\', '/');
            found.add(new Source(file, path, Files.readAllLines(file)));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }
}
