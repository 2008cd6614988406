package io.vedette.sentinel.failover;

import io.vedette.control.message.TopologyUpdate;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.MemberNames;
import io.vedette.sentinel.monitor.Members.Member;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Sends a committed topology to nodes, proxies and sentinels, and emits the resulting sentinel
 * events.
 */
public final class TopologyPublisher {
  private final SentinelConfig config;
  private final HealthMonitor monitor;

  public TopologyPublisher(SentinelConfig config, HealthMonitor monitor) {
    this.config = config;
    this.monitor = monitor;
  }

  /** Called on the leader. Sends to the nodes first, then to proxies and other sentinels. */
  public void sendToAll(Topology topology, long nowMs, Outbox out) {
    TopologyUpdate update = new TopologyUpdate(config.control(), topology);
    Set<Endpoint> nodes = new LinkedHashSet<>();
    topology.shards().forEach(s -> nodes.add(s.masterCopy().control()));
    topology.shards().forEach(s -> s.copies().forEach(copy -> nodes.add(copy.control())));
    for (Member node : monitor.members().nodes()) {
      if (node.isFresh(nowMs)) {
        nodes.add(node.announce().from());
      }
    }
    nodes.forEach(node -> out.toNode(node, update));
    for (Member proxy : monitor.members().proxies()) {
      if (proxy.isFresh(nowMs)) {
        out.toProxy(proxy.announce().from(), update);
      }
    }
    monitor.sentinels().recipients(nowMs).stream()
        .filter(monitor.sentinels()::isKnown)
        .forEach(peer -> out.toSentinel(peer, update));
  }

  /** Called on every sentinel. Emits the client events for a topology change. */
  public void emit(Topology before, Topology after, Optional<Endpoint> leader, Outbox out) {
    out.add(new Effect.Publish(after));
    for (Shard shard : after.shards()) {
      Optional<Shard> former = before.shard(shard.name());
      if (former.isEmpty()) {
        out.emit(
            "+monitor", MemberNames.master(shard) + " quorum " + monitor.electorate().quorum());
        emitReplicas(shard, out);
        emitSentinels(shard, out);
      } else if (!former.get().masterCopy().hasSameAddress(shard.masterCopy())) {
        emitSwitch(former.get(), shard, leader, out);
      }
      former.ifPresent(it -> emitChanges(it, shard, out));
    }
    for (Shard shard : before.shards()) {
      if (after.shard(shard.name()).isEmpty()) {
        out.emit("-monitor", MemberNames.master(shard));
      }
    }
    emitMoves(before, after, out);
    if (!before.sentinels().isNone()) {
      if (!after.featureLevel().equals(before.featureLevel())) {
        out.emit("+feature-level", after.featureLevel().toString());
      }
      emitMissing("+sentinel-voter", after.sentinels(), before.sentinels(), out);
      emitMissing("-sentinel-voter", before.sentinels(), after.sentinels(), out);
    }
  }

  private static void emitMissing(String event, SentinelGroup of, SentinelGroup in, Outbox out) {
    of.members().stream()
        .filter(member -> !in.contains(member.control()))
        .forEach(member -> out.emit(event, member.name() + " " + member.control()));
  }

  private static void emitChanges(Shard former, Shard shard, Outbox out) {
    for (CopyLocation copy : former.copies()) {
      if (shard.copy(copy.node()).isEmpty()) {
        out.emit("-slave", MemberNames.replica(shard, copy));
      } else if (shard.voters().contains(copy.node()) != former.voters().contains(copy.node())) {
        out.emit(
            shard.voters().contains(copy.node()) ? "+voter" : "-voter",
            MemberNames.copy(shard, copy));
      }
    }
    if (!shard.dataLoss().isEmpty() && !shard.dataLoss().equals(former.dataLoss())) {
      out.emit("+data-loss", MemberNames.master(shard) + " #" + shard.dataLoss());
    }
  }

  private static void emitMoves(Topology before, Topology after, Outbox out) {
    for (SlotMove move : after.moves()) {
      if (!before.moves().contains(move)) {
        out.emit(
            switch (move.phase()) {
              case PLANNED -> "+slots-planned";
              case COPYING -> "+slots-copying";
              case CLEANING -> "+slots-moved";
              case DROPPING -> "-slots-cancelled";
            },
            text(move));
      }
    }
    for (SlotMove move : before.moves()) {
      if (after.moves().stream().noneMatch(now -> now.since().equals(move.since()))) {
        out.emit("-slots-move-end", text(move));
      }
    }
  }

  private static String text(SlotMove move) {
    return move.slots() + " " + move.from() + " " + move.to();
  }

  private void emitSwitch(Shard former, Shard shard, Optional<Endpoint> leader, Outbox out) {
    monitor.peers().stream()
        .filter(peer -> leader.equals(Optional.of(peer.control())))
        .flatMap(peer -> peer.last().stream())
        .forEach(peer -> out.emit("+config-update-from", MemberNames.sentinel(former, peer)));
    Endpoint old = former.masterCopy().endpoint();
    out.emit("+switch-master", MemberNames.move(shard.name(), old, shard.masterCopy().endpoint()));
    emitReplicas(shard, out);
  }

  private void emitReplicas(Shard shard, Outbox out) {
    for (CopyLocation replica : shard.replicas()) {
      out.emit("+slave", MemberNames.replica(shard, replica));
    }
  }

  private void emitSentinels(Shard shard, Outbox out) {
    monitor.peers().stream()
        .flatMap(peer -> peer.last().stream())
        .forEach(peer -> out.emit("+sentinel", MemberNames.sentinel(shard, peer)));
  }
}
