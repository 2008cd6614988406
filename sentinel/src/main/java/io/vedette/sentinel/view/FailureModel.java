package io.vedette.sentinel.view;

import io.vedette.control.message.Role;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Predicts what the loss of some processes would cost, in addition to those that are already down.
 * Processes are identified by name.
 *
 * @param usableCopies the addresses of the copies that run and have their data
 * @param electableCopies those of them whose priority allows a promotion
 * @param fsyncingCopies those of them that have recorded that they acknowledge only fsynced writes
 * @param neededSentinels the larger of the quorum and the majority
 */
public record FailureModel(
    Topology topology,
    List<ProcessView> processes,
    Set<Endpoint> usableCopies,
    Set<Endpoint> electableCopies,
    Set<Endpoint> fsyncingCopies,
    int neededSentinels) {
  /** Returns the voters of a shard that would remain. */
  List<CopyLocation> remaining(Shard shard, Set<String> lost) {
    return shard.copies().stream()
        .filter(it ->
            shard.voters().contains(it.node())
                && usableCopies.contains(it.endpoint())
                && !lost.contains(it.node()))
        .toList();
  }

  /** Returns whether every shard has running voters, and all acknowledge only fsynced writes. */
  boolean areAllVotersFsyncing() {
    return topology.shards().stream()
        .map(shard -> remaining(shard, Set.of()).stream().map(CopyLocation::endpoint).toList())
        .allMatch(voters -> !voters.isEmpty() && fsyncingCopies.containsAll(voters));
  }

  /** Returns the shards that would keep fewer than half of their voters. */
  List<String> shardsAtRisk(Set<String> lost) {
    return shardsLeftWith(lost, (left, voters) -> 2 * left < voters);
  }

  /** Returns the shards that would keep half of their voters. Only one of two can go on alone. */
  List<String> shardsWithoutMajority(Set<String> lost) {
    return shardsLeftWith(lost, (left, voters) -> 2 * left == voters && voters > 2);
  }

  private List<String> shardsLeftWith(Set<String> lost, BiPredicate<Integer, Integer> test) {
    // A shard without slots, as a reshard creates it, has no data to lose.
    return topology.shards().stream()
        .filter(shard -> !shard.slots().isEmpty())
        .filter(shard -> {
          int left = remaining(shard, lost).size();
          return left < remaining(shard, Set.of()).size()
              && test.test(left, shard.voters().nodes().size());
        })
        .map(Shard::name)
        .toList();
  }

  /** Returns whether the loss would leave too few sentinels for a failover. */
  boolean isQuorumAtRisk(Set<String> lost) {
    long left = running(Role.SENTINEL, lost);
    return left < running(Role.SENTINEL, Set.of()) && left < neededSentinels;
  }

  long running(Role role, Set<String> lost) {
    return processes.stream()
        .filter(it -> it.role() == role && it.alive() && !lost.contains(it.name()))
        .count();
  }

  /** Returns whether every master would get a lease from its replicas for any length of time. */
  boolean servesWithoutSentinels(Set<String> lost) {
    return topology.site().role() == SiteRole.PRIMARY
        && !topology.sentinels().hasStandby()
        && topology.shards().stream()
            .allMatch(
                it -> it.copies().size() > 1 && remaining(it, lost).size() == it.copies().size());
  }

  /** Groups the names of the processes and of the nodes with copies, such as by zone. */
  Map<String, Set<String>> group(
      Function<CopyLocation, String> ofCopy, Function<ProcessView, Optional<String>> ofProcess) {
    Map<String, Set<String>> groups = new TreeMap<>();
    for (CopyLocation copy : topology.copies()) {
      groups.computeIfAbsent(ofCopy.apply(copy), _ -> new TreeSet<>()).add(copy.node());
    }
    for (ProcessView process : processes) {
      ofProcess
          .apply(process)
          .ifPresent(key -> groups.computeIfAbsent(key, _ -> new TreeSet<>()).add(process.name()));
    }
    return groups;
  }

  /** The zone of processes without one is the empty string. A proxy needs none. */
  Map<String, Set<String>> zones() {
    return group(
        CopyLocation::zone,
        it -> Optional.of(it.zone()).filter(zone -> it.role() != Role.PROXY || !zone.isEmpty()));
  }
}
