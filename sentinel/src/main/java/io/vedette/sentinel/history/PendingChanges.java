package io.vedette.sentinel.history;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.control.message.Propose;
import io.vedette.control.message.ProposedChanges;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.VoteLedger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds the changes of recent proposals until they are committed. Followers hold them too, so a
 * cause outlives the leader that decided on the change.
 */
public final class PendingChanges {
  private static final int MAX_PROPOSALS = 16;

  private record Pending(ProposedChanges changes, long sinceMs) {
    List<ClusterChange> withStep(String text, long nowMs) {
      return changes.completed().stream().map(it -> it.withStep(nowMs - sinceMs, text)).toList();
    }
  }

  private final VoteLedger ledger;
  private final TreeMap<TopologyVersion, Pending> proposals = new TreeMap<>();

  /** The causes of the changes of voters and slots that are in progress. */
  private final Map<String, Explanation> begun = new HashMap<>();

  public PendingChanges(VoteLedger ledger) {
    this.ledger = ledger;
  }

  /** Describes this sentinel's own proposal. Call it before the ledger accepts the proposal. */
  public ProposedChanges propose(Topology next, ChangeCauses causes, long nowMs) {
    ProposedChanges changes = describe(next, causes, nowMs);
    hold(next.version(), changes, nowMs);
    return changes;
  }

  /** Notes a leader's proposal. Call it before the ledger accepts the proposal. */
  public void onPropose(Propose proposal, long nowMs) {
    TopologyVersion version = proposal.topology().version();
    if (version.isNewerThan(ledger.committed().version()) && !proposals.containsKey(version)) {
      hold(
          version,
          proposal
              .changes()
              .orElseGet(() -> describe(proposal.topology(), ChangeCauses.UNKNOWN, nowMs)),
          nowMs);
    }
  }

  /** Returns the changes of a commit; none if this sentinel has missed the proposal. */
  public List<ClusterChange> commit(Topology committed, long nowMs) {
    Pending pending = proposals.get(committed.version());
    proposals.headMap(committed.version(), true).clear();
    if (pending == null) {
      // The missed proposals may have begun the same changes again, for other reasons.
      begun.clear();
      return List.of();
    }
    // Several migrations of one reshard can have the same description.
    pending.changes.completed().stream()
        .filter(change -> change.kind() != ClusterChange.Kind.SLOTS)
        .forEach(change -> begun.remove(key(change)));
    pending.changes.begun().forEach(change -> begun.put(key(change), change.explanation()));
    if (committed.moves().isEmpty()
        && committed.shards().stream().noneMatch(it -> it.voters().isChanging())) {
      begun.clear();
    }
    return pending.withStep("clients are directed to the new master", nowMs);
  }

  private ProposedChanges describe(Topology next, ChangeCauses causes, long nowMs) {
    Topology accepted = ledger.accepted();
    if (!accepted.version().isNewerThan(ledger.committed().version())
        || !accepted.at(next.version()).equals(next)) {
      return diff(next, causes);
    }
    // An adopted proposal keeps its first version, because its first leader may have recorded it.
    Pending adopted = proposals.get(accepted.version());
    return adopted == null
        ? diff(accepted, ChangeCauses.UNKNOWN)
        : new ProposedChanges(
            adopted.withStep("a new leader repeats the proposal", nowMs), adopted.changes.begun());
  }

  private ProposedChanges diff(Topology next, ChangeCauses causes) {
    ProposedChanges found = TopologyDiff.between(ledger.committed(), next, causes);
    return new ProposedChanges(
        found.completed().stream()
            .map(it -> it.withExplanation(begun.getOrDefault(key(it), it.explanation())))
            .toList(),
        found.begun());
  }

  private void hold(TopologyVersion version, ProposedChanges changes, long nowMs) {
    proposals.put(version, new Pending(changes, nowMs));
    if (proposals.size() > MAX_PROPOSALS) {
      proposals.pollFirstEntry();
    }
  }

  private static String key(ClusterChange change) {
    return change.subject() + " " + change.description();
  }
}
