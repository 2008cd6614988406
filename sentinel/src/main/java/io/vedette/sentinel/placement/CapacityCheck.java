package io.vedette.sentinel.placement;

import io.vedette.control.message.Announce;
import io.vedette.control.message.CopyWeight;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.Members.Member;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the shard copies that receive slots have enough memory for them. Slots that a copy
 * gives away still count, because their keys are deleted only after the ownership transfer.
 */
final class CapacityCheck {
  private final Topology topology;
  private final SlotWeights weights;
  private final HealthMonitor monitor;
  private final Map<String, Long> bytes = new HashMap<>();
  private final Map<String, Long> arriving = new HashMap<>();

  /** {@code maxmemory}, which is a setting of the whole database. */
  private long maxBytes;

  private CapacityCheck(Topology topology, SlotWeights weights, HealthMonitor monitor) {
    this.topology = topology;
    this.weights = weights;
    this.monitor = monitor;
    for (Shard shard : topology.shards()) {
      for (CopyLocation copy : shard.copies()) {
        weight(shard, copy).ifPresent(told -> maxBytes = told.maxBytes());
      }
      bytes.put(shard.name(), weight(shard, shard.masterCopy()).map(w -> w.usedBytes()).orElse(0L));
    }
    for (SlotMove move : topology.moves()) {
      arriving.merge(move.to(), weights.bytes(move.slots()), Long::sum);
    }
  }

  private Optional<CopyWeight> weight(Shard shard, CopyLocation copy) {
    return monitor.copy(shard.name(), copy.node()).flatMap(CopyFailureDetector::weight);
  }

  /**
   * Checks the memory needed for planned migrations.
   *
   * @param planned the topology that contains them
   * @return empty if memory is sufficient or unknown
   */
  static Optional<Refusal> refusal(Topology planned, SlotWeights weights, HealthMonitor monitor) {
    CapacityCheck capacity = new CapacityCheck(planned, weights, monitor);
    return capacity.maxBytes == CopyWeight.EVICTS
        ? Optional.empty()
        : monitor.members().nodes().stream()
            .map(Member::announce)
            .flatMap(node -> capacity.refusal(node).stream())
            .findFirst();
  }

  private Optional<Refusal> refusal(Announce node) {
    long all = 0;
    long allArriving = 0;
    int copies = 0;
    for (Shard shard : topology.shards()) {
      if (shard.copy(node.name()).isPresent()) {
        copies++;
        all += bytes.get(shard.name());
        allArriving += arriving.getOrDefault(shard.name(), 0L);
      }
    }
    if (node.capacityBytes() > 0 && allArriving > 0 && all + allArriving > node.capacityBytes()) {
      return shortage(
          "%s has capacity for %s, stores %s, and would receive %s",
          node.name(), text(node.capacityBytes()), text(all), text(allArriving));
    }
    for (Shard shard : topology.shards()) {
      long holds = bytes.get(shard.name());
      long gets = arriving.getOrDefault(shard.name(), 0L);
      if (maxBytes > 0
          && gets > 0
          && shard.copy(node.name()).isPresent()
          && holds + gets > maxBytes / copies) {
        return shortage(
            "%s on %s is limited to %s (maxmemory %s shared by %d copies), stores %s,"
                + " and would receive %s",
            shard.name(),
            node.name(),
            text(maxBytes / copies),
            text(maxBytes),
            copies,
            text(holds),
            text(gets));
      }
    }
    return Optional.empty();
  }

  private static String text(long bytes) {
    return bytes >= 10L << 30
        ? String.format(Locale.ROOT, "%.1f GB", bytes / (double) (1L << 30))
        : String.format(Locale.ROOT, "%.1f MB", bytes / (double) (1L << 20));
  }

  private static Optional<Refusal> shortage(String format, Object... values) {
    return Optional.of(
        Refusal.error(
            "not enough memory for the slots to be migrated: "
                + String.format(Locale.ROOT, format, values)));
  }
}
