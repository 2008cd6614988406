package io.vedette.store.keyspace;

import static io.vedette.store.keyspace.Keys.START_MS;
import static io.vedette.store.keyspace.Keys.bytes;
import static io.vedette.store.keyspace.Keys.delete;
import static io.vedette.store.keyspace.Keys.get;
import static io.vedette.store.keyspace.Keys.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.keyspace.listener.WatchListener;
import org.junit.jupiter.api.Test;

class WatchIndexTest {
  private final Keyspace keyspace = Keys.keyspace();
  private final Database database = keyspace.database(0);
  private int changes;
  private final WatchListener watcher = () -> changes++;

  @Test
  void everyKindOfChangeIsNoticed() {
    database.watchedKeys().watch(watcher, bytes("k"));
    set(database, "k", "1");
    assertThat(changes).isEqualTo(1);
    set(database, "k", "2");
    assertThat(changes).isEqualTo(2);
    Keys.setExpiry(database, "k", START_MS + 1);
    assertThat(changes).isEqualTo(3);
    database.changed(database.findForWrite(bytes("k"), 0, 1));
    assertThat(changes).isEqualTo(4);
    delete(database, "k");
    assertThat(changes).isEqualTo(5);
    delete(database, "k");
    get(database, "k");
    set(database, "other", "1");
    assertThat(changes).isEqualTo(5);
  }

  @Test
  void nothingIsNoticedAfterUnwatch() {
    database.watchedKeys().watch(watcher, bytes("k"));
    database.watchedKeys().unwatch(watcher, bytes("k"));
    set(database, "k", "1");
    assertThat(changes).isZero();
  }

  @Test
  void flushAndSwapNotifyOnlyWatchersOfExistingKeys() {
    set(database, "k", "1");
    database.watchedKeys().watch(watcher, bytes("k"));
    database.watchedKeys().watch(watcher, bytes("absent"));
    database.clear();
    assertThat(changes).isEqualTo(1);
    database.clear();
    assertThat(changes).isEqualTo(1);
    set(keyspace.database(1), "absent", "1");
    keyspace.swap(0, 1);
    assertThat(changes).isEqualTo(2);
  }

  @Test
  void expiryCountsAsAChangeUnlessItPrecededTheWatch() {
    set(database, "k", "1", START_MS + 1);
    database.watchedKeys().watch(watcher, bytes("k"));
    assertThat(database.watchedKeys().hasExpiredSinceWatch(watcher, bytes("k"))).isFalse();
    keyspace.advanceTo(START_MS + 1);
    assertThat(database.watchedKeys().hasExpiredSinceWatch(watcher, bytes("k"))).isTrue();
    WatchListener late = () -> changes += 100;
    database.watchedKeys().watch(late, bytes("k"));
    assertThat(database.watchedKeys().hasExpiredSinceWatch(late, bytes("k"))).isFalse();
    assertThat(get(database, "k")).isNull();
    assertThat(changes).isEqualTo(1);
    set(database, "k", "2");
    assertThat(changes).isEqualTo(102);
  }

  @Test
  void flushAndSwapIgnoreKeysThatExpiredBeforeTheWatch() {
    keyspace.advanceTo(START_MS + 1);
    set(database, "flushed", "1", START_MS);
    database.watchedKeys().watch(watcher, bytes("flushed"));
    database.clear();
    assertThat(changes).isZero();
    set(database, "swapped", "1", START_MS);
    database.watchedKeys().watch(watcher, bytes("swapped"));
    keyspace.swap(0, 1);
    assertThat(changes).isZero();
    keyspace.swap(0, 1);
    assertThat(changes).isZero();
    set(keyspace.database(1), "swapped", "1");
    keyspace.swap(0, 1);
    assertThat(changes).isEqualTo(1);
  }
}
