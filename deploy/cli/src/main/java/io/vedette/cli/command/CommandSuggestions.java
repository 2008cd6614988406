package io.vedette.cli.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;

/** Suggests the command that a user meant, by synonym, prefix or spelling. */
final class CommandSuggestions {
  /** The commands that the launcher script runs itself. */
  private static final List<String> OF_LAUNCHER =
      List.of("server", "node", "proxy", "sentinel", "ping", "record", "test", "package");

  private static final Map<String, List<String>> SYNONYMS =
      Map.of(
          "up", List.of("start", "run", "create"),
          "down", List.of("stop", "shutdown", "kill"),
          "status", List.of("ps", "info", "health"),
          "cli", List.of("redis-cli", "shell", "client", "connect", "get", "set"),
          "logs", List.of("tail"),
          "handover", List.of("failover"),
          "import", List.of("migrate"),
          "--version", List.of("version"));

  private CommandSuggestions() {}

  /** Reports that a command has no such subcommand, and returns the exit status. */
  static int reportUnknown(CommandLine parent, String word) {
    List<String> meant = suggest(parent, word.toLowerCase(Locale.ROOT));
    PrintWriter err = parent.getErr();
    err.println(
        "vedette: unknown command '"
            + word
            + "'"
            + (meant.isEmpty() ? "" : "; did you mean '" + String.join("' or '", meant) + "'?"));
    err.println("See '" + parent.getCommandSpec().qualifiedName() + " --help'.");
    err.flush();
    return CommandLine.ExitCode.USAGE;
  }

  private static List<String> suggest(CommandLine parent, String word) {
    List<String> names = new ArrayList<>(parent.getHelp().subcommands().keySet());
    if (parent.getParent() == null) {
      for (Map.Entry<String, List<String>> command : SYNONYMS.entrySet()) {
        if (command.getValue().contains(word)) {
          return List.of(command.getKey());
        }
      }
      names.addAll(OF_LAUNCHER);
    }
    return names.stream()
        .filter(name -> isPrefix(word, name) || isPrefix(name, word) || isTypo(word, name))
        .toList();
  }

  private static boolean isPrefix(String prefix, String word) {
    return prefix.length() > 2 && word.startsWith(prefix);
  }

  /** Returns whether a letter is missing, added, replaced or moved. */
  private static boolean isTypo(String word, String name) {
    return !Collections.disjoint(variants(word), variants(name));
  }

  /** Returns the word, and the word without each of its letters. */
  private static Set<String> variants(String word) {
    Set<String> variants = new HashSet<>(Set.of(word));
    for (int i = 0; i < word.length(); i++) {
      variants.add(word.substring(0, i) + word.substring(i + 1));
    }
    return variants;
  }
}
