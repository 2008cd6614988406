package io.vedette.control.wire;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A last-writer-wins (LWW) map of the users or settings that were changed at runtime, in any
 * process. Processes exchange their full maps. For each name the entry with the higher version
 * wins, and ties are broken by comparing the values, so all processes converge regardless of
 * message order (a state-based CRDT). Entries are never removed. Not thread-safe.
 */
public final class LwwMap {
  private static final int FIELDS = 3;
  private static final Pattern VERSION = Pattern.compile("\\d{1,18}");
  private static final long FNV_PRIME = 0x100000001B3L;

  /**
   * @param version counts the changes of the name, starting at 1
   */
  private record Entry(long version, String text) {
    boolean isNewerThan(Entry other) {
      return other == null
          || version > other.version
          || version == other.version && text.compareTo(other.text) > 0;
    }
  }

  private final Map<String, Entry> entries = new TreeMap<>();
  private long digest;

  /**
   * Applies a local change.
   *
   * @param name must not contain spaces
   * @param text must not contain line breaks
   * @return whether the map has changed
   */
  public boolean update(String name, String text) {
    Entry before = entries.get(name);
    if (before != null && before.text.equals(text)) {
      return false;
    }
    entries.put(name, new Entry(before == null ? 1 : before.version + 1, text));
    digest = computeDigest();
    return true;
  }

  /**
   * Merges the entries of a peer or a file.
   *
   * @param lines in the format of {@link #lines}; malformed lines are ignored
   * @return whether the map has changed
   */
  public boolean mergeLines(List<String> lines) {
    boolean isChanged = false;
    for (String line : lines) {
      String[] fields = line.split(" ", FIELDS);
      if (fields.length == FIELDS && VERSION.matcher(fields[0]).matches()) {
        Entry entry = new Entry(Long.parseLong(fields[0]), fields[2]);
        if (entry.isNewerThan(entries.get(fields[1]))) {
          entries.put(fields[1], entry);
          isChanged = true;
        }
      }
    }
    if (isChanged) {
      digest = computeDigest();
    }
    return isChanged;
  }

  /** Returns one line for each entry, sorted by name: the version, the name and the value. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    entries.forEach((name, entry) -> lines.add(entry.version + " " + name + " " + entry.text));
    return lines;
  }

  /** Returns the values by name. */
  public Map<String, String> texts() {
    Map<String, String> texts = new HashMap<>();
    entries.forEach((name, entry) -> texts.put(name, entry.text));
    return texts;
  }

  /** Returns a hash of all entries. Peers compare it, so the algorithm is part of the protocol. */
  public long digest() {
    return digest;
  }

  private long computeDigest() {
    long hash = 0;
    for (String line : lines()) {
      for (int i = 0; i < line.length(); i++) {
        hash = (hash ^ line.charAt(i)) * FNV_PRIME;
      }
      hash = (hash ^ '\n') * FNV_PRIME;
    }
    return hash;
  }
}
