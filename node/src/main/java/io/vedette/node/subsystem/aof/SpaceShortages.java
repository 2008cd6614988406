package io.vedette.node.subsystem.aof;

import io.vedette.runtime.process.MemberContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Tells the shard copies of a process that one of them has released its {@link SpaceReserve}. The
 * others must then refuse writes too, or they would use up that space. Thread-safe.
 */
public final class SpaceShortages {
  static SpaceShortages ofMember() {
    return MemberContext.current().service(SpaceShortages.class, SpaceShortages::new);
  }

  /** How far the reserves of a process may grow together, beyond their minimum. */
  private static final long MAX_GROWTH_BYTES = 64L << 20;

  private record Shortage(String reason, long neededBytes) {}

  private final Map<Path, Shortage> byReserve = new ConcurrentHashMap<>();

  private long growthBytes;

  /**
   * Takes a part of the budget for growth, so that many reserves do not fill the disk themselves.
   */
  synchronized boolean tryGrow(long bytes) {
    boolean fits = growthBytes + bytes <= MAX_GROWTH_BYTES;
    growthBytes += fits ? bytes : 0;
    return fits;
  }

  synchronized void onShrunk(long bytes) {
    growthBytes -= bytes;
  }

  /** Records that a reserve cannot be restored until this much space is free. */
  void add(Path reserve, String reason, long neededBytes) {
    byReserve.put(reserve, new Shortage(reason, neededBytes));
  }

  boolean isEmpty() {
    return byReserve.isEmpty();
  }

  void remove(Path reserve) {
    byReserve.remove(reserve);
  }

  /**
   * Returns the reason of a shortage that affects the caller, or null. The caller's own free space
   * decides, because the other copy may have stopped or may use another disk.
   */
  String affecting(LongSupplier freeBytes) {
    if (byReserve.isEmpty()) {
      return null;
    }
    long free = freeBytes.getAsLong();
    return byReserve.values().stream()
        .filter(shortage -> free < shortage.neededBytes())
        .map(Shortage::reason)
        .findAny()
        .orElse(null);
  }
}
