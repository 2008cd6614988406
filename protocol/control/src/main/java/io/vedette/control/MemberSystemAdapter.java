package io.vedette.control;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.ddata.ReplicatorSettings;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.remote.RemoteSettings;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import akka.stream.Materializer;
import com.typesafe.config.Config;
import com.typesafe.sslconfig.ssl.SSLConfigSettings;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The actor system for one attempt to join the cluster. It runs Akka remoting and Akka Cluster on a
 * loopback address, to which the control port relays connections. Thread-safe.
 */
final class MemberSystemAdapter {
  private static final int STOP_TIMEOUT_MS = 2_000;

  private final ActorSystem<MembershipActor.Command> system;
  private final Cluster cluster;

  private MemberSystemAdapter(ActorSystem<MembershipActor.Command> system) {
    this.system = system;
    this.cluster = Cluster.get(system);
  }

  /**
   * Starts the actor system without joining.
   *
   * @throws IOException if no loopback address is available
   */
  static MemberSystemAdapter start(
      ControlTransport wire, MemberAttributes self, Consumer<MembershipEvent> subscriber)
      throws IOException {
    InetSocketAddress address = freeLoopback();
    MembershipPause pause = new MembershipPause();
    ActorSystemSetup setup =
        setup(ControlPlane.membership(wire.control(), address, wire.tls().isPresent(), self))
            .and(new PausableExecutorConfigurator.PauseSetup(pause));
    if (wire.tls().isPresent()) {
      MemberTlsAdapter tls = new MemberTlsAdapter(wire.tls().get());
      setup = setup.and(SSLEngineProviderSetup.create(akka -> tls));
    }
    ActorSystem<MembershipActor.Command> system =
        ActorSystem.create(MembershipActor.create(subscriber), ControlPlane.SYSTEM_NAME, setup);
    wire.relayRemotingTo(address, () -> pause.onConnectionLost(MonotonicClock.nowMs()));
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
   * Returns an unused loopback address. It avoids 127.0.0.1, where an outgoing connection could
   * take the port before Akka binds it.
   */
  private static InetSocketAddress freeLoopback() throws IOException {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    byte[] address = {127, (byte) random.nextInt(1, 255), (byte) random.nextInt(256), 1};
    InetAddress host = InetAddress.getByAddress(address);
    try (ServerSocket free = new ServerSocket(0, 1, host)) {
      return new InetSocketAddress(host, free.getLocalPort());
    }
  }

  /** Returns Akka's ID for this member. It changes each time the process joins. */
  long uid() {
    return cluster.selfMember().uniqueAddress().longUid();
  }

  boolean isMember() {
    return contains(MembershipActor.control(cluster.selfMember()), uid());
  }

  /** Returns whether Akka Cluster has shut down, which it does when this process is downed. */
  boolean isTerminated() {
    return cluster.isTerminated();
  }

  boolean contains(Endpoint control, long uid) {
    return member(control).filter(member -> member.longUid() == uid).isPresent();
  }

  private Optional<UniqueAddress> member(Endpoint control) {
    return members()
        .filter(member -> MembershipActor.control(member).equals(control))
        .map(Member::uniqueAddress)
        .findFirst();
  }

  private Stream<Member> members() {
    return StreamSupport.stream(cluster.state().getMembers().spliterator(), false);
  }

  /** Returns whether a join or removal is pending. Both wait while any member is unreachable. */
  boolean hasPendingChange() {
    return members().anyMatch(member -> member.status() != MemberStatus.up());
  }

  /** Returns whether all members are up and reachable, and all sentinels are among them. */
  boolean isSettled(List<Endpoint> sentinels) {
    return !hasPendingChange()
        && unreachable().isEmpty()
        && sentinels.stream().allMatch(sentinel -> member(sentinel).isPresent());
  }

  List<Endpoint> unreachable() {
    return cluster.state().getUnreachable().stream().map(MembershipActor::control).toList();
  }

  void join(Endpoint through) {
    cluster.manager().tell(new Join(address(through)));
  }

  private static Address address(Endpoint control) {
    return AddressFromURIString.parse(ControlPlane.systemAddress(control.toString()));
  }

  /**
   * Removes the current member at this address once it is unreachable. A new process at the same
   * address is not affected.
   */
  void downWhenUnreachable(Endpoint control) {
    member(control).map(MembershipActor.DownWhenUnreachable::new).ifPresent(system::tell);
  }

  /**
   * Removes a member that has announced its shutdown, once it is unreachable. A new process at its
   * address replaces the member sooner, but only if the member has not been downed already.
   */
  void downWhenUnreachable(Endpoint control, long uid) {
    if (contains(control, uid)) {
      downWhenUnreachable(control);
    }
  }

  /** Stops the actor system without notifying other members, and returns false on a timeout. */
  boolean stop() throws InterruptedException {
    system.terminate();
    try {
      system.getWhenTerminated().toCompletableFuture().get(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }
}
