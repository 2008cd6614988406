package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Accepted;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.Propose;
import io.vedette.control.message.RequestVote;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.Vote;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The safety properties that must hold at every step of every simulation run. */
final class SafetyInvariants {
  private record Ballot(Endpoint voter, long epoch) {}

  private static final int OPINION_LIFETIME_MS = 2_500;

  private final Cluster cluster;
  private final Map<Long, Endpoint> leaders = new HashMap<>();
  private final Map<Ballot, Endpoint> votes = new HashMap<>();
  private final Map<Endpoint, Long> epochs = new HashMap<>();
  private final Map<Endpoint, TopologyVersion> stored = new HashMap<>();
  private final Map<TopologyVersion, Topology> proposals = new HashMap<>();
  private final NavigableMap<TopologyVersion, Topology> committed = new TreeMap<>();
  private final Map<Endpoint, Map<String, Long>> downSaid = new HashMap<>();
  private final Map<String, Set<Long>> acknowledged = new LinkedHashMap<>();
  private final Map<String, Long> executed = new HashMap<>();

  /** The shards as their writable copies last knew them. No two of them overlap. */
  private final List<Shard> writable = new ArrayList<>();

  SafetyInvariants(Cluster cluster) {
    this.cluster = cluster;
  }

  void onSend(SimSentinel from, Endpoint to, ControlMessage message) {
    switch (message) {
      case Propose(var leader, Topology topology, _, _) -> {
        long epoch = topology.version().epoch();
        assertThat(leaders.putIfAbsent(epoch, leader))
            .as("leader of epoch %d", epoch)
            .isIn(null, leader);
        same(proposals, topology);
        assertThat(from.durable().votedEpoch())
            .as("own vote is on disk before the proposal leaves")
            .isGreaterThanOrEqualTo(epoch);
      }
      case Accepted accepted when accepted.granted() ->
          assertThat(from.durable().accepted().version())
              .as("an acceptance is on disk before it leaves")
              .isGreaterThanOrEqualTo(accepted.version());
      case RequestVote request -> {
        assertThat(from.durable().votedEpoch())
            .as("own vote is on disk before the request leaves")
            .isGreaterThanOrEqualTo(request.epoch());
        ballot(from, request.epoch(), request.from());
        for (String shard : request.shards()) {
          assertThat(agreeing(shard))
              .as("sentinels that find %s down when %s stands", shard, request.from())
              .isGreaterThanOrEqualTo(cluster.quorum);
        }
      }
      case DownVotes opinions -> {
        Map<String, Long> said = downSaid.computeIfAbsent(from.control, c -> new HashMap<>());
        opinions.down().forEach(o -> said.put(o.shard() + " " + o.node(), now()));
      }
      case TopologyUpdate(var _, Topology topology) -> {
        if (proposals.containsKey(topology.version())
            && !committed.containsKey(topology.version())) {
          checkDurable(topology);
        }
        same(committed, topology);
      }
      case Vote vote when vote.granted() -> {
        assertThat(from.durable().votedEpoch())
            .as("a vote is on disk before it leaves")
            .isGreaterThanOrEqualTo(vote.asked());
        if (from.durable().votedEpoch() == vote.asked()) {
          assertThat(from.durable().votedFor()).as("the vote on disk").contains(to);
        }
        ballot(from, vote.asked(), to);
      }
      default -> {}
    }
  }

  private void checkDurable(Topology topology) {
    List<Endpoint> voters =
        topology.sentinels().isNone() ? cluster.contacts : topology.sentinels().voters();
    assertThat(voters)
        .filteredOn(
            it -> !topology.version().isNewerThan(stored.getOrDefault(it, TopologyVersion.NONE)))
        .as("voters that have stored %s at its commit", topology.version())
        .hasSizeGreaterThan(voters.size() / 2);
  }

  private long now() {
    return cluster.world.nowMs();
  }

  private long agreeing(String shard) {
    return downSaid.values().stream()
        .filter(said ->
            said.entrySet().stream()
                .anyMatch(e ->
                    e.getKey().startsWith(shard + " ")
                        && now() - e.getValue() < OPINION_LIFETIME_MS))
        .count();
  }

  private static void same(Map<TopologyVersion, Topology> known, Topology topology) {
    Topology first = known.putIfAbsent(topology.version(), topology);
    assertThat(topology).as("topology of a version").isIn(topology, first);
    if (first != null) {
      assertThat(topology).as("topology %s", topology.version()).isEqualTo(first);
    }
  }

  private void ballot(SimSentinel voter, long epoch, Endpoint candidate) {
    assertThat(votes.putIfAbsent(new Ballot(voter.control, epoch), candidate))
        .as("vote of %s in epoch %d", voter.control, epoch)
        .isIn(null, candidate);
  }

  /** Returns the voters of each committed topology that has been sent, oldest first. */
  List<List<Endpoint>> groups() {
    return committed.values().stream()
        .filter(it -> !it.isNone())
        .map(it -> it.sentinels().voters())
        .toList();
  }

  /** Forgets the topologies that were sent, because the test has rewritten all files. */
  void forgetTopologies() {
    committed.clear();
    proposals.clear();
  }

  /** Forgets what a sentinel has promised, because its directory was replaced. */
  void onLedgerLost(SimSentinel sentinel) {
    epochs.remove(sentinel.control);
    votes.keySet().removeIf(ballot -> ballot.voter.equals(sentinel.control));
  }

  void onExecuted(String shard, long number) {
    executed.merge(shard, number, Math::max);
  }

  void onAcknowledged(String shard, long number) {
    acknowledged.computeIfAbsent(shard, s -> new LinkedHashSet<>()).add(number);
  }

  Set<Long> acknowledged(String shard) {
    return acknowledged.getOrDefault(shard, Set.of());
  }

  /** Returns the acknowledged writes in these slots, whichever shard acknowledged them. */
  Set<Long> acknowledged(SlotSet slots) {
    Set<Long> all = new HashSet<>();
    for (Set<Long> numbers : acknowledged.values()) {
      numbers.stream().filter(n -> slots.contains(SimSlots.slotOf(n))).forEach(all::add);
    }
    return all;
  }

  /** Runs whenever a sentinel starts or its disk changes. */
  void checkEpoch(SimSentinel sentinel) {
    stored.merge(
        sentinel.control,
        sentinel.durable().accepted().version(),
        (a, b) -> a.isNewerThan(b) ? a : b);
    long epoch = sentinel.durable().epoch();
    Long before = epochs.put(sentinel.control, epoch);
    if (before != null && epoch < before) {
      throw new AssertionError(sentinel.control + " went from epoch " + before + " to " + epoch);
    }
  }

  /** Runs after every event. It compares the writable copies only when they have changed. */
  void checkWriters() {
    int count = 0;
    for (SimNode node : cluster.nodes.values()) {
      if (node.isUp()) {
        for (SimCopy copy : node.copies.values()) {
          if (copy.mayWrite()) {
            if (count == writable.size() || writable.get(count) != copy.shard()) {
              writable.subList(count, writable.size()).clear();
              addWriter(copy);
            }
            count++;
          }
        }
      }
    }
  }

  private void addWriter(SimCopy copy) {
    for (Shard other : writable) {
      if (other.name().equals(copy.shardName)) {
        throw new AssertionError(copy + " may be written on " + other.master() + ", too");
      }
      if (other.slots().intersects(copy.shard().slots())) {
        throw new AssertionError(copy + " and " + other.name() + " may write to one slot");
      }
    }
    writable.add(copy.shard());
  }
}
