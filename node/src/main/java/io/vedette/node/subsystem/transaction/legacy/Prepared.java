package io.vedette.node.subsystem.transaction.legacy;

import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.workspace.ValueStubs;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.ScanOptions;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Entry;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The answer to {@link Prepare}. If the transaction writes, the lock survives a failover.
 *
 * @param sizes the number of keys in each counted database
 * @param listed a stub of each key that matches a pattern
 */
record Prepared(
    boolean lacksMemory, Map<Integer, Long> sizes, List<KeyValue> listed, List<KeyValue> values) {
  private static final int MAX_LISTED_KEYS = 100_000;

  /** Answers the queries from a shard's data. */
  static Prepared of(
      boolean lacksMemory, List<KeyValue> values, Keyspace keyspace, List<Prepare.Query> queries) {
    Prepared answer = new Prepared(lacksMemory, new LinkedHashMap<>(), new ArrayList<>(), values);
    for (Prepare.Query query : queries) {
      Database database = keyspace.database(query.database());
      if (query.pattern() != null) {
        answer.list(
            keyspace,
            database,
            new ScanOptions(1, RespArrayBuilder.bytes(query.pattern()), null, false));
      } else if (database.isVisibleSizeExact()) {
        answer.sizes.put(query.database(), database.visibleSize());
      } else {
        throw new TransactionAbort(Failure.retry("slots are moving"));
      }
    }
    return answer;
  }

  private void list(Keyspace keyspace, Database database, ScanOptions filter) {
    database.forEach(
        entry -> {
          byte[] key = Entry.copyKey(entry);
          if (filter.matches(key, 0, key.length)
              && !database.isExpired(entry)
              && !keyspace.migration().hides(entry)) {
            if (listed.size() >= MAX_LISTED_KEYS) {
              throw new TransactionAbort(
                  Refusal.of(
                      ErrorCode.ERR,
                      "KEYS or SCAN in this script matches more than "
                          + MAX_LISTED_KEYS
                          + " keys on other shards, so the script was not executed. Finish the upgrade first."));
            }
            listed.add(ValueStubs.of(new DatabaseKey(database.index(), key, 0, key.length), entry));
          }
        });
  }

  PeerMessage toMessage(String id) {
    RespArrayBuilder out =
        new RespArrayBuilder().add(id).add("listed").add(lacksMemory).add(sizes.size());
    sizes.forEach((database, size) -> out.add(database).add(size));
    out.add(listed.size());
    Stream.concat(listed.stream(), values.stream())
        .forEach(value -> value.addTo(out.add(value.key().database())));
    return PeerMessage.decode(RespArrayBuilder.Reader.of(out.toBytes()));
  }

  static Prepared read(RespArrayBuilder.Reader in, boolean hasListing) {
    Prepared answer =
        new Prepared(in.flag(), new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
    for (int count = hasListing ? in.integer() : 0; count > 0; count--) {
      answer.sizes.put(in.integer(), in.number());
    }
    for (int count = hasListing ? in.integer() : 0; count > 0; count--) {
      answer.listed.add(KeyValue.read(in.integer(), in));
    }
    while (in.hasNextElement()) {
      answer.values.add(KeyValue.read(in.integer(), in));
    }
    return answer;
  }
}
