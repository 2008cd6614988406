package io.vedette.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import io.vedette.lint.SourceTree.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the sources are formatted with google-java-format. {@code -Dformat.write=true}
 * reformats them.
 */
class FormatTest {
  private static final boolean WRITE = Boolean.getBoolean("format.write");

  @Test
  @Tag("full")
  void allSourcesAreFormatted() {
    assertFormatted(SourceTree.all(), "all*");
  }

  /** Formatting all sources would take a sixth of the quick tier's time. */
  @Test
  void uncommittedSourcesAreFormatted() throws IOException, InterruptedException {
    assumeTrue(Files.exists(Path.of(".git")), "the sources are not in a Git repository");
    // A lock file that comes and goes would fail the tests that walk the checkout meanwhile.
    Process git =
        new ProcessBuilder(
                "git", "--no-optional-locks", "status", "--porcelain", "--untracked-files=all")
            .redirectErrorStream(true)
            .start();
    String changes = git.inputReader().readAllAsString();
    assertThat(git.waitFor()).as(changes).isZero();
    assertFormatted(
        SourceTree.all().stream().filter(it -> changes.contains(it.path())).toList(), "un*");
  }

  private static void assertFormatted(List<Source> sources, String methods) {
    List<String> unformatted =
        sources.parallelStream().filter(FormatTest::isRefused).map(Source::path).toList();
    assertThat(unformatted)
        .as("to reformat them: deploy/vedette test 'FormatTest#%s' -Dformat.write=true", methods)
        .isEmpty();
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
