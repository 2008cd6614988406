package io.vedette.sentinel.monitor;

import io.vedette.control.message.DownVotes;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.TopologyStamp;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.Electorate;
import io.vedette.sentinel.consensus.VoteLedger;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The other sentinels: the voters, and those that run without a vote. */
public final class SentinelPeers {
  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final Electorate electorate;
  private final Map<Endpoint, PeerObservation> observed = new LinkedHashMap<>();

  /** The group for which {@link #voters} was computed; null before the first call. */
  private SentinelGroup group;

  private List<PeerObservation> voters = List.of();

  SentinelPeers(SentinelConfig config, VoteLedger ledger, Electorate electorate) {
    this.config = config;
    this.ledger = ledger;
    this.electorate = electorate;
  }

  /** Returns the other voters, whether or not they have been heard. */
  public List<PeerObservation> voters() {
    if (group != electorate.group()) {
      group = electorate.group();
      voters =
          electorate.voters().stream()
              .filter(voter -> !voter.equals(config.control()))
              .map(voter -> observed.computeIfAbsent(voter, PeerObservation::new))
              .toList();
    }
    return voters;
  }

  /** Returns the last message of each other sentinel that is running, with or without a vote. */
  public List<DownVotes> running(long nowMs) {
    return observed.values().stream()
        .filter(peer -> peer.isFresh(nowMs))
        .flatMap(peer -> peer.last().stream())
        .toList();
  }

  /** Returns the proxies that the running peers want to advertise. */
  List<Endpoint> proxyVotes(long nowMs) {
    return running(nowMs).stream().flatMap(peer -> peer.standing().proxyVote().stream()).toList();
  }

  /** Returns the running peers that report this vote. It may not be on their disks yet. */
  public List<Endpoint> votingFor(Endpoint candidate, long epoch, long nowMs) {
    return running(nowMs).stream()
        .filter(
            peer -> peer.votedEpoch() == epoch && peer.votedFor().equals(Optional.of(candidate)))
        .map(DownVotes::from)
        .toList();
  }

  /** Returns the running peers that report this acceptance. It may not be on their disks yet. */
  public List<Endpoint> accepting(TopologyVersion version, long nowMs) {
    return running(nowMs).stream()
        .filter(peer -> peer.accepted().equals(version))
        .map(DownVotes::from)
        .toList();
  }

  /** Returns whether this is the local sentinel, or one that has been heard recently. */
  public boolean isRunning(Endpoint sentinel, long nowMs) {
    return sentinel.equals(config.control())
        || (observed.containsKey(sentinel) && observed.get(sentinel).isFresh(nowMs));
  }

  /**
   * Describes why the configured sentinels cannot become the first group; empty if they can. If
   * configuration files list different sentinels, each list could get its own majority.
   */
  public Optional<Refusal> configurationConflict(long nowMs) {
    Set<Endpoint> own = Set.copyOf(config.sentinels());
    for (DownVotes peer : running(nowMs)) {

      if (own.contains(peer.from()) && !own.equals(Set.copyOf(peer.standing().configured()))) {
        return Optional.of(
            Refusal.error(
                "the voting sentinels cannot be recorded, because 'sentinels' differs between "
                    + config.name()
                    + " and "
                    + peer.name()
                    + "; list the same sentinels in both files, and restart the one that you change"));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the last messages of the other voters that have a topology, if they overlap with every
   * majority even without this sentinel; otherwise none. One of them has then accepted each
   * committed topology.
   */
  public List<DownVotes> overlappingEveryMajority() {
    List<DownVotes> peerReports =
        voters().stream()
            .flatMap(peer -> peer.last().stream())
            .filter(peer -> !peer.accepted().equals(TopologyVersion.NONE))
            .toList();
    return peerReports.size() > electorate.voters().size() - electorate.majority()
        ? peerReports
        : List.of();
  }

  public boolean isMajorityRunning(List<Endpoint> sentinels, long nowMs) {
    return 2 * sentinels.stream().filter(it -> isRunning(it, nowMs)).count() > sentinels.size();
  }

  /**
   * Returns whether to handle this sender's vote requests and proposals. A sentinel that is not a
   * voter here can have a newer topology in which it is one.
   */
  public boolean isKnown(Endpoint sender) {
    return electorate.voters().contains(sender)
        || config.sentinels().contains(sender)
        || (!electorate.group().isNone() && observed.containsKey(sender));
  }

  /** Returns whether this sender's committed topology needs no further check. */
  public boolean isTrusted(Endpoint sender) {
    return electorate.voters().contains(sender)
        || (ledger.accepted().isNone() && observed.containsKey(sender));
  }

  /** Returns the observation of the sender; empty if it belongs to another database. */
  Optional<PeerObservation> of(DownVotes message) {
    TopologyStamp own = ledger.committed().stamp();
    boolean isSameDatabase =
        electorate.voters().contains(message.from())
            || !own.isForeignTo(new TopologyStamp(message.standing().databaseId(), own.version()));
    return isSameDatabase && message.database().equals(config.database())
        ? Optional.of(observed.computeIfAbsent(message.from(), PeerObservation::new))
        : Optional.empty();
  }

  /**
   * Returns the sentinels that get this one's heartbeats. The configured ones are needed only to
   * find the voters.
   */
  public Set<Endpoint> recipients(long nowMs) {
    List<Endpoint> voting = electorate.voters();
    List<PeerObservation> kept = voters();
    observed.values().removeIf(peer -> !kept.contains(peer) && !peer.isFresh(nowMs));
    Set<Endpoint> all = new LinkedHashSet<>(voting);
    if (!isMajorityRunning(voting, nowMs)) {
      all.addAll(config.sentinels());
    }
    running(nowMs).forEach(peer -> all.add(peer.from()));
    all.remove(config.control());
    return all;
  }
}
