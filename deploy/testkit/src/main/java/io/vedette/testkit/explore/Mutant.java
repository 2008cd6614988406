package io.vedette.testkit.explore;

import io.vedette.testkit.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A planted bug: one replacement in the source of one class. {@code deploy/tests/mutants.txt}
 * describes the file format.
 *
 * @param coveredBy the rule that makes the mutant harmless; empty if it must be found
 */
record Mutant(
    String name, String className, String original, String replacement, String coveredBy) {
  static final String FILE = "deploy/tests/mutants.txt";

  private static final Pattern BLOCK =
      Pattern.compile("([\\w-]+): .*\n([\\w.]+)\n- (.+)\n\\+(.*)(?:\ncovered: (.+))?");

  static List<Mutant> parseAll(String text) {
    String blocks =
        text.lines()
            .filter(line -> !line.startsWith("#"))
            .map(String::strip)
            .collect(Collectors.joining("\n"));
    return Stream.of(blocks.strip().split("\n\n+")).map(Mutant::parse).toList();
  }

  private static Mutant parse(String block) {
    Matcher parts = BLOCK.matcher(block);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "this mutant does not have the format of " + FILE + ":\n" + block);
    }
    return new Mutant(
        parts.group(1),
        parts.group(2),
        parts.group(3),
        parts.group(4),
        Objects.requireNonNullElse(parts.group(5), ""));
  }

  /** Returns the source of the class with the bug. */
  String source() throws IOException {
    String regex =
        Stream.of(original.split("\\s+")).map(Pattern::quote).collect(Collectors.joining("\\s+"));
    Matcher matcher = Pattern.compile(regex).matcher(Files.readString(sourceFile()));
    long count = matcher.results().count();
    if (count != 1) {
      throw new IllegalArgumentException(
          name
              + ": '"
              + original
              + "' occurs "
              + count
              + " times in "
              + className
              + " instead of once");
    }
    return matcher.replaceFirst(Matcher.quoteReplacement(replacement));
  }

  private Path sourceFile() throws IOException {
    String file = "src/main/java/" + className.replace('.', '/') + ".java";
    try (Stream<Path> modules = Files.walk(Checkout.root(), 2)) {
      return modules
          .map(module -> module.resolve(file))
          .filter(Files::exists)
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException(name + ": no module has " + file));
    }
  }

  /** Compiles the class with the bug into a directory. The checkout's sources stay as they are. */
  void compileTo(Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve(sourceFile().getFileName()), source());
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    if (ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, "-proc:none", "-d", directory.toString(), file.toString())
        != 0) {
      throw new IllegalArgumentException(
          name + " does not compile: " + errors.toString(StandardCharsets.UTF_8));
    }
  }
}
