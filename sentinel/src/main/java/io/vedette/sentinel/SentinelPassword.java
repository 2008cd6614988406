package io.vedette.sentinel;

import io.vedette.auth.acl.PasswordHash;
import io.vedette.auth.acl.User;
import io.vedette.control.wire.LwwStore;
import java.util.List;

/**
 * Decides whether a sentinel's {@code requirepass} is the database's password. If it is, or once
 * was, the sentinel accepts the current passwords of the database's user {@code default}, so that a
 * retired password stops working here too. A different password stays the sentinel's own.
 * Thread-safe.
 */
final class SentinelPassword {
  private final PasswordHash configured;
  private final LwwStore store;
  private boolean isShared;

  /**
   * @param requirePass one char per byte; not empty
   * @param store remembers the decision, because the database forgets a retired password
   */
  SentinelPassword(String requirePass, LwwStore store) {
    this.configured = PasswordHash.of(requirePass);
    this.store = store;
    this.isShared = store.load().contains(configured.toString());
  }

  /** Takes note of a definition of the database's user, at run time or in a configuration. */
  synchronized void compareWith(User databaseUser) {
    if (!isShared
        && !databaseUser.needsNoPassword()
        && databaseUser.passwords().contains(configured)) {
      isShared = true;
      store.save(List.of(configured.toString()));
    }
  }

  synchronized boolean isShared() {
    return isShared;
  }
}
