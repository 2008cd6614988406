package io.vedette.runtime.config;

import java.util.List;

/**
 * A configuration line that sets a directive, with its source location.
 *
 * @param source the file name, {@code stdin} or {@code command line}
 * @param number the line number within the source, starting at 1
 * @param text the line without surrounding whitespace
 * @param words the directive's name in lowercase, then its arguments; empty if the line cannot be
 *     split
 * @param problem an error that does not depend on the directive; null if there is none
 */
public record ConfigLine(
    String source, int number, String text, List<String> words, String problem) {
  public ConfigLine {
    words = List.copyOf(words);
  }

  /** The directive's name, in lower case. */
  public String name() {
    return words.getFirst();
  }

  public List<String> arguments() {
    return words.subList(1, words.size());
  }

  /** Returns an exception that rejects this line. */
  public ConfigException refused(String reason) {
    return new ConfigException(source, number, ByteStrings.decode(text), reason);
  }
}
