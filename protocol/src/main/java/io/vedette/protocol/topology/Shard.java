package io.vedette.protocol.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Describes one shard: its slots, its copies, and which copy is the master.
 *
 * <p>The master is appointed as a specific <em>process</em> incarnation. A node that finds its name
 * here with a different incarnation has restarted since the appointment and may have lost
 * acknowledged writes. It must not act as master, and waits until a newer epoch assigns it a role.
 *
 * @param name {@code shard-0}, {@code shard-1}, ...
 * @param epoch the epoch in which the master was appointed; copies reject replication streams of
 *     older epochs
 * @param master the name of the node that hosts the master
 * @param masterIncarnation the incarnation of that node's process at the time of the appointment
 * @param copies all copies, including the master
 */
public record Shard(
    String name,
    SlotSet slots,
    long epoch,
    String master,
    long masterIncarnation,
    List<CopyLocation> copies) {
  public Shard {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(slots, "slots");
    Objects.requireNonNull(master, "master");
    copies = List.copyOf(copies);
    boolean found = false;
    for (CopyLocation copy : copies) {
      found |= copy.node().equals(master);
    }
    if (!found) {
      throw new IllegalArgumentException(
          name + ": the master " + master + " is not one of the shard's copies");
    }
  }

  public CopyLocation masterCopy() {
    return copy(master).orElseThrow();
  }

  public Optional<CopyLocation> copy(String node) {
    for (CopyLocation copy : copies) {
      if (copy.node().equals(node)) {
        return Optional.of(copy);
      }
    }
    return Optional.empty();
  }

  /** Returns all copies except the master, in the order of {@link #copies}. */
  public List<CopyLocation> replicas() {
    List<CopyLocation> replicas = new ArrayList<>(copies.size());
    for (CopyLocation copy : copies) {
      if (!copy.node().equals(master)) {
        replicas.add(copy);
      }
    }
    return replicas;
  }

  /** Returns whether this incarnation of this node is the appointed master. */
  public boolean isMaster(String node, long incarnation) {
    return master.equals(node) && masterIncarnation == incarnation;
  }

  /** Returns this shard with a master appointed in {@code newEpoch}. */
  public Shard withMaster(String newMaster, long incarnation, long newEpoch) {
    return new Shard(name, slots, newEpoch, newMaster, incarnation, copies);
  }

  /** Returns this shard with a different set of slots. */
  public Shard withSlots(SlotSet now) {
    return new Shard(name, now, epoch, master, masterIncarnation, copies);
  }

  /** Returns this shard with {@code changed} added, replacing any copy on the same node. */
  public Shard withCopy(CopyLocation changed) {
    List<CopyLocation> now = new ArrayList<>(copies);
    now.replaceAll(copy -> copy.node().equals(changed.node()) ? changed : copy);
    if (copy(changed.node()).isEmpty()) {
      now.add(changed);
    }
    return new Shard(name, slots, epoch, master, masterIncarnation, now);
  }

  /** Returns this shard without the replica on {@code node}. */
  public Shard withoutCopy(String node) {
    List<CopyLocation> now = copies.stream().filter(copy -> !copy.node().equals(node)).toList();
    return new Shard(name, slots, epoch, master, masterIncarnation, now);
  }
}
