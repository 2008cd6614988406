package io.vedette.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.command.StatusJson;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.runtime.json.Document;
import io.vedette.runtime.json.DocumentField;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the references of metrics, sentinel events and JSON fields equal to the sources. */
class ReferencePagesTest {
  private static final Path PAGES = Checkout.resolve("docs/reference");
  private static final String METRIC_TABLE_HEAD = "| metric | description |\n|---|---|\n";
  private static final String METRIC = "((?:vedette|redis|jvm|process)_\\w+)";

  /** The three ways in which the sources define a metric and its description. */
  private static final List<Pattern> METRIC_DEFINITIONS =
      List.of(
          Pattern.compile("(?m)^ +\\w+ " + METRIC + " [\\de.-]+ +(.+)$"),
          Pattern.compile("\"" + METRIC + "\",\\s*\"([^\"]+)\""),
          Pattern.compile("\"" + METRIC + " ([^\"]+)\""));

  @Test
  void theMetricsMatchTheirDefinitions() throws IOException {
    Map<String, String> metrics = new TreeMap<>();
    for (Map.Entry<String, String> source : sources("").entrySet()) {
      String text = source.getValue().replaceAll("\\\\\\n *|\"\\s*\\+ \"", "");
      boolean isExporter = source.getKey().endsWith("Metrics.java");
      for (Pattern form : METRIC_DEFINITIONS.subList(0, isExporter ? 3 : 1)) {
        form.matcher(text)
            .results()
            .forEach(found -> metrics.putIfAbsent(found.group(1), found.group(2)));
      }
    }
    Path file = PAGES.resolve("METRICS.md");
    String page = Files.readString(file);
    StringBuilder expected =
        new StringBuilder(page.substring(0, page.indexOf(METRIC_TABLE_HEAD)) + METRIC_TABLE_HEAD);
    metrics.forEach((name, help) -> expected.append("| `" + name + "` | " + help + " |\n"));
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(file, expected);
    }
    assertThat(Files.readString(file))
        .as("run with -Ddocs.write=true to rewrite")
        .isEqualTo(expected.toString());
  }

  @Test
  void theEventsPageListsExactlyTheEventsThatSentinelsPublish() throws IOException {
    String event = "([+-][a-z][a-z-]{2,})";
    Set<String> published =
        find("\"" + event + "\"", String.join("", sources("io/vedette/sentinel").values()));
    // Suffixes of connection names, and a word in configuration files.
    published.removeAll(Set.of("-cmd", "-pubsub", "-replica", "-failover"));
    assertThat(find("`" + event + "`", Files.readString(PAGES.resolve("EVENTS.md"))))
        .isEqualTo(published);
  }

  @Test
  void theStatusPageListsExactlyTheJsonFieldsOfStatus() throws IOException {
    Set<String> fields = new TreeSet<>(ProblemCode.NO_MASTER.of("", "").fields().keySet());
    fieldsOf(StatusJson.class).forEach(fields::add);
    String firstColumn =
        String.join("", find("(?m)^\\| (`[^|]+)\\|", Files.readString(PAGES.resolve("STATUS.md"))));
    assertThat(find("`(\\w+)`", firstColumn)).isEqualTo(fields);
  }

  private static Stream<String> fieldsOf(Type type) {
    return switch (type) {
      case ParameterizedType container ->
          Stream.of(container.getActualTypeArguments()).flatMap(ReferencePagesTest::fieldsOf);
      case Class<?> document when Document.class.isAssignableFrom(document) ->
          DocumentField.of(document).stream()
              .flatMap(it ->
                  Stream.concat(
                      Stream.of(it.name()), fieldsOf(it.accessor().getGenericReturnType())));
      default -> Stream.empty();
    };
  }

  @Test
  void theRunbookHasOneEntryForEachProblemCode() throws IOException {
    String runbook = Files.readString(Checkout.resolve("docs/RUNBOOK.md"));
    assertThat(find("(?m)^\\| (`[a-z-]+` \\| \\w+) \\| .+ \\| .+ \\|$", runbook))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(ProblemCode.values())
                .map(code -> "`" + code.text() + "` | " + code.severity().text())
                .toList());
  }

  @Test
  void theAlertRulesNameOnlyExistingProblemCodes() throws IOException {
    String rules = Files.readString(Checkout.resolve("deploy/monitoring/alerts.yml"));
    assertThat(String.join("|", find("code=~?\"([^\"]+)", rules)).split("\\|"))
        .isSubsetOf(Stream.of(ProblemCode.values()).map(ProblemCode::text).toList());
  }

  private static Set<String> find(String regex, String text) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the text of the main sources below a package's directory, by file name. */
  private static Map<String, String> sources(String directory) throws IOException {
    Map<String, String> sources = new TreeMap<>();
    for (Path module : Modules.directories()) {
      Path root = module.resolve("src/main/java").resolve(directory);
      try (Stream<Path> files = Files.isDirectory(root) ? Files.walk(root) : Stream.empty()) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          sources.put(file.getFileName().toString(), Files.readString(file));
        }
      }
    }
    return sources;
  }
}
