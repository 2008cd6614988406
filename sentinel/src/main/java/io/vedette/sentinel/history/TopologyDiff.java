package io.vedette.sentinel.history;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.control.message.ClusterChange.Kind;
import io.vedette.control.message.ProposedChanges;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the differences between two topologies that belong in the history. */
final class TopologyDiff {
  private final Topology before;
  private final Topology after;
  private final ChangeCauses causes;

  private TopologyDiff(Topology before, Topology after, ChangeCauses causes) {
    this.before = before;
    this.after = after;
    this.causes = causes;
  }

  static ProposedChanges between(Topology before, Topology after, ChangeCauses causes) {
    TopologyDiff diff = new TopologyDiff(before, after, causes);
    return before.isNone()
        ? new ProposedChanges(diff.first(), List.of())
        : new ProposedChanges(diff.completed(), diff.begun());
  }

  private List<ClusterChange> first() {
    ClusterChange first =
        change("database", Kind.MEMBER, "shards placed", new ChangeCauses.FirstTopology());
    // A sentinel that joins has no earlier topology either, although nothing changes.
    return first.explanation().equals(Explanation.UNKNOWN) ? List.of() : List.of(first);
  }

  private List<ClusterChange> completed() {
    List<ClusterChange> changes = new ArrayList<>();
    for (Shard shard : after.shards()) {
      Shard former = before.shard(shard.name()).orElse(null);
      if (former == null) {
        changes.add(ofSlots(shard.name(), "shard added"));
      } else if (former != shard) {
        addMaster(former, shard, changes);
        addCopies(former, shard, changes);
      }
    }
    for (Shard former : before.shards()) {
      Optional<Shard> shard = after.shard(former.name());
      if (shard.isEmpty() || !shard.get().slots().equals(former.slots())) {
        addMovedSlots(former, changes);
      }
      if (shard.isEmpty()) {
        changes.add(
            new ClusterChange(
                after.version(),
                former.name(),
                Kind.SLOTS,
                "shard removed",
                Explanation.of("it has no slots left")));
      }
    }
    if (!before.placement().equals(after.placement())) {
      String rules = after.placement().hasRules() ? "set to " + after.placement() : "removed";
      String cause =
          after.site().role().isFollowing()
              ? "this site adopted the rules in the archive"
              : "an operator changed them";
      changes.add(
          new ClusterChange(
              after.version(),
              "database",
              Kind.SLOTS,
              "placement rules " + rules,
              Explanation.of(cause)));
    }
    if (!before.sentinels().isNone()) {
      addSentinels(after.sentinels(), before.sentinels(), " added", changes);
      addSentinels(before.sentinels(), after.sentinels(), " removed", changes);
    }
    return changes;
  }

  private List<ClusterChange> begun() {
    List<ClusterChange> changes = new ArrayList<>();
    for (Shard shard : after.shards()) {
      if (shard.voters().isChanging()
          && before.shard(shard.name()).filter(it -> it.voters().isChanging()).isEmpty()) {
        addCopies(shard, shard.withVotersChanged(), changes);
      }
    }
    if (before.moves().isEmpty()) {
      for (SlotMove move : after.moves()) {
        changes.add(ofMove(move.from(), move.slots().size(), move.to()));
      }
    }
    return changes;
  }

  private void addMaster(Shard former, Shard shard, List<ClusterChange> changes) {
    if (!shard.isMaster(former.master(), former.masterIncarnation())) {
      Kind kind = shard.earliestLosslessEpoch() < shard.epoch() ? Kind.HANDOVER : Kind.FAILOVER;
      changes.add(
          change(
              shard.name(),
              kind,
              former.master() + " -> " + shard.master(),
              new ChangeCauses.MasterOf(former, shard)));
    }
  }

  private void addCopies(Shard former, Shard shard, List<ClusterChange> changes) {
    for (CopyLocation copy : shard.copies()) {
      String node = copy.node();
      boolean votes = shard.voters().contains(node);
      if (former.copy(node).isEmpty()) {
        changes.add(ofCopy(shard, node, Kind.MEMBER, "added"));
      } else if (votes && !former.voters().contains(node)) {
        changes.add(
            ofCopy(
                shard,
                node,
                Kind.VOTER,
                former.voters().isMember(node) ? "readmitted" : "admitted"));
      } else if (!votes && former.voters().contains(node)) {
        changes.add(ofCopy(shard, node, Kind.VOTER, "excluded"));
      }
    }
    for (CopyLocation copy : former.copies()) {
      if (shard.copy(copy.node()).isEmpty()) {
        changes.add(ofCopy(shard, copy.node(), Kind.MEMBER, "removed"));
      }
    }
  }

  private void addMovedSlots(Shard source, List<ClusterChange> changes) {
    for (Shard target : after.shards()) {
      if (!target.name().equals(source.name()) && source.slots().intersects(target.slots())) {
        int slots = source.slots().size() - source.slots().without(target.slots()).size();
        changes.add(ofMove(source.name(), slots, target.name()));
      }
    }
  }

  private void addSentinels(
      SentinelGroup group, SentinelGroup except, String action, List<ClusterChange> changes) {
    for (SentinelGroup.Member member : group.members()) {
      if (!except.contains(member.control())) {
        changes.add(
            change(
                "sentinels",
                Kind.MEMBER,
                member + action,
                new ChangeCauses.VotingSentinel(member.control())));
      }
    }
  }

  private ClusterChange ofCopy(Shard shard, String node, Kind kind, String action) {
    return change(
        shard.name(), kind, node + " " + action, new ChangeCauses.CopyOn(shard.name(), node));
  }

  private ClusterChange ofMove(String source, int slots, String target) {
    return ofSlots(source, slots + (slots == 1 ? " slot -> " : " slots -> ") + target);
  }

  private ClusterChange ofSlots(String shard, String description) {
    return change(shard, Kind.SLOTS, description, new ChangeCauses.SlotLayout());
  }

  private ClusterChange change(
      String subject, Kind kind, String description, ChangeCauses.Target target) {
    return new ClusterChange(after.version(), subject, kind, description, causes.explain(target));
  }
}
