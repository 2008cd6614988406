package io.vedette.cli.restore;

import io.vedette.cli.importer.connection.ImportEndpoint;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The memory of a shard copy, a node or a server.
 *
 * @param slots the slots whose keys it stores
 * @param limitBytes the size from which it evicts keys or rejects writes
 */
record MemoryBudget(String name, SlotSet slots, long limitBytes, long usedBytes) {
  private static final double MIB = 1 << 20;

  /**
   * Asks the target for its budgets. A copy that does not answer is left out.
   *
   * @param newMaxMemoryBytes the {@code maxmemory} that the restore will set; 0 for none
   */
  static List<MemoryBudget> of(RestoreTarget target, long newMaxMemoryBytes, Consumer<String> log) {
    List<RestoreTarget.Copy> copies =
        target.copies().isEmpty()
            ? List.of(
                new RestoreTarget.Copy(
                    "the target", "the target", target.address(), SlotSet.even(0, 1), 1))
            : target.copies();
    Map<String, MemoryBudget> budgets = new TreeMap<>();
    for (RestoreTarget.Copy copy : copies) {
      try (ReconnectingClient client =
          ReconnectingClient.connect(
              new ImportEndpoint("server", copy.address(), target.access(), log), 0)) {
        MemoryBudget budget = of(copy, client.info("memory"), newMaxMemoryBytes);
        budgets.merge(budget.name, budget, MemoryBudget::plus);
      } catch (ClusterException e) {
        log.accept("warning: cannot check the memory of " + copy.name() + ": " + e.getMessage());
      }
    }
    return List.copyOf(budgets.values());
  }

  static MemoryBudget of(
      RestoreTarget.Copy copy, Map<String, String> info, long newMaxMemoryBytes) {
    // Redis and earlier releases report only maxmemory, where 0 means no limit.
    long limitBytes =
        LongStream.of(
                number(info, "maxmemory_share"),
                number(info, "maxmemory") / copy.copiesOnNode(),
                newMaxMemoryBytes / copy.copiesOnNode())
            .filter(bytes -> bytes > 0)
            .min()
            .orElse(Long.MAX_VALUE);
    // Without maxmemory, the copies of a node share its whole heap.
    boolean isShared = number(info, "maxmemory") == 0 && newMaxMemoryBytes == 0;
    return new MemoryBudget(
        isShared ? copy.node() : copy.name(),
        copy.slots(),
        limitBytes,
        number(info, "used_memory"));
  }

  /** Combines two copies that share their memory. */
  private MemoryBudget plus(MemoryBudget other) {
    return new MemoryBudget(
        name,
        slots.with(other.slots),
        Math.max(limitBytes, other.limitBytes),
        usedBytes + other.usedBytes);
  }

  private static long number(Map<String, String> info, String field) {
    return Long.parseLong(info.getOrDefault(field, "0"));
  }

  /** Returns this budget after all of its data has been deleted. */
  MemoryBudget emptied() {
    return new MemoryBudget(name, slots, limitBytes, 0);
  }

  /** Describes the shortage, if the slots cannot grow by the given numbers of bytes. */
  Optional<String> findShortage(IntToLongFunction growthBytes) {
    long growth =
        IntStream.range(0, Slots.COUNT).filter(slots::contains).mapToLong(growthBytes).sum();
    return growth <= 0 || usedBytes + growth <= limitBytes
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "%s would need about %,.1f MB but is limited to %,.1f MB",
                name,
                (usedBytes + growth) / MIB,
                limitBytes / MIB));
  }
}
