package io.vedette.sentinel.redis;

import io.vedette.runtime.config.ConfigTokenizer;
import io.vedette.runtime.file.SharedFile;
import io.vedette.sentinel.redis.core.StateLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Saves a sentinel's state in its configuration file. Comments and unrelated lines are preserved,
 * and changed lines keep their position.
 */
final class StateFile {
  private static final String SENTINEL = "sentinel";

  private final Path file;

  /** The lines of included files and of the command line, by subject. */
  private final Map<List<String>, List<String>> external = new HashMap<>();

  /** Unsaved lines of directives other than {@code sentinel}, by directive name. */
  private final Map<String, List<String>> changed = new LinkedHashMap<>();

  /** Set after a failed write, when the file may look current without being durable. */
  private boolean isInDoubt;

  StateFile(Path path, List<List<String>> externalLines) {
    externalLines.forEach(words -> external.put(StateLine.subject(words), words));
    file = path.toAbsolutePath();
  }

  Path path() {
    return file;
  }

  /** Replaces all lines of a directive at the next write. */
  void change(String directive, List<String> lines) {
    changed.put(directive, lines);
  }

  /** Writes the state to the file, and returns when it is durable. */
  void write(List<StateLine> state) throws IOException {
    String present = Files.readString(file, StandardCharsets.ISO_8859_1);
    List<StateLine> own = new ArrayList<>();
    StringBuilder overrides = new StringBuilder();
    for (StateLine line : state) {
      List<String> given = external.get(StateLine.subject(line.words()));
      if (given == null) {
        own.add(line);
      } else if (!given.equals(line.words())) {
        overrides.append(text(line)).append('\n');
      }
    }
    // A changed value must follow the include directive that it overrides.
    String next = rewrite(present, own) + overrides;
    for (Map.Entry<String, List<String>> directive : changed.entrySet()) {
      next = replace(next, directive.getKey(), directive.getValue());
    }
    if (!next.equals(present) || isInDoubt) {
      isInDoubt = true;
      SharedFile.write(file, next.getBytes(StandardCharsets.ISO_8859_1));
      isInDoubt = false;
    }
    changed.clear();
  }

  /** Returns the updated file content. Both texts have one char per byte. */
  static String rewrite(String present, List<StateLine> state) {
    Map<List<String>, StateLine> missing = new LinkedHashMap<>();
    state.forEach(line -> missing.put(StateLine.subject(line.words()), line));
    List<String> lines = new ArrayList<>();
    for (String text : (Iterable<String>) present.lines()::iterator) {
      List<String> words = ConfigTokenizer.split(text.strip()).orElse(List.of());
      if (words.size() < 2 || !words.getFirst().toLowerCase(Locale.ROOT).equals(SENTINEL)) {
        lines.add(text);
        continue;
      }
      List<String> lineArguments = words.subList(1, words.size());
      StateLine current = missing.remove(StateLine.subject(lineArguments));
      if (current != null) {
        lines.add(current.words().equals(lineArguments) ? text : text(current));
      }
    }
    missing.values().stream()
        .filter(line -> !line.isStandard())
        .forEach(line -> lines.add(text(line)));
    return String.join("\n", lines) + "\n";
  }

  /** Replaces all lines of a directive, at the position of its first line. */
  static String replace(String present, String directive, List<String> wanted) {
    List<String> lines = new ArrayList<>();
    int place = -1;
    for (String text : (Iterable<String>) present.lines()::iterator) {
      if (!text.strip().split("\\s", 2)[0].equalsIgnoreCase(directive)) {
        lines.add(text);
      } else if (place < 0) {
        place = lines.size();
      }
    }
    lines.addAll(
        place < 0 ? lines.size() : place,
        wanted.stream().map(line -> quoted(List.of(line.split(" ")))).toList());
    return String.join("\n", lines) + "\n";
  }

  private static String text(StateLine line) {
    return SENTINEL + " " + quoted(line.words());
  }

  private static String quoted(List<String> words) {
    return String.join(" ", words.stream().map(ConfigTokenizer::quoteIfNeeded).toList());
  }
}
