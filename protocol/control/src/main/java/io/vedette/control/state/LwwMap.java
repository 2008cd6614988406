package io.vedette.control.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A last-writer-wins (LWW) map of the users or settings that were changed at runtime, in any
 * process. Processes exchange their full maps. For each name the entry with the higher version
 * wins, and ties are broken by comparing the values, so all processes converge regardless of
 * message order (a state-based CRDT). Not thread-safe.
 *
 * <p>A removed entry stays as a tombstone, which is marked only by its version.
 */
public final class LwwMap {
  private static final int FIELDS = 3;
  private static final Pattern VERSION = Pattern.compile("\\d{1,18}");
  private static final long FNV_PRIME = 0x100000001B3L;

  /**
   * The versions of tombstones are the multiples of this number, which no count of changes reaches.
   */
  private static final long TOMBSTONE_STEP = 1_000_000_000;

  /**
   * @param version counts the changes of the name, starting at 1
   */
  private record Entry(long version, String text) {
    boolean isTombstone() {
      return version > 0 && version % TOMBSTONE_STEP == 0;
    }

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
    if (before != null && !before.isTombstone() && before.text.equals(text)) {
      return false;
    }
    entries.put(name, new Entry(before == null ? 1 : before.version + 1, text));
    digest = computeDigest();
    return true;
  }

  /**
   * Writes the next tombstone, even without an entry, because a peer may have one.
   *
   * @param fallback the value for processes that know no tombstones
   */
  public void remove(String name, String fallback) {
    long removals = removalCounts().getOrDefault(name, 0L);
    entries.put(name, new Entry((removals + 1) * TOMBSTONE_STEP, fallback));
    digest = computeDigest();
  }

  /** Returns how often each name has been removed; omits the names that never were. */
  public Map<String, Long> removalCounts() {
    Map<String, Long> counts = new HashMap<>();
    entries.forEach((name, entry) -> counts.put(name, entry.version / TOMBSTONE_STEP));
    counts.values().removeIf(count -> count == 0);
    return counts;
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
    return textsOf(entry -> !entry.isTombstone());
  }

  /** Returns the fallback values of the removed entries by name. */
  public Map<String, String> tombstones() {
    return textsOf(Entry::isTombstone);
  }

  private Map<String, String> textsOf(Predicate<Entry> isWanted) {
    Map<String, String> texts = new HashMap<>();
    entries.forEach((name, entry) -> {
      if (isWanted.test(entry)) {
        texts.put(name, entry.text);
      }
    });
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
