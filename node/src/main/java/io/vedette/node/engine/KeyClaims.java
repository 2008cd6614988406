package io.vedette.node.engine;

import io.vedette.store.command.Session;
import io.vedette.store.keyspace.HashedBytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Who waits for keys that are lent, in the order in which they came. Without an order, keys that
 * are much in demand would go from loan to loan past the same clients. A connection has one claim
 * at most, so {@code maxclients} bounds them. Shard's thread only.
 */
final class KeyClaims {
  /** The keys that a command or transaction needs. */
  static final class Claim {
    /** By key: whether it may be changed. */
    private final Map<HashedBytes, Boolean> keys = new HashMap<>();

    private final boolean isLoan;
    private boolean isOfAll;

    /**
     * @param isLoan whether the keys are taken away, and not only used
     */
    Claim(boolean isLoan) {
      this.isLoan = isLoan;
    }

    void add(byte[] key, boolean writes) {
      keys.merge(new HashedBytes(key), writes, Boolean::logicalOr);
    }

    void addAll() {
      isOfAll = true;
    }

    private boolean excludes(Claim later) {
      for (Map.Entry<HashedBytes, Boolean> key : later.keys.entrySet()) {
        Boolean writes = keys.get(key.getKey());
        if (writes != null && (writes || key.getValue())) {
          return true;
        }
      }
      return isOfAll;
    }
  }

  private final Map<Session, Claim> claims = new LinkedHashMap<>();

  boolean isEmpty() {
    return claims.isEmpty();
  }

  /** A client waits; if it did so before, in the same place. */
  void put(Session client, Claim claim) {
    claims.put(client, claim);
  }

  /** A client does not wait; answers whether it did. */
  boolean remove(Session client) {
    return claims.remove(client) != null;
  }

  /** Forgets those who are held up by something else by now, such as replies they do not take. */
  void removeAbsent() {
    claims.keySet().removeIf(client -> !client.isPostponed());
  }

  /** Whether somebody who came before this client waits for one of the keys. */
  boolean isAnyAhead(Session client, Claim claim) {
    for (Map.Entry<Session, Claim> earlier : claims.entrySet()) {
      if (earlier.getKey() == client) {
        return false;
      }
      if (earlier.getValue().excludes(claim)) {
        return true;
      }
    }
    return false;
  }

  /** All who wait. Those who only use the keys are first: that keeps nobody waiting. */
  List<Session> inTurn() {
    List<Session> users = new ArrayList<>();
    List<Session> borrowers = new ArrayList<>();
    claims.forEach((client, claim) -> (claim.isLoan ? borrowers : users).add(client));
    users.addAll(borrowers);
    return users;
  }
}
