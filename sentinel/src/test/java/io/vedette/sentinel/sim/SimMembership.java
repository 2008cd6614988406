package io.vedette.sentinel.sim;

import io.vedette.control.MemberAttributes;
import io.vedette.control.MemberState;
import io.vedette.control.MembershipEvent.Changed;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * A model of Akka Cluster. Nodes join after a random delay. Each sentinel learns of each change
 * after another, so member events arrive late and out of order with heartbeats.
 */
final class SimMembership {
  private static final int ROUND_MS = 200;

  /** The chance that a pending step happens in one round. */
  private static final double PROGRESS = 0.2;

  final Set<Endpoint> invited = new HashSet<>();

  /** Whether Akka cannot converge, so that no node joins. */
  boolean isBlocked;

  private final Cluster cluster;
  private final Random random;
  private final Map<Endpoint, Changed> members = new LinkedHashMap<>();
  private final Map<SimSentinel, Map<Endpoint, Changed>> delivered = new HashMap<>();

  SimMembership(Cluster cluster, long seed) {
    this.cluster = cluster;
    this.random = new Random(seed);
    cluster.world.every(ROUND_MS, this::gossip);
  }

  void down(Endpoint control) {
    change(control, MemberState.MISSING);
  }

  void downIfDead(Endpoint control) {
    if (!cluster.nodes.get(control).isUp()) {
      down(control);
    }
  }

  /** A sentinel has crashed and lost its view. */
  void forget(SimSentinel sentinel) {
    delivered.remove(sentinel);
  }

  private void change(Endpoint control, MemberState state) {
    members.computeIfPresent(
        control, (_, it) -> new Changed(control, it.uid(), it.attributes(), it.release(), state));
  }

  private void gossip() {
    for (SimNode node : cluster.nodes.values()) {
      if (random.nextDouble() < PROGRESS) {
        update(node);
      }
    }
    for (SimSentinel sentinel : cluster.sentinels.values()) {
      for (Changed member : List.copyOf(members.values())) {
        if (sentinel.isUp() && !sentinel.isPaused() && random.nextDouble() < PROGRESS) {
          deliver(sentinel, member);
        }
      }
    }
  }

  private void update(SimNode node) {
    Changed known = members.get(node.control);
    MemberAttributes attributes =
        new MemberAttributes(node.name, List.of(Role.NODE), "", node.incarnation);
    if (known != null && !known.state().isRemoved() && known.attributes().equals(attributes)) {
      boolean answers = node.isUp() && !node.isPaused();
      change(node.control, answers ? MemberState.MEMBER : MemberState.UNREACHABLE);
    } else if (node.isUp() && !isBlocked) {
      members.put(
          node.control,
          new Changed(node.control, random.nextLong(), attributes, "sim", MemberState.MEMBER));
    }
  }

  private void deliver(SimSentinel sentinel, Changed member) {
    Map<Endpoint, Changed> view = delivered.computeIfAbsent(sentinel, _ -> new HashMap<>());
    if (!member.equals(view.put(member.control(), member))) {
      sentinel.perform(sentinel.core.onMembership(member, sentinel.clockMs()));
    }
  }
}
