package io.vedette.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.process.NodeDirectives;
import io.vedette.node.proxy.config.ProxyDirectives;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.sentinel.SentinelSettings;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the manual documents exactly the directives that exist. */
class DirectivesTest {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*([-_][a-z0-9]+)+|port|dir");

  private static final Directives SERVER = CopyDirectives.with(ServerDirectives.all());
  private static final Directives NODE = CopyDirectives.with(NodeDirectives.all());

  private final String manual = page();

  private static String page() {
    try {
      return Files.readString(Checkout.resolve("docs/reference/DIRECTIVES.md"));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static Set<String> codeIn(Stream<String> texts) {
    return texts
        .flatMap(text -> CODE.matcher(text).results())
        .map(match -> match.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void everyDirectiveIsInTheManual() {
    Set<String> told = codeIn(manual.lines());
    Set<String> all =
        Stream.of(SERVER, NODE, ProxyDirectives.ALL, SentinelSettings.DIRECTIVES)
            .flatMap(directives -> directives.all().stream())
            .filter(directive -> !isDocumentedAsGroup(directive))
            .map(Directive::name)
            .collect(Collectors.toCollection(TreeSet::new));
    all.removeAll(told);
    assertThat(all).isEmpty();
  }

  /** Returns whether this is a no-op directive that the manual documents as part of a group. */
  private static boolean isDocumentedAsGroup(Directive<?> directive) {
    return directive.noOpReason() != null
        && (directive.name().matches("(cluster|tls)-.*") || SERVER.find(directive.name()) == null);
  }

  @Test
  void aNodeIgnoresADirectiveThatOnlyRelease010Uses() {
    assertThat(NODE.inFile("trunk-min-copies").noOpReason()).isNotNull();
  }

  @Test
  void theTablesNameOnlyDirectives() {
    List<Directives> kinds =
        List.of(SERVER, NODE, ProxyDirectives.ALL, SentinelSettings.DIRECTIVES);
    Set<String> unknown =
        codeIn(
            manual
                .lines()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.substring(2, line.indexOf(" |", 2)).replaceAll("\\(.*?\\)", "")));
    unknown.removeIf(name ->
        !NAME.matcher(name).matches()
            || kinds.stream().anyMatch(kind -> kind.inFile(name) != null));
    assertThat(unknown).isEmpty();
  }

  @Test
  void theTablesMarkMutableDirectives() {
    Set<String> wrong = new TreeSet<>();
    for (String line : manual.lines().filter(text -> text.startsWith("| `")).toList()) {
      String[] cells = line.split(" \\| ");
      for (String name : cells.length < 4 ? Set.<String>of() : codeIn(Stream.of(cells[0]))) {
        Directive<?> directive = SERVER.find(name);
        if (directive != null && directive.isImmutable() != cells[2].startsWith("start")) {
          wrong.add(name);
        }
      }
    }
    assertThat(wrong).isEmpty();
  }
}
