package io.vedette.node.proxy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.command.docs.CommandDocs;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Generates the command reference's table from the definitions and the proxy's routes. */
class CommandReferenceTest {
  private static final Path PAGE = Checkout.resolve("docs/reference/COMMANDS.md");
  private static final String TABLE_HEAD = "| group | commands | proxy |\n|---|---|---|\n";
  private static final String IMPOSSIBLE = "is not possible through the proxy";

  private final CommandTable table = CommandTable.standard();

  @Test
  void theTableMatchesTheDefinitions() throws IOException {
    String page = Files.readString(PAGE);
    int start = page.indexOf(TABLE_HEAD) + TABLE_HEAD.length();
    String expected =
        page.substring(0, start) + rows() + page.substring(page.indexOf("\n## ", start));
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(PAGE, expected);
    }
    assertThat(Files.readString(PAGE))
        .as("run with -Ddocs.write=true to rewrite")
        .isEqualTo(expected);
  }

  @Test
  void thePageNamesEveryCommandOfRedis() throws IOException {
    String page = Files.readString(PAGE);
    try (InputStream in = getClass().getResourceAsStream("redis-7.2-commands.txt")) {
      assertThat(new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines())
          .filteredOn(name -> !table.find(name).isContainer())
          .allSatisfy(name -> assertThat(page).contains(quoted(name)));
    }
  }

  private String rows() {
    RouteTable routes = new RouteTable(table);
    Map<String, Map<String, Set<String>>> groups = new TreeMap<>();
    for (int id = 0; id < table.size(); id++) {
      CommandSpec spec = table.byId(id);
      if (spec.isListed()
          && !spec.has(CommandFlag.ABSENT)
          && (!spec.isContainer() || spec.name().equals("command"))) {
        groups
            .computeIfAbsent(CommandDocs.standard().find(spec.name()).group(), _ -> new TreeMap<>())
            .computeIfAbsent(proxy(routes, spec), _ -> new TreeSet<>())
            .add(quoted(spec.name()));
      }
    }
    StringBuilder rows = new StringBuilder();
    groups.forEach((group, byRoute) ->
        byRoute.forEach((route, names) ->
            rows.append("| " + group + " | " + String.join(" ", names) + " | " + route + " |\n")));
    return rows.toString();
  }

  private static String quoted(String name) {
    return "`" + name.toUpperCase(Locale.ROOT).replace('|', ' ') + "`";
  }

  private static String proxy(RouteTable routes, CommandSpec spec) {
    return switch (routes.of(spec)) {
      case ANY_SHARD, PUBLISH -> "one shard";
      case BLOCKING, ONE_SHARD, SORT, TRANSACTION, MANY_KEYS -> "any keys";
      case ALL_SHARDS, SCAN -> "all shards";
      case SUBSCRIBE ->
          Set.of("ssubscribe", "sunsubscribe").contains(spec.name()) ? "one shard" : "all shards";
      case SNAPSHOT -> spec.name().equals("sync") ? "if there is one shard" : "all shards";
      case WAIT -> "shards written to";
      case LOCAL, ALWAYS_LOCAL -> isRefusedByTheProxy(spec) ? "no" : "the proxy";
      case IMPOSSIBLE -> "no";
    };
  }

  private static boolean isRefusedByTheProxy(CommandSpec spec) {
    List<String> words = new ArrayList<>(List.of(spec.name().split("\\|")));
    while (words.size() < Math.abs(spec.arity())) {
      words.add("1");
    }
    ProxyHarness.FakeClient client = new ProxyHarness().client();
    client.send(String.join(" ", words));
    return client.replies().contains(IMPOSSIBLE);
  }
}
