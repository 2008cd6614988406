package io.vedette.node.subsystem.transaction;

import io.vedette.store.command.CommandError;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What one attempt of a transaction knows about the keys of its participants. It stays true while
 * the attempt holds its locks.
 */
final class RemoteKeyspace {
  private final Map<DatabaseKey, KeyValue> values = new LinkedHashMap<>();
  private final Set<DatabaseKey> listedOnly = new HashSet<>();
  private final Map<String, Map<Integer, Long>> sizesByShard = new HashMap<>();

  void addValues(List<KeyValue> shipped) {
    for (KeyValue value : shipped) {
      values.put(value.key(), value);
      listedOnly.remove(value.key());
    }
  }

  /** Adds a shard's listing; throws {@link CommandError} if there are now too many keys. */
  void addListing(String shard, KeyListing listing) {
    sizesByShard.put(shard, listing.sizes());
    for (KeyValue placeholder : listing.keys()) {
      if (values.putIfAbsent(placeholder.key(), placeholder) == null) {
        listedOnly.add(placeholder.key());
      }
    }
    if (listedOnly.size() > KeyListing.MAX_KEYS) {
      throw new CommandError(KeyListing.TOO_MANY_KEYS);
    }
  }

  /** Returns the shipped values and the placeholders of listed keys. */
  Collection<KeyValue> values() {
    return values.values();
  }

  boolean contains(DatabaseKey key) {
    return values.containsKey(key);
  }

  /** Returns the keys of which only the name and type are known. */
  Set<DatabaseKey> listedOnly() {
    return listedOnly;
  }

  /** Returns the number of keys in a counted database that are not among the {@link #values}. */
  long unshippedCount(int database) {
    long all = sizesByShard.values().stream().mapToLong(sizes -> sizes.get(database)).sum();
    return all
        - values().stream()
            .filter(value -> value.key().database() == database)
            .filter(value -> value.expiresAtMs() != KeyValue.ABSENT)
            .count();
  }

  void clear() {
    values.clear();
    listedOnly.clear();
  }
}
