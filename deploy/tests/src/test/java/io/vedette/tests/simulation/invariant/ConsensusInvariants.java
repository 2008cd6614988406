package io.vedette.tests.simulation.invariant;

import static io.vedette.tests.simulation.invariant.ClusterInvariants.require;

import io.vedette.control.message.Accepted;
import io.vedette.control.message.Fence;
import io.vedette.control.message.Propose;
import io.vedette.control.message.RequestVote;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.Vote;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Checks the sentinels' messages, and follows the newest topology that they have announced. */
final class ConsensusInvariants {
  private record Ballot(SimProcess voter, long epoch) {}

  private final SimCluster cluster;
  private final Map<Ballot, SimProcess> votes = new HashMap<>();
  private final Map<Ballot, TopologyVersion> candidacies = new HashMap<>();
  private final Map<TopologyVersion, Topology> proposals = new HashMap<>();
  private Topology committed = Topology.none();

  ConsensusInvariants(SimCluster cluster) {
    this.cluster = cluster;
  }

  Topology committed() {
    return committed;
  }

  void onSent(SimSentinel sender, SimProcess receiver, Object message) {
    switch (message) {
      case RequestVote request -> {
        candidacies.put(new Ballot(sender, request.epoch()), request.accepted());
        checkVote(sender, request.epoch(), sender);
      }
      case Vote vote when vote.granted() -> checkVote(sender, vote.asked(), receiver);
      case Fence fence -> checkLeader(sender, fence.epoch());
      case Propose proposal -> checkProposal(sender, proposal.topology());
      case Accepted accepted when accepted.granted() ->
          require(
              hasStored(sender, accepted.version()),
              "%s accepts %s before it is on disk",
              sender.host(),
              accepted.version());
      case TopologyUpdate update -> checkCommit(update.topology());
      default -> {}
    }
  }

  private void checkVote(SimSentinel voter, long epoch, SimProcess candidate) {
    require(
        voter.ledger().votedEpoch() >= epoch, "%s sends a vote that is not on disk", voter.host());
    require(
        votes.computeIfAbsent(new Ballot(voter, epoch), _ -> candidate) == candidate,
        "%s votes twice in epoch %s",
        voter.host(),
        epoch);
  }

  private void checkLeader(SimSentinel leader, long epoch) {
    require(
        isMajority(voter -> votes.get(new Ballot(voter, epoch)) == leader),
        "%s leads epoch %s without a majority",
        leader.host(),
        epoch);
  }

  private void checkProposal(SimSentinel leader, Topology topology) {
    checkLeader(leader, topology.version().epoch());
    require(
        proposals.computeIfAbsent(topology.version(), _ -> topology).equals(topology),
        "two topologies have the version %s",
        topology.version());
  }

  private void checkCommit(Topology topology) {
    TopologyVersion version = topology.version();
    if (version.isNewerThan(committed.version())) {
      require(
          isMajority(voter -> hasStored(voter, version)),
          "%s is committed without a majority",
          version);
      committed = topology;
    }
  }

  /** A candidate that has the votes to lead must know all that earlier leaders have committed. */
  void checkCandidates() {
    candidacies.keySet().removeIf(it -> it.epoch() <= committed.version().epoch());
    candidacies.forEach((candidate, accepted) ->
        require(
            !committed.version().isNewerThan(accepted)
                || !isMajority(
                    voter -> votes.get(new Ballot(voter, candidate.epoch())) == candidate.voter()),
            "%s wins epoch %s without knowing %s",
            candidate.voter().host(),
            candidate.epoch(),
            committed.version()));
  }

  private static boolean hasStored(SimSentinel sentinel, TopologyVersion version) {
    return !version.isNewerThan(sentinel.ledger().accepted().version());
  }

  private boolean isMajority(Predicate<SimSentinel> test) {
    return 2 * cluster.sentinels().stream().filter(test).count() > cluster.sentinels().size();
  }
}
