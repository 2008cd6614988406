package io.vedette.cli.importer;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Names the modules and commands of an import's source that the target lacks.
 *
 * <p>Only module data, or a module that is in use now, stops an import. Redis 8 loads modules that
 * an application may never use, and its command statistics include calls of long ago.
 */
final class CompatibilityCheck {
  /**
   * The findings before the copy.
   *
   * @param moduleData describes the data that stops the import
   * @param usesMissingCommands whether the source has executed commands that the target lacks,
   *     other than those of skipped modules
   */
  record Result(List<String> moduleData, boolean usesMissingCommands) {
    void requireNoModuleData() {
      ClusterException.require(
          moduleData.isEmpty(),
          "nothing was copied, because the target cannot hold "
              + String.join(", or ", moduleData)
              + "; if your applications do not need that, use --skip-modules");
    }
  }

  private final SourceUsage source;
  private final CommandChannel target;
  private final ModuleData modules;
  private final Consumer<String> log;
  private Optional<SortedMap<String, Long>> callsAtStart = Optional.empty();

  CompatibilityCheck(
      List<CommandChannel> masters,
      CommandChannel target,
      ModuleData modules,
      Consumer<String> log) {
    this.source = new SourceUsage(masters);
    this.target = target;
    this.modules = modules;
    this.log = log;
  }

  Result run(SortedSet<Integer> databases) {
    SortedSet<String> loaded = source.readModules();
    loaded.removeAll(new SourceUsage(List.of(target)).readModules());
    if (!loaded.isEmpty()) {
      log.accept("the target lacks these modules of the source: " + String.join(", ", loaded));
    }
    callsAtStart = source.readCalls();
    if (callsAtStart.isEmpty()) {
      log.accept(
          "warning: the source does not report INFO commandstats, so check yourself that the target"
              + " has your applications' commands");
    }
    SortedMap<String, Long> missing = missingOnTarget(callsAtStart.orElseGet(TreeMap::new));
    if (!missing.isEmpty()) {
      log.accept(
          "warning: the source has executed commands that the target lacks: " + describe(missing));
    }
    List<String> data = findModuleData(missing, databases);
    if (!modules.isSkipped()) {
      return new Result(data, !missing.isEmpty());
    }
    data.forEach(what -> log.accept("--skip-modules skips " + what));
    return new Result(List.of(), !missing.keySet().stream().allMatch(this::isModuleCommand));
  }

  private List<String> findModuleData(Map<String, Long> missing, SortedSet<Integer> databases) {
    List<String> data = new ArrayList<>();
    Optional<SortedSet<String>> indexes = source.readSearchIndexes();
    indexes.ifPresent(
        names -> names.forEach(name -> data.add("the search index " + Latin1.quoted(name))));
    List<String> searches =
        missing.keySet().stream().filter(name -> name.startsWith("ft.")).toList();
    if (indexes.isEmpty() && !searches.isEmpty()) {
      data.add(
          "the search indexes behind " + String.join(" and ", searches).toUpperCase(Locale.ROOT));
    }
    source
        .sampleModuleKeys(databases)
        .forEach((type, key) ->
            data.add("the values of module '" + type + "', such as key " + Latin1.quoted(key)));
    return data;
  }

  /** Throws if clients have called modules that the target lacks since {@link #run}. */
  void requireNoNewModuleCalls() {
    if (modules.isSkipped() || callsAtStart.isEmpty()) {
      return;
    }
    SortedMap<String, Long> calls = source.readCalls().orElseGet(TreeMap::new);
    calls.replaceAll((name, count) -> count - callsAtStart.get().getOrDefault(name, 0L));
    calls.entrySet().removeIf(call -> call.getValue() <= 0 || !isModuleCommand(call.getKey()));
    SortedMap<String, Long> missing = missingOnTarget(calls);
    ClusterException.require(
        missing.isEmpty(),
        "the source still accepts writes, because its clients have used module commands during the"
            + " import that the target lacks: "
            + describe(missing)
            + "; to switch without them, empty the target and use --skip-modules");
  }

  /** The dot identifies most module commands of a source that refuses COMMAND. */
  private boolean isModuleCommand(String name) {
    return modules.commands().contains(name) || name.contains(".");
  }

  /** A target that refuses COMMAND is assumed to lack only the module commands. */
  private SortedMap<String, Long> missingOnTarget(SortedMap<String, Long> calls) {
    List<String> names = List.copyOf(calls.keySet());
    List<Reply> replies =
        target.ask(0, names.stream().map(name -> List.of("COMMAND", "INFO", name)).toList());
    SortedMap<String, Long> missing = new TreeMap<>();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      List<Reply> info = replies.get(i).items();
      if (info.isEmpty() ? isModuleCommand(name) : info.getFirst() instanceof Reply.Nil) {
        missing.put(name, calls.get(name));
      }
    }
    return missing;
  }

  private static String describe(SortedMap<String, Long> calls) {
    return calls.entrySet().stream()
        .map(call ->
            String.format(
                Locale.ROOT,
                "%s (%,d calls)",
                call.getKey().toUpperCase(Locale.ROOT),
                call.getValue()))
        .collect(Collectors.joining(", "));
  }
}
