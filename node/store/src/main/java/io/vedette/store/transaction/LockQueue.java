package io.vedette.store.transaction;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Orders the transactions and commands that wait for locked keys, so that none starves.
 *
 * <p>A transaction gets its lock when no holder and no earlier request conflicts with it. A plain
 * command takes no lock and goes ahead of waiting transactions: it gets a reservation, which keeps
 * transactions away from its keys until the command has arrived and run. Confined to the shard's
 * thread.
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
    private final LockScope scope;
    private final boolean isReservation;
    private final Runnable granted;
    private boolean isGranted;
    private int grantedTicks;

    private Request(LockScope scope, boolean isReservation, Runnable granted) {
      this.scope = scope;
      this.isReservation = isReservation;
      this.granted = granted;
    }

    public boolean isGranted() {
      return isGranted;
    }
  }

  private final LockTable table;
  private final Set<Request> requests = new LinkedHashSet<>();
  private int reservations;
  private boolean isChanged;

  public LockQueue(LockTable table) {
    this.table = table;
  }

  public boolean isEmpty() {
    return requests.isEmpty();
  }

  /** Queues a transaction. When {@code granted} runs, it must put its lock into the table. */
  public Request addLock(LockScope scope, Runnable granted) {
    return add(new Request(scope, false, granted));
  }

  /** Queues a plain command. Its reservation lasts until it is {@linkplain #remove removed}. */
  public Request addReservation(LockScope scope, Runnable granted) {
    reservations++;
    return add(new Request(scope, true, granted));
  }

  private Request add(Request request) {
    requests.add(request);
    isChanged = true;
    return request;
  }

  /** Withdraws a request or ends a reservation; does nothing if that has already happened. */
  public void remove(Request request) {
    if (requests.remove(request)) {
      reservations -= request.isReservation ? 1 : 0;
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
    List<Request> waiting = List.copyOf(requests);
    Claimed claimed = new Claimed();
    if (reservations > 0) {
      waiting.stream().filter(each -> each.isReservation).forEach(each -> reserve(each, claimed));
    }
    for (Request request : waiting) {
      if (request.isGranted || !requests.contains(request)) {
        continue;
      }
      LockScope scope = request.scope;
      if (!request.isReservation && !claimed.conflicts(scope) && !table.conflicts(scope)) {
        requests.remove(request);
        request.granted.run();
      } else if (!table.conflicts(scope, lock -> lock.ageTicks() >= STALLED_LOCK_TICKS)) {
        claimed.add(scope);
      }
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
