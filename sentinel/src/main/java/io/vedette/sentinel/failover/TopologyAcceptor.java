package io.vedette.sentinel.failover;

import io.vedette.control.message.Accepted;
import io.vedette.control.message.Propose;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyStamp;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.consensus.VoteRejection;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.effect.RejectionLog;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.LeaseGrants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether this sentinel accepts a proposed topology, and thereby enforces master leases.
 *
 * <p>A proposal that replaces a master is accepted only if this sentinel's lease grants to that
 * master have expired, the master is known to be dead, or the master has released its lease. After
 * the acceptance, the old master gets no more grants.
 *
 * <p>Grants also pause for a while after a lease has blocked a proposal. A leader that takes over
 * an unfinished handover does not know that the master released its lease. If the sentinels that
 * have not yet accepted kept renewing the lease, no leader could finish that handover.
 */
public final class TopologyAcceptor {
  /** Extra time without lease renewal after a blocking grant expires, for the leader to retry. */
  private static final int PROPOSE_AGAIN_MS = 1_000;

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private final LeaseGrants leaseGrants;
  private final RejectionLog rejections = new RejectionLog();

  public TopologyAcceptor(
      SentinelConfig config, VoteLedger ledger, HealthMonitor monitor, LeaseGrants leaseGrants) {
    this.config = config;
    this.ledger = ledger;
    this.monitor = monitor;
    this.leaseGrants = leaseGrants;
  }

  /** Returns whether an unexpired lease grant blocks the proposal. */
  boolean isBlocked(Topology proposal, List<String> released, long nowMs) {
    return !blocked(proposal, released, nowMs).isEmpty();
  }

  /** Returns whether an unexpired lease grant blocks this change of one shard. */
  boolean isBlocked(Shard changed, long nowMs) {
    return Stream.of(ledger.accepted(), ledger.committed())
        .flatMap(known -> known.shard(changed.name()).stream())
        .anyMatch(present -> blocks(present, Optional.of(changed), nowMs));
  }

  /** Returns the known shards whose master the proposal would replace despite a lease grant. */
  private List<Shard> blocked(Topology proposal, List<String> released, long nowMs) {
    List<Shard> blocked = new ArrayList<>();
    for (Topology known : List.of(ledger.accepted(), ledger.committed())) {
      for (Shard present : known.shards()) {
        if (blocks(present, proposal.shard(present.name()), nowMs)
            && !released.contains(present.name())) {
          blocked.add(present);
        }
      }
    }
    return blocked;
  }

  private boolean blocks(Shard present, Optional<Shard> next, long nowMs) {
    boolean stays =
        next.isPresent() && next.get().isMaster(present.master(), present.masterIncarnation());
    return !stays && monitor.isPromised(present, nowMs);
  }

  /**
   * Accepts or rejects a proposal and replies to the leader.
   *
   * @param unfit why this sentinel must not accept proposals right now; empty if it may
   * @return whether the proposal is accepted
   */
  public boolean onPropose(
      Propose proposal, Optional<VoteRejection> unfit, long nowMs, Outbox out) {
    Topology topology = proposal.topology();
    ledger.observe(topology.version().epoch());
    Optional<VoteRejection> rejection = unfit.or(() -> rejection(proposal));
    if (rejection.isEmpty()) {
      List<Shard> blocked = blocked(topology, proposal.released(), nowMs);
      for (Shard shard : blocked) {
        leaseGrants.suspendRenewal(shard, nowMs + config.downAfterMs() + PROPOSE_AGAIN_MS, nowMs);
      }
      rejection = blocked.isEmpty() ? Optional.empty() : Optional.of(VoteRejection.LEASE_PROMISED);
    }
    if (rejection.isEmpty()) {
      out.persist(ledger.accept(topology));
    }
    rejections.explain("proposal " + topology.version(), proposal.from(), rejection, out);
    out.toSentinel(
        proposal.from(),
        new Accepted(config.control(), topology.version(), rejection.isEmpty(), ledger.epoch()));
    return rejection.isEmpty();
  }

  private Optional<VoteRejection> rejection(Propose proposal) {
    if (!monitor.sentinels().isKnown(proposal.from())) {
      return Optional.of(VoteRejection.STRANGER);
    }
    TopologyStamp stamp = proposal.topology().stamp();
    if (ledger.accepted().isNone() && monitor.members().hasTopologyForeignTo(stamp)) {
      return Optional.of(VoteRejection.NODE_HAS_NEWER_TOPOLOGY);
    }
    return ledger.rejection(stamp.version());
  }
}
