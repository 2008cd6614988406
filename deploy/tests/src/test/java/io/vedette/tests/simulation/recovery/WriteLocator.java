package io.vedette.tests.simulation.recovery;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/** Finds the numbers of {@link NumberedWrites} in the memory and the files of shard copies. */
public final class WriteLocator {
  /** The directory, below that of a copy, to which the copy moves files that it must replace. */
  private static final String REPLACED = "/replaced";

  /** A node's copy of a shard. */
  public record Holder(SimNode node, String shard) {
    @Override
    public String toString() {
      return shard + " on " + node.host();
    }
  }

  private final SimCluster cluster;
  private final List<String> keys;

  public WriteLocator(SimCluster cluster, List<String> keys) {
    this.cluster = cluster;
    this.keys = keys;
  }

  /** The copies of all shards, without those on nodes that are gone for good. */
  List<Holder> members() {
    List<Holder> members = new ArrayList<>();
    cluster.newestTopologyEver().shards().forEach(shard -> members.addAll(copiesOf(shard)));
    members.removeIf(member -> !cluster.nodes().contains(member.node()));
    return members;
  }

  public List<Holder> copiesOf(Shard shard) {
    List<Holder> copies = new ArrayList<>();
    for (CopyLocation copy : shard.copies()) {
      copies.add(new Holder(cluster.node(copy.node()), shard.name()));
    }
    return copies;
  }

  Map<String, List<String>> lists(Holder copy) {
    return copy.node().isAlive() ? copy.node().lists(copy.shard(), keys) : Map.of();
  }

  public BitSet inMemory(Holder copy) {
    return numbers(lists(copy));
  }

  /** The writes that the copy would load at a restart. */
  public BitSet inFiles(Holder copy) {
    return numbers(copy.node().storedLists(copy.shard(), keys));
  }

  BitSet inReplacedFiles(Holder copy) {
    return numbers(copy.node().storedLists(copy.shard() + REPLACED, keys));
  }

  /** The writes that clients can read: those at the master of the shard that owns their key. */
  BitSet inMasters() {
    BitSet found = new BitSet();
    for (String key : keys) {
      Shard shard = cluster.shardOf(key);
      found.or(numbers(cluster.node(shard.master()).lists(shard.name(), List.of(key))));
    }
    return found;
  }

  /** The writes that are now in the memory of all copies of their shard. */
  BitSet inAllCopies() {
    BitSet found = new BitSet();
    Topology topology = cluster.newestTopologyEver();
    for (Shard shard : topology.shards()) {
      List<Holder> copies = copiesOf(shard);
      BitSet common = inMemory(copies.removeLast());
      copies.forEach(copy -> common.and(inMemory(copy)));
      found.or(common);
    }
    return found;
  }

  /** Returns those of the writes that none of the copies has in memory or in its files. */
  public BitSet missingFrom(List<Holder> copies, BitSet writes) {
    BitSet missing = (BitSet) writes.clone();
    copies.forEach(copy -> missing.andNot(inMemory(copy)));
    for (Holder copy : copies) {
      // Loading files is expensive, and is seldom needed.
      if (!missing.isEmpty()) {
        missing.andNot(inFiles(copy));
      }
    }
    return missing;
  }

  private static BitSet numbers(Map<String, List<String>> lists) {
    BitSet numbers = new BitSet();
    lists.values().forEach(list -> list.forEach(number -> numbers.set(Integer.parseInt(number))));
    return numbers;
  }
}
