package io.vedette.sentinel.failover;

import io.vedette.control.message.Announce;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyStamp;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.Electorate;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.Members;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Makes sure that a database is created only once. Sentinels that have lost their directories, or
 * have returned with older ones, get the topology back from the nodes.
 *
 * <p>A sentinel that has a topology adopts a newer one at once. Without one, it cannot tell whether
 * a node's topology is the last, so it first waits for every node that the topology names.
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
  private final long startMs;
  private Topology offered = Topology.none();
  private boolean isForced;
  private long nextRequestMs = Long.MIN_VALUE;

  TopologyRecovery(SentinelConfig config, VoteLedger ledger, HealthMonitor monitor, long nowMs) {
    this.config = config;
    this.ledger = ledger;
    this.members = monitor.members();
    this.electorate = monitor.electorate();
    this.startMs = nowMs;
  }

  /** Requests a node's topology if it is newer, by sending the node this sentinel's own. */
  public void onAnnounce(Announce node, long nowMs, Outbox out) {
    boolean isNewer =
        node.stored()
            .filter(
                stored ->
                    ledger.accepted().isNone()
                        ? stored.version().isNewerThan(offered.version())
                        : stored.supersedes(ledger.accepted().stamp()))
            .isPresent();
    if (isNewer && nowMs >= nextRequestMs) {
      nextRequestMs = nowMs + REQUEST_MS;
      out.toNode(node.from(), new TopologyUpdate(config.control(), ledger.committed()));
    }
  }

  /** Takes a node's topology. Returns whether it can be committed here without an election. */
  public boolean onOffered(Topology topology) {
    if (!ledger.accepted().isNone()) {
      return topology.stamp().supersedes(ledger.accepted().stamp());
    }
    if (topology.version().isNewerThan(offered.version())) {
      offered = topology;
      isForced = false;
      electorate.onOffered(topology.sentinels());
    }
    return false;
  }

  /** Returns whether a node has a topology that this sentinel lacks. */
  public boolean isBehind() {
    if (!ledger.accepted().isNone()) {
      return members.hasNewerTopologyThan(ledger.accepted().stamp());
    }
    return !offered.isNone()
        || members.nodes().stream().anyMatch(node -> newest(node.announce()).epoch() > 0);
  }

  /** Returns the newest topology that a node has sent; empty if this sentinel has its own. */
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

  /** Stops waiting for the {@link #silentNodes}, on an operator's command. */
  void force() {
    isForced = true;
  }

  /** Returns the topology to propose as the first one; empty if there is none, or not yet. */
  Optional<Topology> recovered(long nowMs) {
    return offered()
        .filter(_ -> nowMs - startMs >= PEERS_FIRST_MS && (isForced || silentNodes().isEmpty()))
        .filter(
            topology ->
                members.nodes().stream()
                    .noneMatch(node -> newest(node.announce()).isNewerThan(topology.version())));
  }

  /** Returns the epoch after which a recovered topology may be proposed. */
  long lastSkippedEpoch() {
    return offered.version().epoch() + SKIPPED_EPOCHS;
  }

  /**
   * Returns the version of a node's newest topology. A node of an earlier release stores no
   * topology, and knows one only while it runs.
   */
  private static TopologyVersion newest(Announce node) {
    return node.stored().map(TopologyStamp::version).orElse(node.known());
  }
}
