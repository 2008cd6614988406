package io.vedette.node.subsystem.tracking;

import io.vedette.store.command.Tracker;
import io.vedette.store.keyspace.HashedBytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Maps each key to the clients that have read it since its last change. Most keys have a single
 * reader, which is stored without a set.
 */
final class TrackedKeys {
  private static final class Row {
    final HashedBytes key;
    int index;

    /** A {@link Tracker}, or a set of them. */
    Object readers;

    public Row(HashedBytes key, int index, Tracker reader) {
      this.key = key;
      this.index = index;
      this.readers = reader;
    }
  }

  private final RandomGenerator random;
  private final Map<HashedBytes, Row> byKey = new HashMap<>();

  /** All rows in a list, for random selection in constant time. */
  private final List<Row> rows = new ArrayList<>();

  private long items;

  TrackedKeys(RandomGenerator random) {
    this.random = random;
  }

  int size() {
    return rows.size();
  }

  /** Number of keys, each counted once for each of its readers. */
  long items() {
    return items;
  }

  /** Records that a client has read a key. */
  void add(byte[] bytes, int offset, int length, Tracker reader) {
    Row row = byKey.get(new HashedBytes(bytes, offset, length));
    if (row == null) {
      HashedBytes key = new HashedBytes(Arrays.copyOfRange(bytes, offset, offset + length));
      row = new Row(key, rows.size(), reader);
      byKey.put(key, row);
      rows.add(row);
      items++;
    } else if (row.readers instanceof Tracker only) {
      if (only != reader) {
        Set<Tracker> both = Collections.newSetFromMap(new IdentityHashMap<>());
        both.add(only);
        both.add(reader);
        row.readers = both;
        items++;
      }
    } else if (readersOf(row).add(reader)) {
      items++;
    }
  }

  /** Removes a key and returns its readers. */
  Iterable<Tracker> remove(byte[] bytes, int offset, int length) {
    Row row = byKey.isEmpty() ? null : byKey.remove(new HashedBytes(bytes, offset, length));
    return row == null ? List.of() : taken(row);
  }

  /** A random key; there must be one. */
  HashedBytes any() {
    return rows.get(random.nextInt(rows.size())).key;
  }

  private Iterable<Tracker> taken(Row row) {
    Row last = rows.removeLast();
    if (last != row) {
      last.index = row.index;
      rows.set(row.index, last);
    }
    if (row.readers instanceof Tracker only) {
      items--;
      return List.of(only);
    }
    Set<Tracker> readers = readersOf(row);
    items -= readers.size();
    return readers;
  }

  @SuppressWarnings("unchecked")
  private static Set<Tracker> readersOf(Row row) {
    return (Set<Tracker>) row.readers;
  }

  void clear() {
    byKey.clear();
    rows.clear();
    items = 0;
  }
}
