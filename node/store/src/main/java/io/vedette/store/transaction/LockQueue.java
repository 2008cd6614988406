package io.vedette.store.transaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Orders the transactions and commands that wait for locked keys, so that none starves.
 *
 * <p>A transaction gets its lock when no holder and no older request conflicts with it. A plain
 * command takes no lock and goes ahead of waiting transactions: it gets a reservation, which keeps
 * transactions away from its keys until the command has arrived and run.
 *
 * <p>Transactions lock in any order, and wound-wait prevents deadlock: a request that waits for a
 * younger holder wounds it, and a wounded transaction restarts as soon as it has to wait itself. It
 * keeps its timestamp, so it eventually becomes the oldest. Timestamps come from a Lamport clock.
 * Confined to the shard's thread.
 */
public final class LockQueue {
  /**
   * A reservation expires after this many ticks if its command does not arrive, for example because
   * the proxy hangs.
   */
  private static final int MAX_RESERVED_TICKS = 2;

  /**
   * A request that waits for a lock of this age does not hold up later requests. Otherwise one
   * unavailable shard would block unrelated keys through a request that names both.
   */
  private static final int STALLED_LOCK_TICKS = 3;

  /** A place in the queue. */
  public static final class Request {
    /** The transaction; null for a reservation. */
    private final String id;

    private final long timestamp;
    private final LockScope scope;
    private final Runnable granted;

    /** Null once it has run. */
    private Runnable blocked;

    private boolean isGranted;
    private int grantedTicks;

    private Request(
        String id, long timestamp, LockScope scope, Runnable granted, Runnable blocked) {
      this.id = id;
      this.timestamp = timestamp;
      this.scope = scope;
      this.granted = granted;
      this.blocked = blocked;
    }

    private boolean isReservation() {
      return id == null;
    }

    public boolean isGranted() {
      return isGranted;
    }
  }

  private final LockTable table;
  private final Set<Request> requests = new LinkedHashSet<>();
  private int reservations;
  private boolean isChanged;
  private long clock;

  public LockQueue(LockTable table) {
    this.table = table;
  }

  public boolean isEmpty() {
    return requests.isEmpty();
  }

  /** Returns the highest timestamp that this shard has seen. */
  public long clock() {
    return clock;
  }

  public void advanceClock(long timestamp) {
    clock = Math.max(clock, timestamp);
  }

  /** Whether a transaction may take or extend its lock without queuing. */
  public boolean isFree(String id, long timestamp, LockScope scope) {
    if (table.conflicts(scope, lock -> !lock.id().equals(id))) {
      return false;
    }
    for (Request request : requests) {
      if ((request.isGranted || request.timestamp <= timestamp) && request.scope.conflicts(scope)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Queues a transaction.
   *
   * @param granted must put the lock into the table, or extend it
   * @param blocked runs once if the request has to wait, and must not change any lock
   */
  public Request addLock(
      String id, long timestamp, LockScope scope, Runnable granted, Runnable blocked) {
    return add(new Request(id, timestamp, scope, granted, blocked));
  }

  /** Queues a plain command. Its reservation lasts until it is {@linkplain #remove removed}. */
  public Request addReservation(LockScope scope, Runnable granted) {
    reservations++;
    return add(new Request(null, clock + 1, scope, granted, null));
  }

  /**
   * Like {@link #addReservation}, but older than every transaction, so that it wounds all holders.
   */
  public Request addOldestReservation(LockScope scope) {
    reservations++;
    return add(new Request(null, Long.MIN_VALUE, scope, () -> {}, null));
  }

  private Request add(Request request) {
    requests.add(request);
    isChanged = true;
    return request;
  }

  /** Withdraws a request or ends a reservation; does nothing if that has already happened. */
  public void remove(Request request) {
    if (requests.remove(request)) {
      reservations -= request.isReservation() ? 1 : 0;
      isChanged = true;
    }
  }

  /** Notes that a lock has left the table. */
  public void onUnlocked() {
    isChanged = true;
  }

  /** Whether {@link #grant} may find a request to grant. */
  public boolean hasWork() {
    return isChanged && !requests.isEmpty();
  }

  /** Ends overdue reservations. */
  public void tick() {
    for (Request request : List.copyOf(requests)) {
      if (request.isGranted && ++request.grantedTicks >= MAX_RESERVED_TICKS) {
        remove(request);
      }
    }
    isChanged = true;
  }

  /** Grants every request that can be granted now. */
  public void grant() {
    isChanged = false;
    List<Request> waiting = new ArrayList<>(requests);
    waiting.sort(Comparator.comparingLong(request -> request.timestamp));
    Claimed claimed = new Claimed();
    if (reservations > 0) {
      waiting.stream().filter(Request::isReservation).forEach(each -> reserve(each, claimed));
    }
    for (Request request : waiting) {
      if (request.isGranted || !requests.contains(request)) {
        continue;
      }
      LockScope scope = request.scope;
      Predicate<Lock> isOther = lock -> !lock.id().equals(request.id);
      if (!request.isReservation()
          && !claimed.conflicts(scope)
          && !table.conflicts(scope, isOther)) {
        requests.remove(request);
        request.granted.run();
        continue;
      }
      block(request);
      if (!table.conflicts(scope, isOther.and(lock -> lock.ageTicks() >= STALLED_LOCK_TICKS))) {
        claimed.add(scope);
      }
    }
  }

  private void block(Request request) {
    table.forEachConflict(
        request.scope,
        lock -> {
          if (!lock.id().equals(request.id)) {
            lock.woundUnlessOlderThan(request.timestamp);
          }
        });
    if (request.blocked != null) {
      request.blocked.run();
      request.blocked = null;
    }
  }

  private void reserve(Request request, Claimed claimed) {
    if (!request.isGranted && !table.conflicts(request.scope)) {
      request.isGranted = true;
      request.granted.run();
    }
    if (request.isGranted) {
      claimed.add(request.scope);
    }
  }

  /** The keys that earlier requests in the queue have claimed. */
  private static final class Claimed {
    /** Whether each key is claimed exclusively. */
    private final Map<String, Boolean> keys = new HashMap<>();

    private boolean hasWholeShard;

    void add(LockScope scope) {
      hasWholeShard |= scope.isWholeShard();
      scope.keys().forEach(key -> keys.merge(key, scope.isExclusive(), Boolean::logicalOr));
    }

    boolean conflicts(LockScope scope) {
      for (String key : scope.keys()) {
        Boolean isExclusive = keys.get(key);
        if (isExclusive != null && (isExclusive || scope.isExclusive())) {
          return true;
        }
      }
      return hasWholeShard || scope.isWholeShard() && !keys.isEmpty();
    }
  }
}
