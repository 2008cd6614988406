package io.vedette.protocol.topology;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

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
 * @param voters the copies that quorums count; the master is always one of them
 * @param dataLoss describes an election that may have lost confirmed or saved writes; empty if
 *     there was none, or an operator has acknowledged it
 * @param slotsEpoch the epoch in which the shard last gained slots; 0 if it never has. Data of an
 *     earlier epoch may lack their keys
 * @param losslessSinceEpoch an epoch since which every change of master was a handover; 0 if none
 *     is known
 */
public record Shard(
    String name,
    SlotSet slots,
    long epoch,
    String master,
    long masterIncarnation,
    List<CopyLocation> copies,
    Voters voters,
    Retention retention,
    String dataLoss,
    long slotsEpoch,
    long losslessSinceEpoch) {
  public Shard {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(slots, "slots");
    Objects.requireNonNull(master, "master");
    copies = List.copyOf(copies);
    Set<String> nodes = new HashSet<>();
    copies.forEach(copy -> nodes.add(copy.node()));
    if (!nodes.contains(master)) {
      throw new IllegalArgumentException(
          name + ": the master " + master + " is not one of the shard's copies");
    }
    if (!voters.isStaying(master)
        || !nodes.containsAll(voters.members())
        || !nodes.containsAll(voters.next())) {
      throw new IllegalArgumentException(
          name + ": " + voters + " must include the master, and only copies of the shard");
    }
  }

  /** Creates a shard in which every copy votes and may have files. */
  public Shard(
      String name,
      SlotSet slots,
      long epoch,
      String master,
      long masterIncarnation,
      List<CopyLocation> copies) {
    this(
        name,
        slots,
        epoch,
        master,
        masterIncarnation,
        copies,
        Voters.of(copies),
        Retention.DISK,
        "",
        0,
        0);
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

  /** Returns whether every copy votes, and no change of the voters is in progress. */
  public boolean isSettled() {
    return !voters.isChanging() && voters.current().size() == copies.size();
  }

  /** Returns this shard with a master appointed in {@code newEpoch}. The master becomes a voter. */
  public Shard withMaster(String newMaster, long incarnation, long newEpoch) {
    Voters updated =
        voters.isStaying(newMaster)
            ? voters
            : voters.changingTo(Set.of()).with(newMaster, incarnation);
    return new Shard(
        name,
        slots,
        newEpoch,
        newMaster,
        incarnation,
        copies,
        updated,
        retention,
        dataLoss,
        slotsEpoch,
        isMaster(newMaster, incarnation) ? earliestLosslessEpoch() : newEpoch);
  }

  /** Returns the first epoch whose writes the master is known to have in full. */
  public long earliestLosslessEpoch() {
    return losslessSinceEpoch == 0 ? epoch : losslessSinceEpoch;
  }

  /** Returns this shard with a different set of slots. */
  public Shard withSlots(SlotSet newSlots) {
    return new Shard(
        name,
        newSlots,
        epoch,
        master,
        masterIncarnation,
        copies,
        voters,
        retention,
        dataLoss,
        slotsEpoch,
        losslessSinceEpoch);
  }

  public Shard withSlotsEpoch(long newSlotsEpoch) {
    return new Shard(
        name,
        slots,
        epoch,
        master,
        masterIncarnation,
        copies,
        voters,
        retention,
        dataLoss,
        newSlotsEpoch,
        losslessSinceEpoch);
  }

  public Shard withLosslessSinceEpoch(long newLosslessSinceEpoch) {
    return new Shard(
        name,
        slots,
        epoch,
        master,
        masterIncarnation,
        copies,
        voters,
        retention,
        dataLoss,
        slotsEpoch,
        newLosslessSinceEpoch);
  }

  public Shard withVoters(Voters newVoters) {
    return with(copies, newVoters);
  }

  /** Returns this shard with replicas that must catch up before an election counts them. */
  public Shard withUntrustedReplicas() {
    Voters untrusted = voters;
    for (String node : voters.nodes()) {
      untrusted = untrusted.with(node, node.equals(master) ? masterIncarnation : Voters.NO_PROCESS);
    }
    return withVoters(untrusted);
  }

  /** Ends the change of the voters. The copies that are no longer members are removed. */
  public Shard withVotersChanged() {
    List<CopyLocation> updated =
        copies.stream().filter(copy -> !voters.isRemoving(copy.node())).toList();
    return with(updated, voters.changed());
  }

  public Shard withRetention(Retention newRetention) {
    return new Shard(
        name,
        slots,
        epoch,
        master,
        masterIncarnation,
        copies,
        voters,
        newRetention,
        dataLoss,
        slotsEpoch,
        losslessSinceEpoch);
  }

  public Shard withDataLoss(String newDataLoss) {
    return new Shard(
        name,
        slots,
        epoch,
        master,
        masterIncarnation,
        copies,
        voters,
        retention,
        newDataLoss,
        slotsEpoch,
        losslessSinceEpoch);
  }

  /** Returns this shard with {@code changed} in place of its node's copy, or as a new learner. */
  public Shard withCopy(CopyLocation changed) {
    List<CopyLocation> updated = new ArrayList<>(copies);
    updated.replaceAll(copy -> copy.node().equals(changed.node()) ? changed : copy);
    if (copy(changed.node()).isEmpty()) {
      updated.add(changed);
    }
    return with(updated, voters);
  }

  /** Returns this shard without the replica on {@code node}. */
  public Shard withoutCopy(String node) {
    List<CopyLocation> updated = copies.stream().filter(copy -> !copy.node().equals(node)).toList();
    return with(updated, voters.without(node));
  }

  private Shard with(List<CopyLocation> newCopies, Voters newVoters) {
    return new Shard(
        name,
        slots,
        epoch,
        master,
        masterIncarnation,
        newCopies,
        newVoters,
        retention,
        dataLoss,
        slotsEpoch,
        losslessSinceEpoch);
  }
}
