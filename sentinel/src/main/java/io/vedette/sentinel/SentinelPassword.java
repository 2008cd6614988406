package io.vedette.sentinel;

import io.vedette.auth.acl.PasswordHash;
import io.vedette.auth.acl.User;
import io.vedette.control.state.LwwStore;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether a sentinel's {@code requirepass} is the database's password. If it is, or once
 * was, the sentinel accepts the current passwords of the database's user {@code default}, so that a
 * retired password stops working here too. A different password stays the sentinel's own.
 * Thread-safe.
 */
final class SentinelPassword {
  private final PasswordHash configured;
  private final LwwStore store;

  /** The hashes of all passwords that the database is known to have had. */
  private final Set<String> history;

  /**
   * @param requirePass one char per byte; not empty
   * @param store keeps the history, because the database forgets a retired password
   */
  SentinelPassword(String requirePass, LwwStore store) {
    this.configured = PasswordHash.of(requirePass);
    this.store = store;
    this.history = new TreeSet<>(store.load());
  }

  /**
   * Records the passwords of the database's user {@code default}, whether they were set at run time
   * or in a configuration.
   */
  synchronized void compareWith(User databaseUser) {
    if (!databaseUser.needsNoPassword()) {
      addHistory(databaseUser.passwords().stream().map(PasswordHash::toString).toList());
    }
  }

  synchronized void addHistory(List<String> hashes) {
    if (history.addAll(hashes)) {
      store.save(history());
    }
  }

  synchronized List<String> history() {
    return List.copyOf(history);
  }

  synchronized boolean isShared() {
    return history.contains(configured.toString());
  }
}
