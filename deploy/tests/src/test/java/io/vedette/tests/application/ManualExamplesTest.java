package io.vedette.tests.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the manual's Java examples equal to the code that {@link SpringBootIT} runs. */
class ManualExamplesTest {
  private static final String PROJECT = "deploy/bundle/src/it/shop";
  private static final Pattern EXAMPLE =
      Pattern.compile("(?s)```(?:java|properties|xml)\n(.*?)```");

  @ParameterizedTest
  @ValueSource(strings = {"docs/APPLICATIONS.md", "docs/SPRING.md"})
  void eachExampleIsAnExcerptOfTheProject(String page) throws IOException {
    List<String> sources = new ArrayList<>();
    Path project = Checkout.resolve(PROJECT);
    try (Stream<Path> files = Files.walk(project)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(project.resolve("target"))) {
          sources.add(withoutIndentation(Files.readString(file)));
        }
      }
    }
    assertThat(
            EXAMPLE
                .matcher(Files.readString(Checkout.resolve(page)))
                .results()
                .map(example -> withoutIndentation(example.group(1))))
        .isNotEmpty()
        .filteredOn(example -> sources.stream().noneMatch(source -> source.contains(example)))
        .as("examples that no file in " + PROJECT + " contains")
        .isEmpty();
  }

  private static String withoutIndentation(String text) {
    return text.lines().map(String::strip).collect(Collectors.joining("\n", "\n", "\n"));
  }
}
