package io.vedette.control;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.ddata.ReplicatorSettings;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.ClusterCommand;
import akka.cluster.typed.Down;
import akka.cluster.typed.Join;
import akka.cluster.typed.Subscribe;
import akka.remote.RemoteSettings;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import akka.stream.Materializer;
import com.typesafe.config.Config;
import com.typesafe.sslconfig.ssl.SSLConfigSettings;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.topology.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The actor system for one attempt to join the cluster. It runs Akka remoting and Akka Cluster on a
 * loopback address, to which the control port relays connections. Thread-safe.
 */
final class MemberSystemAdapter {
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** Until the cluster itself finds that a dead member does not answer. */
  private static final int MAX_ATTEMPTS = 60;

  private static final int END_MS = 2_000;

  private final ActorSystem<Void> system;
  private final Cluster cluster;

  private MemberSystemAdapter(ActorSystem<Void> system) {
    this.system = system;
    this.cluster = Cluster.get(system);
  }

  /**
   * Starts it; it is no member yet.
   *
   * @throws IOException if this machine has no loopback address for it
   */
  static MemberSystemAdapter start(
      ControlTransport wire, String name, Collection<String> roles, MemberHistory history)
      throws IOException {
    InetSocketAddress address = freeLoopback();
    ActorSystemSetup setup =
        setup(
            ControlPlane.membership(wire.control(), address, wire.tls().isPresent(), name, roles));
    if (wire.tls().isPresent()) {
      MemberTlsAdapter tls = new MemberTlsAdapter(wire.tls().get());
      setup = setup.and(SSLEngineProviderSetup.create(akka -> tls));
    }
    ActorSystem<Void> system =
        ActorSystem.create(guardian(history), ControlPlane.SYSTEM_NAME, setup);
    wire.relayRemotingTo(address);
    return new MemberSystemAdapter(system);
  }

  static ActorSystemSetup setup(Config settings) {
    return BootstrapAdapter.setup(
        settings,
        Materializer.class,
        SSLConfigSettings.class,
        RemoteSettings.class,
        Member.class,
        ReplicatorSettings.class,
        Cluster.class);
  }

  /**
   * Somewhere on this machine where nobody listens. Connections leave from 127.0.0.1, so that none
   * takes a port of another loopback address before the remoting does.
   */
  private static InetSocketAddress freeLoopback() throws IOException {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    byte[] address = {127, (byte) random.nextInt(1, 255), (byte) random.nextInt(256), 1};
    InetAddress host = InetAddress.getByAddress(address);
    try (ServerSocket free = new ServerSocket(0, 1, host)) {
      return new InetSocketAddress(host, free.getLocalPort());
    }
  }

  private static Behavior<Void> guardian(MemberHistory history) {
    return Behaviors.setup(
        context -> {
          Cluster.get(context.getSystem())
              .subscriptions()
              .tell(
                  Subscribe.create(
                      context.spawn(MemberHistoryActor.create(history), "history"),
                      ClusterDomainEvent.class));
          return Behaviors.empty();
        });
  }

  /** Tells this incarnation from others at the same address. */
  long uid() {
    return cluster.selfMember().uniqueAddress().longUid();
  }

  /** Whether it has become a member, as far as is known here. */
  boolean isMember() {
    return counts(cluster.selfMember().uniqueAddress());
  }

  /** Whether that incarnation at a control address is a member. */
  boolean counts(Endpoint control, long uid) {
    return counts(new UniqueAddress(address(control), uid));
  }

  private boolean counts(UniqueAddress address) {
    for (Member member : cluster.state().getMembers()) {
      if (member.uniqueAddress().equals(address)) {
        return true;
      }
    }
    return false;
  }

  void join(Endpoint through) {
    tell(new Join(address(through)));
  }

  private void tell(ClusterCommand command) {
    cluster.manager().tell(command);
  }

  private static Address address(Endpoint control) {
    return AddressFromURIString.parse(ControlPlane.systemAddress(control.toString()));
  }

  /**
   * Takes a process that is dead for certain out of the membership.
   *
   * <p>Downing goes by address, and a restarted process comes back under the same one. So a member
   * is downed only while the cluster itself finds that very incarnation unreachable, for which it
   * may need some seconds; an incarnation that has been replaced meanwhile is left alone.
   */
  void down(Endpoint control) {
    Address address = address(control);
    for (Member member : cluster.state().getMembers()) {
      if (member.address().equals(address)) {
        attempt(member.uniqueAddress(), MAX_ATTEMPTS);
      }
    }
  }

  private void attempt(UniqueAddress dead, int attemptsLeft) {
    if (cluster.state().getUnreachable().stream().anyMatch(m -> m.uniqueAddress().equals(dead))) {
      tell(new Down(dead.address()));
    } else if (counts(dead) && attemptsLeft > 0) {
      system
          .scheduler()
          .scheduleOnce(RETRY, () -> attempt(dead, attemptsLeft - 1), system.executionContext());
    }
  }

  /** That incarnation has said that it goes: the others need not find out. */
  void dismiss(Endpoint control, long uid) {
    if (counts(control, uid)) {
      tell(new Down(address(control)));
    }
  }

  /**
   * Returns whether a member is joining or leaving. Akka cannot complete either while other members
   * are unreachable.
   */
  boolean isAnybodyWaiting() {
    for (Member member : cluster.state().getMembers()) {
      if (member.status() != MemberStatus.up()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Ends it without a word to the others.
   *
   * @return whether it has come to its end
   */
  boolean end() throws InterruptedException {
    system.terminate();
    try {
      system.getWhenTerminated().toCompletableFuture().get(END_MS, TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }
}
