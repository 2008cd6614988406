package io.vedette.store.keyspace;

import io.vedette.store.keyspace.layout.HashedBytes;
import io.vedette.store.keyspace.table.Entry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Expires the keys that clients have written to a writable replica. Other keys wait for the
 * master's deletion, but the master does not know these.
 */
public final class ReplicaExpiry {
  /** The number of keys between two checks of the time budget. */
  private static final int KEYS_PER_CHECK = 64;

  private record Place(int database, HashedBytes key) {}

  /**
   * A key with its expiry time. The number breaks ties between keys that expire at the same time.
   */
  private record Due(long atMs, long number, Place place) {}

  private final Keyspace keyspace;
  private final Map<Place, Due> byPlace = new HashMap<>();
  private final TreeSet<Due> inOrder =
      new TreeSet<>(Comparator.comparingLong(Due::atMs).thenComparingLong(Due::number));
  private long numbers;

  public ReplicaExpiry(Keyspace keyspace) {
    this.keyspace = keyspace;
  }

  /** Updates the tracked expiry after a client has written a key on the replica. */
  public void onKeyWritten(int database, byte[] key, int offset, int length) {
    Object entry = keyspace.database(database).peek(key, offset, length);
    long expiresAtMs = entry == null ? Database.NO_EXPIRY : Entry.expiresAtMs(entry);
    Place place = new Place(database, new HashedBytes(key, offset, length));
    Due before = byPlace.get(place);
    if (before != null && before.atMs == expiresAtMs) {
      return;
    }
    if (before != null) {
      forget(before);
    }
    if (expiresAtMs >= 0) {
      Place kept = new Place(database, new HashedBytes(Entry.copyKey(entry)));
      Due due = new Due(expiresAtMs, numbers++, kept);
      byPlace.put(kept, due);
      inOrder.add(due);
    }
  }

  private void forget(Due due) {
    byPlace.remove(due.place);
    inOrder.remove(due);
  }

  /** Returns the number of keys whose expiry is tracked. */
  public int tracked() {
    return inOrder.size();
  }

  /** Deletes the keys that are due; returns false if the time was used up first. */
  public boolean run(LongSupplier nanoTime, long budgetNs) {
    if (inOrder.isEmpty() || !keyspace.activeExpiryEnabled()) {
      return true;
    }
    long deadline = nanoTime.getAsLong() + budgetNs;
    for (int i = 1; !inOrder.isEmpty() && inOrder.first().atMs <= keyspace.nowMs(); i++) {
      Due due = inOrder.first();
      forget(due);
      HashedBytes key = due.place.key;
      // Skip the key if its expiry has changed: the master or a client has rewritten it.
      keyspace.database(due.place.database).expiration.expireIf(key.bytes(), due.atMs);
      if (i % KEYS_PER_CHECK == 0 && nanoTime.getAsLong() - deadline >= 0) {
        return false;
      }
    }
    return true;
  }

  /** Called when the copy stops being a replica or its data is replaced. */
  public void clear() {
    byPlace.clear();
    inOrder.clear();
  }
}
