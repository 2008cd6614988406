package io.vedette.control.wire;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A last-writer-wins (LWW) map of the users or settings that were changed at runtime, in any
 * process. Processes exchange their full maps. For each name the entry with the higher version
 * wins, and ties are broken by comparing the values, so all processes converge regardless of
 * message order (a state-based CRDT). Entries are never removed. Not thread-safe.
 */
public final class LwwMap {
  private static final int FIELDS = 3;

  /**
   * What was said of a thing.
   *
   * @param version one more than that of the word before
   */
  private record Word(long version, String text) {
    boolean isLaterThan(Word other) {
      return other == null
          || version > other.version
          || version == other.version && text.compareTo(other.text) > 0;
    }
  }

  private final Map<String, Word> words = new TreeMap<>();

  /**
   * Something was changed here.
   *
   * @param name without blanks
   * @param text in one line
   * @return whether that is news
   */
  public boolean update(String name, String text) {
    Word before = words.get(name);
    if (before != null && before.text.equals(text)) {
      return false;
    }
    words.put(name, new Word(before == null ? 1 : before.version + 1, text));
    return true;
  }

  /**
   * Another process knows this.
   *
   * @param lines as {@link #lines} gives them; others are passed over
   * @return whether any of it is news
   */
  public boolean mergeLines(List<String> lines) {
    boolean isNews = false;
    for (String line : lines) {
      String[] fields = line.split(" ", FIELDS);
      if (fields.length == FIELDS && fields[0].matches("\\d{1,18}")) {
        Word word = new Word(Long.parseLong(fields[0]), fields[2]);
        if (word.isLaterThan(words.get(fields[1]))) {
          words.put(fields[1], word);
          isNews = true;
        }
      }
    }
    return isNews;
  }

  /** All that is known, a line each thing. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    words.forEach((name, word) -> lines.add(word.version + " " + name + " " + word.text));
    return lines;
  }

  /** The texts by name. */
  public Map<String, String> texts() {
    Map<String, String> texts = new HashMap<>();
    words.forEach((name, word) -> texts.put(name, word.text));
    return texts;
  }

  /** Equal for processes that know the same, and hardly ever for others. */
  public long digest() {
    long digest = 0;
    for (String line : lines()) {
      for (int i = 0; i < line.length(); i++) {
        digest = (digest ^ line.charAt(i)) * 0x100000001B3L;
      }
      digest = (digest ^ '\n') * 0x100000001B3L;
    }
    return digest;
  }
}
