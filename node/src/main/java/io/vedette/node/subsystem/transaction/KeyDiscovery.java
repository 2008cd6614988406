package io.vedette.node.subsystem.transaction;

import io.vedette.store.transaction.DatabaseKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the undeclared keys that the runs of one transaction turn out to need. */
final class KeyDiscovery {
  /** How often scripts may turn out to need more keys. */
  private static final int MAX_ROUNDS = 100;

  private static final int MAX_UNDECLARED_KEYS = 200_000;

  static final String TOO_MANY_VALUES =
      "ERR This script needs the values of more than "
          + MAX_UNDECLARED_KEYS
          + " keys on other shards, or more than "
          + MAX_ROUNDS
          + " attempts to find its keys, and was not executed. Run SCAN outside the script.";

  private final Set<DatabaseKey> undeclared = new LinkedHashSet<>();

  /**
   * Keys found by a query such as KEYS, whose values are shipped in case a script needs them. They
   * are optional, so they never make the transaction exceed a limit.
   */
  private final Set<DatabaseKey> prefetched = new LinkedHashSet<>();

  private int rounds;

  private boolean mayPrefetch = true;

  KeyDiscovery(ClientCall call) {
    call.request()
        .undeclaredKeys()
        .forEach(key -> undeclared.add(new DatabaseKey(call.database(), key)));
  }

  boolean isEmpty() {
    return undeclared.isEmpty();
  }

  /** Returns the keys to lock and ship in addition to the declared ones. */
  List<DatabaseKey> keys() {
    List<DatabaseKey> keys = new ArrayList<>(undeclared);
    keys.addAll(prefetched);
    return keys;
  }

  /** Adds the keys that a run has missed; returns whether any is new. */
  boolean add(List<DatabaseKey> missing, Set<DatabaseKey> listed) {
    boolean hasNewKeys = undeclared.addAll(missing);
    // A script that reads one key found by a query probably reads them all. Ship them together,
    // because each missing value could cost another run.
    if (mayPrefetch
        && undeclared.size() + prefetched.size() + listed.size() <= MAX_UNDECLARED_KEYS
        && !Collections.disjoint(listed, missing)) {
      prefetched.addAll(listed);
    }
    return hasNewKeys;
  }

  /** Gives up the prefetched keys for good; returns false if there are none. */
  boolean tryDropPrefetched() {
    if (prefetched.isEmpty()) {
      return false;
    }
    prefetched.clear();
    mayPrefetch = false;
    return true;
  }

  /** Counts another round; returns false if a limit is exceeded. */
  boolean tryAddRound() {
    return ++rounds <= MAX_ROUNDS && undeclared.size() <= MAX_UNDECLARED_KEYS;
  }
}
