package io.vedette.sentinel.history;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.control.message.Propose;
import io.vedette.control.message.ProposedChanges;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.VoteLedger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Holds the changes of recent proposals until they are committed. Followers hold them too, so a
 * cause outlives the leader that decided on the change.
 */
public final class PendingChanges {
  private static final int MAX_PROPOSALS = 16;

  private record Pending(ProposedChanges changes, long sinceMs) {
    ProposedChanges repeat(long nowMs) {
      return new ProposedChanges(
          withStep("a new leader repeats the proposal", nowMs), changes.begun());
    }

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
    if (!version.isNewerThan(ledger.committed().version()) || proposals.containsKey(version)) {
      return;
    }
    hold(version, restoreCauses(proposal.changes(), nowMs), nowMs);
  }

  /** Fills in the causes that a restarted leader has lost. */
  private ProposedChanges restoreCauses(ProposedChanges sent, long nowMs) {
    return new ProposedChanges(
        sent.completed().stream().map(it -> restoreCause(it, nowMs)).toList(),
        sent.begun().stream().map(it -> restoreCause(it, nowMs)).toList());
  }

  private ClusterChange restoreCause(ClusterChange change, long nowMs) {
    if (!change.explanation().equals(Explanation.UNKNOWN)) {
      return change;
    }
    return change.withExplanation(
        Stream.ofNullable(proposals.get(change.version()))
            .map(held -> held.repeat(nowMs))
            .flatMap(held -> concat(held.completed(), held.begun()).stream())
            .filter(held -> key(held).equals(key(change)))
            .map(ClusterChange::explanation)
            .findFirst()
            .orElse(begun.getOrDefault(key(change), Explanation.UNKNOWN)));
  }

  /** Returns the changes up to a commit, except those whose proposals this sentinel has missed. */
  public List<ClusterChange> commit(Topology committed, long nowMs) {
    TopologyVersion version = committed.version();
    List<ClusterChange> completed = new ArrayList<>();
    // A leader proposes a revision only after it has committed the previous one.
    NavigableMap<TopologyVersion, Pending> revisions =
        proposals.subMap(new TopologyVersion(version.epoch(), 0), true, version, true);
    revisions.forEach((revision, pending) -> {
      Map.Entry<TopologyVersion, Pending> next = revisions.higherEntry(revision);
      long committedMs = next == null ? nowMs : Math.max(pending.sinceMs, next.getValue().sinceMs);
      completed.addAll(complete(pending, committedMs));
    });
    // A missed proposal may have begun the same changes again, for other reasons.
    if (!proposals.containsKey(version)
        || committed.moves().isEmpty()
            && committed.shards().stream().noneMatch(it -> it.voters().isChanging())) {
      begun.clear();
    }
    proposals.headMap(version, true).clear();
    return completed;
  }

  private List<ClusterChange> complete(Pending pending, long committedMs) {
    // Several migrations of one reshard can have the same description.
    pending.changes.completed().stream()
        .filter(change -> change.kind() != ClusterChange.Kind.SLOTS)
        .forEach(change -> begun.remove(key(change)));
    pending.changes.begun().forEach(change -> begun.put(key(change), change.explanation()));
    return pending.withStep("clients are directed to the new master", committedMs);
  }

  private ProposedChanges describe(Topology next, ChangeCauses causes, long nowMs) {
    Topology accepted = ledger.accepted();
    if (!accepted.version().isNewerThan(ledger.committed().version())) {
      return diff(ledger.committed(), next, causes);
    }
    // The leader amends the adopted proposal in a recovery epoch, or if the voters are forced.
    ProposedChanges adopted = adopt(accepted, nowMs);
    ProposedChanges amended = diff(accepted, next, causes);
    return new ProposedChanges(
        concat(adopted.completed(), amended.completed()), concat(adopted.begun(), amended.begun()));
  }

  /** An adopted change keeps its first version, because its first leader may have recorded it. */
  private ProposedChanges adopt(Topology accepted, long nowMs) {
    Pending held = proposals.get(accepted.version());
    return held == null
        ? diff(ledger.committed(), accepted, ChangeCauses.UNKNOWN)
        : held.repeat(nowMs);
  }

  private ProposedChanges diff(Topology base, Topology next, ChangeCauses causes) {
    ProposedChanges found = TopologyDiff.between(base, next, causes);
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

  private static List<ClusterChange> concat(List<ClusterChange> first, List<ClusterChange> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static String key(ClusterChange change) {
    return change.subject() + " " + change.description();
  }
}
