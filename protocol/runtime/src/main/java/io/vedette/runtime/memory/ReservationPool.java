package io.vedette.runtime.memory;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Shares one budget among {@link Reservation}s. One of them at a time may exceed it, so that a
 * client always makes progress and a command can be larger than the budget. The others get that
 * right in the order of their requests. Guarded by the ledger's lock.
 */
final class ReservationPool {

  private final Set<Reservation> reservations = new LinkedHashSet<>();
  private final Map<Reservation, Long> waiting = new LinkedHashMap<>();
  private final Map<Object, Long> bytesByGroup = new HashMap<>();
  private long budgetBytes;
  private volatile long bytes;
  private volatile int size;
  private volatile boolean hasWaiters;

  /** The used part of the budget. A group uses at most its share, whatever it holds. */
  private long usedBytes;

  /** The reservation that does not count toward the budget, or null. */
  private Reservation exempt;

  void setBudget(long newBytes) {
    budgetBytes = newBytes;
    usedBytes = 0;
    for (Map.Entry<Object, Long> group : bytesByGroup.entrySet()) {
      usedBytes += Math.min(group.getValue(), shareBytes(group.getKey()));
    }
  }

  /** Needs no lock. */
  long bytes() {
    return bytes;
  }

  /** Returns the number of reservations that hold memory. Needs no lock. */
  int size() {
    return size;
  }

  /** Needs no lock. */
  boolean hasWaiters() {
    return hasWaiters;
  }

  /** Sums the announced sizes of the waiting requests, each up to this size. */
  long waitingBytes(long maxEachBytes) {
    return waiting.keySet().stream()
        .mapToLong(it -> Math.min(it.announcedBytes, maxEachBytes))
        .sum();
  }

  Set<Reservation> reservations() {
    return reservations;
  }

  boolean isExempt(Reservation.Holder holder) {
    return exempt != null && exempt.holder.client() == holder.client();
  }

  /**
   * Whether a reservation may have this size within the budget and its group's share.
   *
   * @param finalBytes the size that it must reach before it frees anything
   */
  boolean fits(Reservation one, long wantedBytes, long finalBytes) {
    long ownBytes = one == exempt ? 0 : one.bytes;
    long groupBytes = bytesByGroup.getOrDefault(one.group, 0L);
    return fits(wantedBytes, finalBytes, usedBytes - ownBytes, budgetBytes)
        && fits(wantedBytes, finalBytes, groupBytes - ownBytes, shareBytes(one.group));
  }

  /**
   * The first half of a budget is open to all. The second half is for requests that can finish in
   * it and leave a quarter of their size free, so that smaller ones need not wait.
   */
  private static boolean fits(long wantedBytes, long finalBytes, long otherBytes, long maxBytes) {
    return otherBytes + wantedBytes <= maxBytes / 2
        || Math.max(wantedBytes, finalBytes) <= (maxBytes - otherBytes) / 5 * 4;
  }

  private long shareBytes(Object group) {
    return group == null ? budgetBytes : budgetBytes / 2;
  }

  MemoryGrant reserve(Reservation one, long wantedBytes) {
    if (!tryAdmit(one, wantedBytes)) {
      waiting.put(one, wantedBytes);
      hasWaiters = true;
      return MemoryGrant.WAIT;
    }
    cancelWait(one);
    resize(one, wantedBytes);
    return MemoryGrant.GRANTED;
  }

  private boolean tryAdmit(Reservation one, long wantedBytes) {
    if (wantedBytes <= one.bytes || fits(one, wantedBytes, one.announcedBytes)) {
      return true;
    }
    if (exempt == null) {
      use(one, -one.bytes);
      exempt = one;
    }
    return exempt == one || one.hasPriority();
  }

  void cancelWait(Reservation one) {
    waiting.remove(one);
    hasWaiters = !waiting.isEmpty();
  }

  void setGroup(Reservation one, Object group) {
    use(one, -one.bytes);
    one.group = group;
    use(one, one.bytes);
  }

  /** Sets the size regardless of the budget, and passes freed memory on. */
  void resize(Reservation one, long newBytes) {
    boolean hasFreed = newBytes < one.bytes;
    count(one, newBytes);
    if (exempt == one && (newBytes == 0 || fits(one, newBytes, one.announcedBytes))) {
      exempt = null;
      use(one, newBytes);
      hasFreed = true;
    }
    if (hasFreed && !waiting.isEmpty()) {
      waiting.entrySet().removeIf(next -> tryGrant(next.getKey(), next.getValue()));
      hasWaiters = !waiting.isEmpty();
    }
  }

  /** Grants a waiting request if that has become possible. */
  void retry(Reservation one) {
    if (waiting.get(one) instanceof Long wantedBytes && tryGrant(one, wantedBytes)) {
      cancelWait(one);
    }
  }

  private boolean tryGrant(Reservation one, long wantedBytes) {
    if (!tryAdmit(one, wantedBytes)) {
      return false;
    }
    count(one, Math.max(one.bytes, wantedBytes));
    one.holder.onGranted();
    return true;
  }

  private void count(Reservation one, long newBytes) {
    if (newBytes == 0) {
      reservations.remove(one);
      one.stalledTicks = 0;
    } else if (one.bytes == 0) {
      reservations.add(one);
    }
    size = reservations.size();
    one.largestGrowthBytes =
        Math.min(newBytes, Math.max(one.largestGrowthBytes, newBytes - one.bytes));
    use(one, newBytes - one.bytes);
    bytes += newBytes - one.bytes;
    one.bytes = newBytes;
  }

  private void use(Reservation one, long moreBytes) {
    if (one == exempt || moreBytes == 0) {
      return;
    }
    long groupBytes = bytesByGroup.merge(one.group, moreBytes, Long::sum);
    long shareBytes = shareBytes(one.group);
    usedBytes += Math.min(groupBytes, shareBytes) - Math.min(groupBytes - moreBytes, shareBytes);
    if (groupBytes == 0) {
      bytesByGroup.remove(one.group);
    }
  }

  /** Revokes the largest stalled reservation if a client that is not stalled waits for memory. */
  void revokeStalled() {
    if (!waiting.keySet().stream().allMatch(Reservation::isStalled)) {
      reservations.stream()
          .filter(it -> it.isStalled() && it.isRevocable())
          .max(Reservation.BY_SIZE)
          .ifPresent(Reservation::revoke);
    }
  }
}
