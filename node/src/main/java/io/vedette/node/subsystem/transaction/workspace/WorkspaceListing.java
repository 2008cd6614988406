package io.vedette.node.subsystem.transaction.workspace;

import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ScanOptions;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.transaction.DatabaseKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds a transaction's own changes to the replies of {@code DBSIZE}, {@code KEYS}, {@code SCAN} and
 * {@code RANDOMKEY}, which run on the committed data.
 */
final class WorkspaceListing {
  private final PrivateVersions versions;
  private final Keyspace committed;
  private final Workspace workspace;
  private final int database;

  WorkspaceListing(
      PrivateVersions versions, Keyspace committed, Workspace workspace, int database) {
    this.versions = versions;
    this.committed = committed;
    this.workspace = workspace;
    this.database = database;
  }

  /** Returns the reply that the command has on the transaction's view of the database. */
  byte[] correct(Execution x, byte[] reply) {
    if (reply[0] == '-' || workspace.versions().isEmpty()) {
      return reply;
    }
    ReplyBuffer out = new ReplyBuffer();
    out.protocol(x.session().protocol());
    switch (x.spec().name()) {
      case "dbsize" -> out.integer(Decimal.parse(reply, 1, reply.length - 3) + addedKeys());
      case "keys" -> writeKeys(reply, new ScanOptions(1, x.copy(1), null, false), true, out);
      case "scan" -> {
        ScanPage page = ScanPage.of(reply);
        out.array(2);
        out.bulkLong(page.cursor());
        writeKeys(page.keys(), ScanOptions.parseWithType(x, 2, _ -> true), page.cursor() == 0, out);
      }
      default -> writeRandomKey(reply, out);
    }
    return out.toByteArray();
  }

  private Stream<DatabaseKey> changedKeys() {
    return workspace.versions().keySet().stream().filter(key -> key.database() == database);
  }

  private long addedKeys() {
    return changedKeys()
        .mapToLong(
            key -> count(workspace.version(key)) - count(versions.committedEntry(workspace, key)))
        .sum();
  }

  private static int count(Object entry) {
    return entry == null ? 0 : 1;
  }

  /** Returns the type of an entry; null if it is absent or has expired. */
  private ValueType typeOf(Object entry) {
    return entry == null || committed.database(database).isExpired(entry)
        ? null
        : Entry.type(entry);
  }

  /** Whether a listing of the committed data shows the key as the transaction sees it. */
  private boolean isListedCorrectly(DatabaseKey key) {
    return !workspace.has(key)
        || typeOf(workspace.version(key)) == typeOf(versions.committedEntry(workspace, key));
  }

  private Stream<DatabaseKey> createdKeys() {
    return changedKeys()
        .filter(key -> typeOf(workspace.version(key)) != null && !isListedCorrectly(key));
  }

  /**
   * @param isLast whether this page ends the listing. It then has the keys that the transaction has
   *     created, so that a scan returns each key once.
   */
  private void writeKeys(byte[] array, ScanOptions options, boolean isLast, ReplyBuffer out) {
    List<byte[]> keys = new ArrayList<>();
    for (var listed = RespArrayBuilder.Reader.of(array); listed.hasNextElement(); ) {
      DatabaseKey key = new DatabaseKey(database, listed.text());
      if (isListedCorrectly(key)) {
        keys.add(key.bytes());
      }
    }
    if (isLast) {
      createdKeys()
          .filter(key ->
              options.type() == null
                  || options.type().equals(Entry.type(workspace.version(key)).wireName()))
          .map(DatabaseKey::bytes)
          .filter(key -> options.matches(key, 0, key.length))
          .forEach(keys::add);
    }
    out.array(keys.size());
    keys.forEach(out::bulk);
  }

  private void writeRandomKey(byte[] reply, ReplyBuffer out) {
    int from = RespArrayBuilder.text(reply).indexOf('\n') + 1;
    if (from < reply.length
        && isListedCorrectly(new DatabaseKey(database, reply, from, reply.length - from - 2))) {
      out.raw(reply);
      return;
    }
    createdKeys()
        .findAny()
        .or(this::anyCommittedKey)
        .ifPresentOrElse(key -> out.bulk(key.bytes()), out::nullBulk);
  }

  private Optional<DatabaseKey> anyCommittedKey() {
    int source = workspace.sourceOf(database);
    List<DatabaseKey> found = new ArrayList<>();
    long cursor = 0;
    while (source != Workspace.FLUSHED && found.isEmpty()) {
      cursor =
          committed
              .database(source)
              .scan(
                  cursor,
                  1,
                  entry -> {
                    DatabaseKey key =
                        new DatabaseKey(database, RespArrayBuilder.text(Entry.copyKey(entry)));
                    if (typeOf(entry) != null
                        && !committed.migration().hides(entry)
                        && isListedCorrectly(key)) {
                      found.add(key);
                    }
                  });
      if (cursor == 0) {
        break;
      }
    }
    return found.stream().findFirst();
  }
}
