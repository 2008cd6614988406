package io.vedette.lint;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import io.vedette.lint.SourceTree.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that all sources are formatted with google-java-format. To reformat them, run {@code mvn
 * -N test -Dtest=FormatTest -Dformat.write=true}.
 */
class FormatTest {
  private static final boolean WRITE = Boolean.getBoolean("format.write");

  @Test
  void sourcesAreFormatted() {
    List<String> unformatted =
        SourceTree.all().parallelStream().filter(FormatTest::isRefused).map(Source::path).toList();
    assertThat(unformatted).as("run with -Dformat.write=true to rewrite").isEmpty();
  }

  private static boolean isRefused(Source source) {
    try {
      String text = Files.readString(source.file());
      String formatted = format(text);
      if (formatted.equals(text)) {
        return false;
      }
      if (WRITE) {
        Files.writeString(source.file(), formatted);
      }
      return !WRITE;
    } catch (IOException | FormatterException e) {
      throw new AssertionError(source.path(), e);
    }
  }

  @Test
  void theFormatterChangesBadlyFormattedCode() throws FormatterException {
    assertThat(format("class  A{int x ;}\n")).isEqualTo("class A {\n  int x;\n}\n");
  }

  private static String format(String text) throws FormatterException {
    JavaFormatterOptions google = JavaFormatterOptions.defaultOptions();
    String imports =
        ImportOrderer.reorderImports(
            RemoveUnusedImports.removeUnusedImports(text), JavaFormatterOptions.Style.GOOGLE);
    return new Formatter(google).formatSource(imports);
  }
}
