package io.vedette.control;

import akka.actor.Address;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.ClusterEvent.ReachableMember;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import io.vedette.protocol.topology.Endpoint;
import java.util.concurrent.TimeUnit;

/** Forwards Akka Cluster membership and reachability events to a {@link MemberHistory}. */
final class MemberHistoryActor {
  private final MemberHistory history;

  private MemberHistoryActor(MemberHistory history) {
    this.history = history;
  }

  static Behavior<ClusterDomainEvent> create(MemberHistory history) {
    MemberHistoryActor actor = new MemberHistoryActor(history);
    return Behaviors.receiveMessage(
        event -> {
          actor.onEvent(event);
          return Behaviors.same();
        });
  }

  private void onEvent(ClusterDomainEvent event) {
    long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    switch (event) {
      case MemberRemoved removed ->
          history.onGone(control(removed.member()), uid(removed.member()), nowMs);
      case MemberEvent changed -> onMember(changed.member(), nowMs);
      case ReachabilityEvent changed ->
          history.onReachable(
              control(changed.member()),
              uid(changed.member()),
              changed instanceof ReachableMember,
              nowMs);
      default -> {} // How the cluster itself gets on.
    }
  }

  private void onMember(Member member, long nowMs) {
    MemberStatus status = member.status();
    if (status == MemberStatus.leaving() || status == MemberStatus.exiting()) {
      history.onLeaving(control(member), uid(member), nowMs);
    } else if (status != MemberStatus.down()) {
      history.onMember(
          control(member),
          uid(member),
          name(member),
          member.appVersion().toString(),
          status == MemberStatus.joining(),
          nowMs);
    }
  }

  private static long uid(Member member) {
    return member.uniqueAddress().longUid();
  }

  private static Endpoint control(Member member) {
    Address address = member.address();
    return new Endpoint(address.getHost().orElseThrow(), address.getPort().orElseThrow());
  }

  private static String name(Member member) {
    return member.getRoles().stream()
        .filter(role -> role.startsWith(ControlPlane.NAME_ROLE))
        .map(role -> role.substring(ControlPlane.NAME_ROLE.length()))
        .findFirst()
        .orElse("");
  }
}
