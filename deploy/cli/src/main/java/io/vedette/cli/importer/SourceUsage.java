package io.vedette.cli.importer;

import io.vedette.cli.client.CommandChannel;
import io.vedette.client.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads which modules and commands the masters of a source use. A managed service may refuse any of
 * these queries.
 */
record SourceUsage(List<CommandChannel> masters) {
  private static final Pattern MODULE = Pattern.compile("(?m)^module:name=([^,\\s]+)");

  /** The commands that tools, monitoring and the modules themselves send, including this class. */
  private static final Pattern ADMINISTRATIVE =
      Pattern.compile("module|_.*|.*\\.(_.*|config|debug)|(search|timeseries)\\..*");

  private static final String STATISTIC = "cmdstat_";
  private static final String SAMPLED_KEYS = "1000";

  /** Redis requires this length for a module's type, and its own types have shorter names. */
  private static final int MODULE_TYPE_LENGTH = 9;

  private static Reply call(CommandChannel server, String... command) {
    return server.ask(0, List.of(List.of(command))).getFirst();
  }

  SortedSet<String> readModules() {
    SortedSet<String> names = new TreeSet<>();
    for (CommandChannel master : masters) {
      MODULE
          .matcher(call(master, "INFO", "modules").text())
          .results()
          .forEach(match -> names.add(match.group(1)));
    }
    return names;
  }

  /** Returns the number of successful calls by command; empty if a master has no statistics. */
  Optional<SortedMap<String, Long>> readCalls() {
    SortedMap<String, Long> calls = new TreeMap<>();
    for (CommandChannel master : masters) {
      Map<String, String> fields = call(master, "INFO", "commandstats").infoFields();
      fields.keySet().removeIf(field -> !field.startsWith(STATISTIC));
      if (fields.isEmpty()) {
        return Optional.empty();
      }
      fields.forEach((field, text) -> {
        String name = field.substring(STATISTIC.length()).split("\\|")[0].toLowerCase(Locale.ROOT);
        long successes = number(text, "calls") - number(text, "failed_calls");
        if (successes > 0 && !ADMINISTRATIVE.matcher(name).matches()) {
          calls.merge(name, successes, Long::sum);
        }
      });
    }
    return Optional.of(calls);
  }

  private static long number(String statistics, String name) {
    Matcher matcher = Pattern.compile("\\b" + name + "=(\\d{1,18})").matcher(statistics);
    return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
  }

  /** Returns the names of the search indexes; empty if a master does not list them. */
  Optional<SortedSet<String>> readSearchIndexes() {
    SortedSet<String> names = new TreeSet<>();
    for (CommandChannel master : masters) {
      if (!(call(master, "FT._LIST") instanceof Reply.Many(List<Reply> indexes))) {
        return Optional.empty();
      }
      indexes.forEach(index -> names.add(index.text()));
    }
    return Optional.of(names);
  }

  /** Returns one key of each module type that occurs among the first keys of the databases. */
  SortedMap<String, String> sampleModuleKeys(SortedSet<Integer> databases) {
    SortedMap<String, String> keyByType = new TreeMap<>();
    for (CommandChannel master : masters) {
      for (int database : databases) {
        List<Reply> page =
            master
                .ask(database, List.of(List.of("SCAN", "0", "COUNT", SAMPLED_KEYS)))
                .getFirst()
                .items();
        List<Reply> keys = page.isEmpty() ? List.of() : page.getLast().items();
        List<Reply> types =
            master.ask(database, keys.stream().map(key -> List.of("TYPE", key.text())).toList());
        for (int i = 0; i < keys.size(); i++) {
          if (types.get(i) instanceof Reply.Text(String type)
              && type.length() == MODULE_TYPE_LENGTH) {
            keyByType.putIfAbsent(type, keys.get(i).text());
          }
        }
      }
    }
    return keyByType;
  }
}
