package io.vedette.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that no code formats text or converts case with the default locale; it must use {@link
 * Locale#ROOT}. In a Persian locale, {@code %d} produces digits that are invalid in files and
 * replies. In a Turkish locale, {@code "INFO"} in lower case is not {@code "info"}.
 */
class LocaleTest {
  /** {@code owner.name descriptor} of the methods whose result depends on the default locale. */
  private static final Pattern FOLLOWS_PROCESS =
      Pattern.compile(
          String.join(
              "|",
              "java/lang/String\\.(formatted|format \\(Ljava/lang/String;\\[).*",
              "java/lang/String\\.to(Lower|Upper)Case \\(\\).*",
              "java/(io/Print(Stream|Writer)|io/Console|util/Formatter)"
                  + "\\.(format|printf) \\(Ljava/lang/String;.*",
              "java/util/(Scanner|Formatter)\\.<init> (?!.*Ljava/util/Locale;).*",
              "java/util/Locale\\.getDefault .*",
              "java/text/\\w+\\.(<init>|get\\w*Instance|format \\(Ljava/lang/String;\\[)"
                  + "(?!.*(Ljava/util/Locale;|Ljava/text/DecimalFormatSymbols;)).*",
              "java/time/format/DateTimeFormatter\\.ofPattern (?!.*Ljava/util/Locale;).*",
              "java/time/format/DateTimeFormatterBuilder\\.toFormatter \\(\\).*"));

  @Test
  void noClassCallsAMethodThatUsesTheDefaultLocale() throws IOException {
    TreeSet<String> found = new TreeSet<>();
    for (Path directory : classDirectories()) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
          found.addAll(callsOf(ClassFile.of().parse(file)));
        }
      }
    }
    assertThat(found).isEmpty();
  }

  /** Where the build put the classes of all modules, main and test. */
  private static List<Path> classDirectories() throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path module : Modules.directories()) {
      addClasses(module, "src/main/java", "target/classes", found);
      addClasses(module, "src/test/java", "target/test-classes", found);
    }
    return found;
  }

  private static void addClasses(Path module, String sources, String built, List<Path> found) {
    Path classes = module.resolve(built);
    if (Files.isDirectory(classes)) {
      found.add(classes);
    } else if (Files.isDirectory(module.resolve(sources))) {
      throw new IllegalStateException(classes + " is missing: build with 'mvn test', or with -am");
    }
  }

  private static List<String> callsOf(ClassModel type) {
    TreeSet<String> calls = new TreeSet<>();
    for (PoolEntry entry : type.constantPool()) {
      if (entry instanceof MemberRefEntry member) {
        String name = member.owner().asInternalName() + "." + member.name().stringValue();
        if (FOLLOWS_PROCESS.matcher(name + " " + member.type().stringValue()).matches()) {
          calls.add(type.thisClass().asInternalName() + " calls " + name);
        }
      }
    }
    return List.copyOf(calls);
  }
}
