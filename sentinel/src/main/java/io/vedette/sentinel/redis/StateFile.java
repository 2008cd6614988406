package io.vedette.sentinel.redis;

import io.vedette.runtime.config.ConfigTokenizer;
import io.vedette.runtime.file.SharedFile;
import io.vedette.sentinel.redis.core.StateLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

  /** The lines of other directives that are changed and not written yet, by their names. */
  private final Map<String, List<String>> changed = new LinkedHashMap<>();

  /** After a failed write the file may read well, and not be on the disk. */
  private boolean isInDoubt;

  StateFile(Path path) {
    file = path.toAbsolutePath();
  }

  Path path() {
    return file;
  }

  /** The next write puts these in the place of all lines of a directive. */
  void change(String directive, List<String> lines) {
    changed.put(directive, lines);
  }

  /** Puts the state into the file; durable when this returns. */
  void write(List<StateLine> state) throws IOException {
    String present = Files.readString(file, StandardCharsets.ISO_8859_1);
    String next = rewrite(present, state);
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

  /** The new text of a file whose present text is given; one char a byte. */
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
      List<String> said = words.subList(1, words.size());
      StateLine now = missing.remove(StateLine.subject(said));
      if (now != null) {
        lines.add(now.words().equals(said) ? text : text(now));
      }
    }
    missing.values().stream()
        .filter(line -> !line.isStandard())
        .forEach(line -> lines.add(text(line)));
    return String.join("\n", lines) + "\n";
  }

  /** The text with other lines for a directive, where its first one stood. */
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
