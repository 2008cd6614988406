package io.vedette.protocol.topology;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The copies of a shard that confirm writes and decide elections. Any other copy is a learner: it
 * replicates, but no quorum counts it.
 *
 * <p>The set changes as in Raft's joint consensus. While {@code next} is not empty, a write needs a
 * majority of both sets, and elections count {@code current}. The change ends when the master
 * reports that a majority of {@code next} has all earlier writes.
 *
 * <p>Under {@code confirm-writes in-sync}, such a change also excludes voters that do not answer.
 * They remain <em>members</em>: they keep their data, the policies {@code majority} and {@code
 * majority-disk} still count them, and they vote again when they have caught up.
 *
 * @param current for each voter's node, the incarnation of the last process that the sentinels have
 *     seen with all of the copy's data; or {@link #ANY_PROCESS} or {@link #NO_PROCESS}
 * @param next the nodes that will be the voters; empty unless a change is in progress
 * @param outOfSync the members that are excluded, or that the change in progress excludes
 */
public record Voters(Map<String, Long> current, Set<String> next, Set<String> outOfSync) {
  /**
   * The incarnation when no process is recorded, as in a new shard or in a topology of an earlier
   * release.
   */
  public static final long ANY_PROCESS = 0;

  /** The incarnation of a copy that must catch up with the master before an election counts it. */
  public static final long NO_PROCESS = -1;

  public Voters {
    current = Collections.unmodifiableMap(new TreeMap<>(current));
    next = Collections.unmodifiableSet(new TreeSet<>(next));
    outOfSync = Collections.unmodifiableSet(new TreeSet<>(outOfSync));
  }

  /** Returns the set in which each of these copies votes. */
  public static Voters of(List<CopyLocation> copies) {
    Map<String, Long> all = new TreeMap<>();
    copies.forEach(copy -> all.put(copy.node(), ANY_PROCESS));
    return new Voters(all, Set.of(), Set.of());
  }

  public Set<String> nodes() {
    return current.keySet();
  }

  public boolean contains(String node) {
    return current.containsKey(node);
  }

  /** Returns the voters together with the copies that are out of sync. */
  public Set<String> members() {
    Set<String> members = new TreeSet<>(outOfSync);
    members.addAll(nodes());
    return members;
  }

  public boolean isMember(String node) {
    return contains(node) || outOfSync.contains(node);
  }

  /** Returns whether the change in progress removes the node's copy from the shard. */
  public boolean isRemoving(String node) {
    return contains(node) && !isStaying(node) && !outOfSync.contains(node);
  }

  /** Returns whether the change in progress removes any copy from the shard. */
  public boolean hasRemoval() {
    return nodes().stream().anyMatch(this::isRemoving);
  }

  /** Returns whether the change in progress only excludes or readmits members. */
  public boolean keepsMembers() {
    return !hasRemoval() && members().containsAll(next);
  }

  /** Returns whether the change in progress only readmits members. */
  public boolean isReadmitting() {
    return next.containsAll(nodes()) && members().containsAll(next);
  }

  /** Returns whether all members but the master are out of sync. */
  public boolean isMasterAlone() {
    return current.size() == 1 && !outOfSync.isEmpty();
  }

  public boolean isChanging() {
    return !next.isEmpty();
  }

  /** Returns whether the node votes now, and still will after the change in progress. */
  public boolean isStaying(String node) {
    return contains(node) && (next.isEmpty() || next.contains(node));
  }

  /** Returns the smallest number of voters that overlaps with every majority. */
  public int half() {
    return (current.size() + 1) / 2;
  }

  /** Returns whether this incarnation matches the one recorded for the node's copy. */
  public boolean isRecorded(String node, long incarnation) {
    long recorded = current.getOrDefault(node, NO_PROCESS);
    return recorded == ANY_PROCESS || recorded != NO_PROCESS && recorded == incarnation;
  }

  /** Returns these voters with the node as one of them, and with this process recorded for it. */
  public Voters with(String node, long incarnation) {
    Map<String, Long> updated = new TreeMap<>(current);
    updated.put(node, incarnation);
    return new Voters(updated, next, contains(node) ? outOfSync : minus(outOfSync, Set.of(node)));
  }

  /** Returns these voters without the node. Any change in progress is canceled. */
  public Voters without(String node) {
    Map<String, Long> updated = new TreeMap<>(current);
    updated.remove(node);
    return new Voters(updated, Set.of(), minus(minus(outOfSync, nodes()), Set.of(node)));
  }

  /** Starts a change to these nodes. An empty set cancels the change in progress. */
  public Voters changingTo(Set<String> nodes) {
    return new Voters(current, nodes.equals(nodes()) ? Set.of() : nodes, minus(outOfSync, nodes()));
  }

  /** Starts a change to some of the voters, after which the others are out of sync. */
  public Voters shrinkingTo(Set<String> nodes) {
    return new Voters(current, nodes, minus(members(), nodes));
  }

  /** Returns the voters after the change in progress. */
  Voters changed() {
    Map<String, Long> updated = new TreeMap<>();
    next.forEach(node -> updated.put(node, current.getOrDefault(node, NO_PROCESS)));
    return new Voters(updated, Set.of(), minus(outOfSync, next));
  }

  private static Set<String> minus(Set<String> nodes, Set<String> others) {
    Set<String> rest = new TreeSet<>(nodes);
    rest.removeAll(others);
    return rest;
  }
}
