package io.vedette.sentinel.consensus;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.LedgerEvent.TopologyAccepted;
import io.vedette.sentinel.consensus.LedgerEvent.TopologyCommitted;
import io.vedette.sentinel.consensus.LedgerEvent.VoteCast;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether to grant votes and accept proposals, and records the decisions.
 *
 * <p>The protocol is Raft reduced to a single register: the accepted topology takes the place of
 * the log, and its version takes the place of the last term and index. Invariants:
 *
 * <ul>
 *   <li>A sentinel votes once per epoch, even across restarts, because the returned event is
 *       persisted before the vote is sent.
 *   <li>It neither votes nor accepts in an epoch lower than one in which it has participated.
 *   <li>It votes only for a candidate whose accepted topology is at least as new as its own, so an
 *       elected leader has every committed topology.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class VoteLedger {
  private LedgerState state;
  private LedgerState durable;
  private long seenEpoch;

  public VoteLedger(LedgerState recovered) {
    state = recovered;
    durable = recovered;
    seenEpoch = recovered.epoch();
  }

  public LedgerState state() {
    return state;
  }

  public Topology accepted() {
    return state.accepted();
  }

  public Topology committed() {
    return state.committed();
  }

  /** Returns the highest epoch seen. It never decreases while the process runs. */
  public long epoch() {
    return seenEpoch;
  }

  /** Records an epoch seen in a message, and returns whether it is higher than all before. */
  public boolean observe(long epoch) {
    boolean isNewEpoch = epoch > seenEpoch;
    seenEpoch = Math.max(seenEpoch, epoch);
    return isNewEpoch;
  }

  /** Marks events as durable. Until then, this sentinel's own vote or acceptance does not count. */
  public void onPersisted(List<LedgerEvent> events) {
    for (LedgerEvent event : events) {
      durable = durable.apply(event);
    }
  }

  /** Returns whether the vote in this epoch would survive a restart. */
  public boolean isVoteDurable(long epoch) {
    return durable.votedEpoch() >= epoch;
  }

  /** Returns whether the acceptance of this version would survive a restart. */
  public boolean isAcceptanceDurable(TopologyVersion version) {
    return !version.isNewerThan(durable.accepted().version());
  }

  /**
   * Returns why {@link #vote} must not be called; empty if the vote can be granted. The same
   * candidate may ask repeatedly in one epoch.
   */
  public Optional<VoteRejection> rejection(
      long epoch, Endpoint candidate, TopologyVersion candidateAccepted) {
    if (state.accepted().version().isNewerThan(candidateAccepted)) {
      return Optional.of(VoteRejection.OLD_TOPOLOGY);
    }
    if (epoch > state.epoch() || hasVoted(epoch, candidate)) {
      return Optional.empty();
    }
    return Optional.of(epoch == state.votedEpoch() ? VoteRejection.VOTED : VoteRejection.OLD_EPOCH);
  }

  public boolean hasVoted(long epoch, Endpoint candidate) {
    return epoch == state.votedEpoch() && state.votedFor().equals(Optional.of(candidate));
  }

  /**
   * Grants a vote.
   *
   * @return the event to persist before the vote is sent; empty if it is already recorded
   * @throws IllegalStateException if {@link #rejection} returns a reason
   */
  public Optional<LedgerEvent> vote(
      long epoch, Endpoint candidate, TopologyVersion candidateAccepted) {
    refuse(rejection(epoch, candidate, candidateAccepted), "vote for " + candidate, epoch);
    observe(epoch);
    return hasVoted(epoch, candidate)
        ? Optional.empty()
        : Optional.of(record(new VoteCast(epoch, candidate)));
  }

  private void refuse(Optional<VoteRejection> reason, String what, Object when) {
    if (reason.isPresent()) {
      throw new IllegalStateException(
          "illegal " + what + " in " + when + ": " + reason.get() + "; " + state);
    }
  }

  /** Returns why {@link #accept} must not be called for this version; empty if it may be. */
  public Optional<VoteRejection> rejection(TopologyVersion version) {
    if (version.epoch() < state.epoch()) {
      return Optional.of(VoteRejection.OLD_EPOCH);
    }
    return state.accepted().version().isNewerThan(version)
        ? Optional.of(VoteRejection.OLD_TOPOLOGY)
        : Optional.empty();
  }

  /**
   * Accepts a proposal.
   *
   * @return the event to persist before the acceptance is sent; empty if it is already recorded
   * @throws IllegalStateException if {@link #rejection(TopologyVersion)} returns a reason
   */
  public Optional<LedgerEvent> accept(Topology topology) {
    refuse(rejection(topology.version()), "acceptance", topology.version());
    observe(topology.version().epoch());
    return topology.version().equals(state.accepted().version())
        ? Optional.empty()
        : Optional.of(record(new TopologyAccepted(topology)));
  }

  /** Records a committed topology. Returns the event to persist; empty unless it is newer. */
  public Optional<LedgerEvent> commit(Topology topology) {
    observe(topology.version().epoch());
    return topology.version().isNewerThan(state.committed().version())
        ? Optional.of(record(new TopologyCommitted(topology)))
        : Optional.empty();
  }

  private LedgerEvent record(LedgerEvent event) {
    state = state.apply(event);
    return event;
  }
}
