package io.vedette.control;

import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.Address;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.ClusterEvent.MemberDowned;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.ClusterEvent.ReachableMember;
import akka.cluster.ClusterEvent.UnreachableMember;
import akka.cluster.InternalClusterAction;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.Subscribe;
import io.vedette.protocol.topology.Endpoint;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Translates Akka Cluster's events into {@link MembershipEvent}s, downs dead members, and speeds up
 * gossip after a change.
 *
 * <p>Supervision: this is the guardian of the membership's actor system. A failure stops that
 * system, and {@link MembershipAdapter} starts a new one.
 */
final class MembershipActor extends AbstractOnMessageBehavior<MembershipActor.Command> {
  private static final Duration FAST_GOSSIP_INTERVAL = Duration.ofSeconds(1);
  private static final int FAST_GOSSIP_ROUNDS = 10;

  sealed interface Command {}

  /**
   * Downs a member as soon as Akka reports it unreachable. Akka downs by address, so acting earlier
   * could remove a new process at the same address.
   */
  record DownWhenUnreachable(UniqueAddress member) implements Command {}

  private record ClusterChanged(ClusterDomainEvent event) implements Command {}

  private record Gossip(int roundsLeft) implements Command {}

  private final TimerScheduler<Command> timers;
  private final Consumer<MembershipEvent> subscriber;
  private final Cluster cluster;
  private final ActorSelection clusterDaemon;
  private final Set<UniqueAddress> unreachable = new HashSet<>();
  private final Set<UniqueAddress> dead = new HashSet<>();
  private boolean hasChanged;

  private MembershipActor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Consumer<MembershipEvent> subscriber) {
    super(context);
    this.timers = timers;
    this.subscriber = subscriber;
    cluster = Cluster.get(context.getSystem());
    clusterDaemon =
        context.getSystem().classicSystem().actorSelection("/system/cluster/core/daemon");
    cluster
        .subscriptions()
        .tell(
            Subscribe.create(
                context.messageAdapter(ClusterDomainEvent.class, ClusterChanged::new),
                ClusterDomainEvent.class));
  }

  static Behavior<Command> create(Consumer<MembershipEvent> subscriber) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new MembershipActor(context, timers, subscriber)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case ClusterChanged(ClusterDomainEvent event) -> {
        onEvent(event);
        hasChanged = true;
        if (!timers.isTimerActive(Gossip.class)) {
          gossip(FAST_GOSSIP_ROUNDS);
        }
      }
      case DownWhenUnreachable(UniqueAddress member) -> {
        dead.add(member);
        downIfDead(member);
      }
      case Gossip(int roundsLeft) -> gossip(hasChanged ? FAST_GOSSIP_ROUNDS : roundsLeft);
    }
    return this;
  }

  /**
   * Runs an extra round of gossip and leader actions. The configured intervals suit an idle
   * cluster, and Akka has no public API to shorten them, so this sends its internal timer messages.
   */
  private void gossip(int roundsLeft) {
    hasChanged = false;
    clusterDaemon.tell(InternalClusterAction.LeaderActionsTick$.MODULE$, ActorRef.noSender());
    clusterDaemon.tell(InternalClusterAction.GossipTick$.MODULE$, ActorRef.noSender());
    if (roundsLeft > 1) {
      timers.startSingleTimer(Gossip.class, new Gossip(roundsLeft - 1), FAST_GOSSIP_INTERVAL);
    }
  }

  private void onEvent(ClusterDomainEvent event) {
    switch (event) {
      case UnreachableMember changed -> unreachable.add(changed.member().uniqueAddress());
      case ReachableMember changed -> unreachable.remove(changed.member().uniqueAddress());
      default -> {}
    }
    switch (event) {
      case MemberDowned _ -> {} // A removal event follows.
      case MemberEvent changed -> publish(changed.member());
      case ReachabilityEvent changed -> publish(changed.member());
      default -> {} // Ignore gossip progress and leader changes.
    }
  }

  private void publish(Member member) {
    MemberState state = state(member);
    subscriber.accept(
        new MembershipEvent.Changed(
            control(member),
            member.uniqueAddress().longUid(),
            MemberAttributes.fromClusterRoles(member.getRoles()),
            member.appVersion().toString(),
            state));
    if (state.isRemoved()) {
      unreachable.remove(member.uniqueAddress());
      dead.remove(member.uniqueAddress());
    }
    downIfDead(member.uniqueAddress());
  }

  private MemberState state(Member member) {
    MemberStatus status = member.status();
    if (status == MemberStatus.removed()) {
      return MemberState.MISSING;
    } else if (status == MemberStatus.leaving() || status == MemberStatus.exiting()) {
      return MemberState.LEAVING;
    } else if (unreachable.contains(member.uniqueAddress())) {
      return MemberState.UNREACHABLE;
    }
    return status == MemberStatus.joining() ? MemberState.JOINING : MemberState.MEMBER;
  }

  private void downIfDead(UniqueAddress member) {
    if (unreachable.contains(member) && dead.remove(member)) {
      cluster.manager().tell(new Down(member.address()));
    }
  }

  static Endpoint control(Member member) {
    Address address = member.address();
    return new Endpoint(address.getHost().orElseThrow(), address.getPort().orElseThrow());
  }
}
