package io.vedette.store.command;

import io.vedette.store.keyspace.layout.HashedBytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Looks up the source keys of a command that holds all of their values at once. A lookup copies a
 * small entry, so a short request could otherwise fill the heap by repeating one key.
 */
public final class SourceKeys {
  /** Up to this many keys, the copies cost less than a search for repeated keys. */
  private static final int MAX_UNSHARED_KEYS = 64;

  private SourceKeys() {}

  /**
   * Finds the keys in a range of arguments for reading. Call it before the command changes data.
   *
   * @param view converts an entry, which is null for a missing key, or throws the type error
   */
  public static <V> List<V> find(Execution x, int first, int end, Function<Object, V> view) {
    WorkingMemory memory = new WorkingMemory(x);
    List<V> values = new ArrayList<>(end - first);
    Map<HashedBytes, Object> copies = end - first > MAX_UNSHARED_KEYS ? new HashMap<>() : null;
    for (int i = first; i < end; i++) {
      Object entry = x.db().find(x.bytes(), x.offset(i), x.length(i));
      if (copies != null && entry instanceof byte[] copy) {
        entry =
            copies.computeIfAbsent(new HashedBytes(x.bytes(), x.offset(i), x.length(i)), _ -> copy);
        memory.add(entry == copy ? 2L * copy.length : 0);
      }
      values.add(view.apply(entry));
    }
    return values;
  }
}
