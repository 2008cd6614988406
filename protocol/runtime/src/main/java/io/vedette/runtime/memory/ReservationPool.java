package io.vedette.runtime.memory;

import java.util.Comparator;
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
  private final long budgetBytes;
  private final Set<Reservation> reservations = new LinkedHashSet<>();
  private final Map<Reservation, Long> waiting = new LinkedHashMap<>();
  private volatile long bytes;
  private volatile boolean hasWaiters;

  /** The reservation that does not count toward the budget, or null. */
  private Reservation exempt;

  ReservationPool(long budgetBytes) {
    this.budgetBytes = budgetBytes;
  }

  /** Needs no lock. */
  long bytes() {
    return bytes;
  }

  /** Needs no lock. */
  boolean hasWaiters() {
    return hasWaiters;
  }

  /** Sums the waiting requests, each up to this size. */
  long waitingBytes(long maxEachBytes) {
    return waiting.values().stream().mapToLong(wanted -> Math.min(wanted, maxEachBytes)).sum();
  }

  Set<Reservation> reservations() {
    return reservations;
  }

  /** A reservation must leave a quarter of its size free, so that smaller ones need not wait. */
  boolean fits(Reservation one, long wantedBytes) {
    long otherBytes = bytes - one.bytes - (exempt == null || exempt == one ? 0 : exempt.bytes);
    return otherBytes + wantedBytes + wantedBytes / 4 <= budgetBytes;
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
    if (wantedBytes <= one.bytes || fits(one, wantedBytes)) {
      return true;
    }
    exempt = exempt == null ? one : exempt;
    return exempt == one;
  }

  void cancelWait(Reservation one) {
    waiting.remove(one);
    hasWaiters = !waiting.isEmpty();
  }

  /** Sets the size regardless of the budget, and passes freed memory on. */
  void resize(Reservation one, long newBytes) {
    boolean hasFreed = newBytes < one.bytes;
    count(one, newBytes);
    if (exempt == one && (newBytes == 0 || fits(one, newBytes))) {
      exempt = null;
      hasFreed = true;
    }
    if (hasFreed && !waiting.isEmpty()) {
      waiting.entrySet().removeIf(next -> tryGrant(next.getKey(), next.getValue()));
      hasWaiters = !waiting.isEmpty();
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
    one.largestGrowthBytes =
        Math.min(newBytes, Math.max(one.largestGrowthBytes, newBytes - one.bytes));
    bytes += newBytes - one.bytes;
    one.bytes = newBytes;
  }

  /** Revokes the largest stalled reservation if a client that is not stalled waits for memory. */
  void revokeStalled() {
    if (!waiting.keySet().stream().allMatch(Reservation::isStalled)) {
      reservations.stream()
          .filter(it -> it.isStalled() && it.isRevocable())
          .max(Comparator.comparingLong(it -> it.bytes))
          .ifPresent(Reservation::revoke);
    }
  }
}
