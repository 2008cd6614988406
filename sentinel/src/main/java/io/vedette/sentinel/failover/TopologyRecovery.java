package io.vedette.sentinel.failover;

import io.vedette.control.message.Announce;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.Propose;
import io.vedette.control.message.RequestVote;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.Electorate;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.consensus.VoteRejection;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.FailoverVotes;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.Members;
import io.vedette.sentinel.monitor.SentinelPeers;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Gives a sentinel that has lost its journal the newest topology, and keeps it from voting until
 * then. Such a sentinel may have been the only one in a majority to know a decision, so a single
 * peer's topology proves nothing. It learns the newest one in either of two ways:
 *
 * <ul>
 *   <li>from enough peers to overlap with every majority;
 *   <li>from all nodes that the topology names. It then proposes that topology itself.
 * </ul>
 *
 * <p>A sentinel that has a topology, perhaps from an older directory, adopts a newer one at once.
 */
public final class TopologyRecovery {
  /**
   * How many epochs a recovered topology skips. Lost votes and proposals that no node has seen have
   * much lower epochs, so a sentinel that returns with them cannot override the recovered topology.
   */
  static final long SKIPPED_EPOCHS = 1_000_000;

  /** Time for the other sentinels to supply the topology, which needs no election. */
  private static final int PEERS_FIRST_MS = 2_000;

  private static final int REQUEST_MS = 200;

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final Members members;
  private final Electorate electorate;
  private final SentinelPeers peers;
  private final FailoverVotes failoverVotes;
  private long firstOfferMs;
  private Topology offered = Topology.none();

  /** The newest committed topology that a peer has sent while this sentinel had none. */
  private Topology fromPeers = Topology.none();

  /** No topology newer than this is committed; empty until enough peers have been heard. */
  private Optional<TopologyVersion> newestPossible = Optional.empty();

  private boolean isForced;
  private long nextRequestMs = Long.MIN_VALUE;

  TopologyRecovery(SentinelConfig config, VoteLedger ledger, HealthMonitor monitor) {
    this.config = config;
    this.ledger = ledger;
    this.members = monitor.members();
    this.electorate = monitor.electorate();
    this.peers = monitor.sentinels();
    this.failoverVotes = monitor.failoverVotes();
  }

  /** Requests a node's topology if it is newer, by sending the node this sentinel's own. */
  public void onAnnounce(Announce node, long nowMs, Outbox out) {
    boolean isNewer =
        ledger.accepted().isNone()
            ? node.stored().version().isNewerThan(offered.version())
            : node.stored().supersedes(ledger.accepted().stamp());
    if (isNewer && nowMs >= nextRequestMs) {
      nextRequestMs = nowMs + REQUEST_MS;
      out.toNode(node.from(), new TopologyUpdate(config.control(), ledger.committed()));
    }
  }

  /** Takes a committed topology. Returns whether this sentinel may commit it now. */
  public boolean onOffered(TopologyUpdate update, long nowMs) {
    Topology topology = update.topology();
    boolean isFromPeer = peers.isTrusted(update.from());
    if (!ledger.accepted().isNone()) {
      return isFromPeer || topology.stamp().supersedes(ledger.accepted().stamp());
    }
    if (isFromPeer && topology.version().isNewerThan(fromPeers.version())) {
      fromPeers = topology;
    }
    if (topology.version().isNewerThan(offered.version())) {
      firstOfferMs = offered.isNone() ? nowMs : firstOfferMs;
      offered = topology;
      isForced = false;
      electorate.onOffered(topology);
    }
    return false;
  }

  /** Returns the peers' topology once it is known to be the newest, if this sentinel has none. */
  public Optional<Topology> catchUp(Outbox out) {
    if (!ledger.accepted().isNone() || fromPeers.isNone()) {
      return Optional.empty();
    }
    List<DownVotes> peerReports = peers.overlappingEveryMajority();
    if (newestPossible.isEmpty() && !peerReports.isEmpty()) {
      newestPossible = peerReports.stream().map(DownVotes::accepted).max(Comparator.naturalOrder());
      // The lost journal may have had a vote in any epoch that a candidate has reached.
      long epoch = peerReports.stream().mapToLong(DownVotes::votedEpoch).max().orElseThrow();
      if (epoch > ledger.state().epoch()) {
        out.persist(ledger.vote(epoch, config.control(), TopologyVersion.NONE));
      }
      failoverVotes.onVoteRecovered();
    }
    return Optional.of(fromPeers).filter(topology -> isNewest(topology.version()));
  }

  private boolean isNewest(TopologyVersion version) {
    return newestPossible.filter(newest -> !newest.isNewerThan(version)).isPresent();
  }

  /**
   * Returns why a sentinel without a topology must refuse its vote. It votes for a candidate that
   * creates the database, recovers it, or has the newest topology.
   */
  public Optional<VoteRejection> rejection(RequestVote request) {
    return rejectionUnless(
        request.accepted().equals(TopologyVersion.NONE)
            || isRecoveryEpoch(request.epoch(), request.accepted())
                && !offered.version().isNewerThan(request.accepted())
            || isNewest(request.accepted()));
  }

  /** Returns why a sentinel without a topology must refuse a proposal. */
  public Optional<VoteRejection> rejection(Propose proposal) {
    TopologyVersion version = proposal.topology().version();
    return rejectionUnless(ledger.hasVoted(version.epoch(), proposal.from()) || isNewest(version));
  }

  private Optional<VoteRejection> rejectionUnless(boolean isSafe) {
    return isSafe || !ledger.accepted().isNone()
        ? Optional.empty()
        : Optional.of(VoteRejection.NO_TOPOLOGY);
  }

  /**
   * Returns whether epochs were skipped for a recovery that has committed nothing. The next leader
   * distrusts all replicas, and that should not wait until a master has failed.
   */
  boolean isUnfinished() {
    return !ledger.accepted().isNone()
        && isRecoveryEpoch(ledger.epoch() + 1, ledger.accepted().version());
  }

  /**
   * Returns whether this epoch recovers the topology without the journals of a majority of the
   * sentinels.
   */
  static boolean isRecoveryEpoch(long epoch, TopologyVersion base) {
    return epoch > base.epoch() + SKIPPED_EPOCHS;
  }

  /**
   * Returns the topology with which the leader of a recovery epoch starts. A lost decision may have
   * excluded any replica, so no election counts one until it has caught up in the new epoch.
   */
  static Topology distrustReplicas(Topology topology, long epoch) {
    return topology.withShards(
        topology.shards().stream()
            .map(it ->
                it.withMaster(it.master(), it.masterIncarnation(), epoch).withUntrustedReplicas())
            .toList());
  }

  /** Returns whether a node has a topology that this sentinel lacks. */
  public boolean isBehind() {
    if (!ledger.accepted().isNone()) {
      return members.hasNewerTopologyThan(ledger.accepted().stamp());
    }
    return !offered.isNone()
        || members.nodes().stream()
            .anyMatch(node -> node.announce().stored().version().epoch() > 0);
  }

  /**
   * Returns the newest topology that a node or peer has sent; empty if this sentinel has its own.
   */
  public Optional<Topology> offered() {
    return ledger.accepted().isNone() && !offered.isNone()
        ? Optional.of(offered)
        : Optional.empty();
  }

  /** Returns the nodes of the {@link #offered} topology that may have a newer one. */
  public SortedSet<String> silentNodes() {
    return offered.copies().stream()
        .map(CopyLocation::node)
        .filter(node -> members.node(node).isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns whether a node's directory belongs to another database than the offered topology. */
  public boolean hasConflictingNodes() {
    return offered().filter(it -> members.hasTopologyForeignTo(it.stamp())).isPresent();
  }

  /** Stops waiting for the {@link #silentNodes}, on an operator's command. */
  void force() {
    isForced = true;
  }

  /** Returns the topology to propose as the first one; empty if there is none, or not yet. */
  Optional<Topology> recovered(long nowMs) {
    return offered()
        .filter(_ -> nowMs - firstOfferMs >= PEERS_FIRST_MS)
        .filter(_ -> electorate.isMember() && peers.isMajorityRunning(electorate.voters(), nowMs))
        .filter(_ -> !hasConflictingNodes())
        .filter(_ -> isForced || silentNodes().isEmpty())
        .filter(topology ->
            members.nodes().stream()
                .noneMatch(
                    node -> node.announce().stored().version().isNewerThan(topology.version())));
  }

  /** Returns the epoch after which a recovered topology may be proposed. */
  long lastSkippedEpoch() {
    return offered.version().epoch() + SKIPPED_EPOCHS;
  }
}
