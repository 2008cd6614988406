package io.vedette.node.subsystem.transaction;

import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.runtime.glob.Glob;
import io.vedette.store.command.CommandError;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Entry;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A participant's answer to {@linkplain KeyQuery queries}.
 *
 * @param sizes the number of keys, by database
 * @param keys the keys that match a pattern, each with a placeholder of its type as the value
 */
record KeyListing(Map<Integer, Long> sizes, List<KeyValue> keys) {
  /** The most keys that one transaction may list on shards other than its coordinator. */
  static final int MAX_KEYS = 100_000;

  static final String TOO_MANY_KEYS =
      "ERR KEYS or SCAN in this script matches more than "
          + MAX_KEYS
          + " keys on other shards, so the script was not executed. Run SCAN outside the script.";

  /** Answers the queries; throws {@link CommandError} if the answer is too large. */
  static KeyListing read(Keyspace keyspace, List<KeyQuery> queries) {
    KeyListing listing = new KeyListing(new LinkedHashMap<>(), new ArrayList<>());
    for (KeyQuery query : queries) {
      Database database = ValueShipping.database(keyspace, query.database());
      if (query.isCount()) {
        requireExactSize(database);
        listing.sizes.put(query.database(), database.visibleSize());
      } else {
        listing.addMatches(keyspace, database, RespArrayBuilder.bytes(query.pattern()));
      }
    }
    return listing;
  }

  /** Throws a retryable error while the keys of migrating slots are still being counted. */
  static void requireExactSize(Database database) {
    if (!database.isVisibleSizeExact()) {
      throw new CommandError(TransactionErrors.retry("slots are moving"));
    }
  }

  private void addMatches(Keyspace keyspace, Database database, byte[] pattern) {
    boolean matchesAll = pattern.length == 1 && pattern[0] == '*';
    long[] bytes = {ValueShipping.payloadBytes(keys)};
    database.forEach(
        entry -> {
          byte[] key = Entry.keyBytes(entry);
          int offset = Entry.keyOffset(entry);
          int length = Entry.keyLength(entry);
          if ((matchesAll || Glob.matches(pattern, 0, pattern.length, key, offset, length, false))
              && !database.isExpired(entry)
              && !keyspace.migration().hides(entry)) {
            if (keys.size() >= MAX_KEYS) {
              throw new CommandError(TOO_MANY_KEYS);
            }
            bytes[0] += length;
            if (bytes[0] > TransactionErrors.MAX_SHIPPED_BYTES) {
              throw new CommandError(TransactionErrors.TOO_LARGE);
            }
            DatabaseKey name = new DatabaseKey(database.index(), key, offset, length);
            keys.add(ValueShipping.placeholder(name, entry));
          }
        });
  }

  void addTo(RespArrayBuilder words) {
    words.add(sizes.size());
    sizes.forEach((database, size) -> words.add(database).add(size));
    words.add(keys.size());
    keys.forEach(key -> key.addTo(words.add(key.key().database())));
  }

  /** Reads what {@link #addTo} wrote. */
  static KeyListing decode(RespArrayBuilder.Reader words) {
    KeyListing listing = new KeyListing(new LinkedHashMap<>(), new ArrayList<>());
    for (int count = words.integer(); count > 0; count--) {
      listing.sizes.put(words.integer(), words.number());
    }
    for (int count = words.integer(); count > 0; count--) {
      listing.keys.add(KeyValue.read(words.integer(), words));
    }
    return listing;
  }
}
