package io.vedette.control.wire;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Role;
import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.process.PeriodicTask;
import io.vedette.transport.BindAddress;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends and receives the control messages of a process. It owns the control port and one outgoing
 * connection for each peer that the process sends to. Delivery is at most once and in order. A
 * message that cannot be sent within a second is dropped, because senders repeat all important
 * messages.
 *
 * <p>Thread-safe. It runs on its own thread, so other work in the process does not delay its peers.
 */
public final class ControlTransport implements AutoCloseable {
  private static final int QUIET_MS = 0;
  private static final int CLOSE_MS = 500;

  private final ProcessIdentity self;
  private final PeerAuthentication peerAuth;
  private final Transport transport = Transport.NIO;
  private final EventLoopGroup loops = transport.newEventLoops(1, "control");
  private final EventLoop loop = loops.next().next();
  private final ControlPort port;
  private final Map<Role, Consumer<ControlMessage>> receivers = new ConcurrentHashMap<>();

  private final SettingsReplication users = newReplication(ControlFrames.USERS);
  private final SettingsReplication settings = newReplication(ControlFrames.SETTINGS);
  private final PeerQueries queries = new PeerQueries(loop, (to, frame) -> peer(to).send(frame));

  /** Belongs to the loop. */
  private final Map<Endpoint, PeerConnection> peers = new HashMap<>();

  private final TakeoverServer takeover;
  private final Runnable tick = new PeriodicTask("control plane timer", this::tick);
  private long comparedMs;
  private volatile Optional<ReachabilityPoller> reachability = Optional.empty();
  private volatile Map<Endpoint, Long> silentPeers = Map.of();
  private volatile Set<Endpoint> openPeers = Set.of();

  private ControlTransport(ProcessIdentity self, PeerAuthentication peerAuth) {
    this.self = self;
    this.peerAuth = peerAuth;
    this.port =
        new ControlPort(
            transport,
            loop,
            self,
            peerAuth,
            new ControlPort.Listener() {
              @Override
              public void onGreeting(Endpoint peer, long heardIncarnation) {
                peer(peer).onPeerGreeting(heardIncarnation);
              }

              @Override
              public void onPeerFrame(int kind, Endpoint peer, WireReader in) {
                switch (kind) {
                  case ControlFrames.USERS -> users.onFrame(peer, in);
                  case ControlFrames.SETTINGS -> settings.onFrame(peer, in);
                  default -> queries.onFrame(kind, peer, in);
                }
              }

              @Override
              public void onInquiry(String subject, boolean isEncrypted, Consumer<byte[]> reply) {
                queries.onInquiry(subject, isEncrypted, reply);
              }

              @Override
              public void onMessage(Role to, ControlMessage message) {
                deliver(to, message);
              }

              @Override
              public void onSuccessor(Channel successor, long pid, String door) {
                takeover.onSuccessor(successor, pid, door);
              }
            });
    this.takeover = new TakeoverServer(loop, port, this::hangUp);
    queries.answer(
        ReachabilityCheck.SUBJECT,
        _ ->
            CompletableFuture.completedFuture(ReachabilityCheck.encodeReply(port.recentCallers())));
  }

  /**
   * Opens the control port.
   *
   * @param control under which the others reach this process
   * @param bind local addresses, of which it listens on the first
   * @param incarnation random, of this process
   * @param peerAuth who else may take part
   * @throws IOException if the port cannot be had; the message is for the operator
   */
  public static ControlTransport open(
      Endpoint control, List<String> bind, long incarnation, PeerAuthentication peerAuth)
      throws IOException {
    ControlTransport wire = create(control, incarnation, peerAuth);
    wire.listen(bind);
    return wire;
  }

  /** The same, but it neither hears nor says anything until it {@linkplain #listen listens}. */
  public static ControlTransport create(
      Endpoint control, long incarnation, PeerAuthentication peerAuth) {
    return new ControlTransport(new ProcessIdentity(control, incarnation), peerAuth);
  }

  /**
   * Opens the control port.
   *
   * @param bind local addresses, of which it listens on the first
   * @throws IOException if the port cannot be had; the message is for the operator
   */
  public void listen(List<String> bind) throws IOException {
    try {
      takeover.open(BindAddress.parse(bind.getFirst()).host(), self.control().port());
    } catch (IOException e) {
      loops.shutdownGracefully(QUIET_MS, CLOSE_MS, TimeUnit.MILLISECONDS);
      throw new IOException(
          "cannot listen on the control address " + self.control() + ": " + e.getMessage(), e);
    }
    loop.execute(this::awaitTick);
  }

  /** At the moments at which checks come and copies tick, so that one wake-up does for all. */
  private void awaitTick() {
    boolean isSettled = users.hasCompared() && openPeers.size() == peers.size();
    long everyNs =
        TimeUnit.MILLISECONDS.toNanos(isSettled ? PeerState.SETTLED_TICK_MS : PeerState.TICK_MS);
    loop.schedule(
        () -> {
          tick.run();
          awaitTick();
        },
        everyNs - Math.floorMod(System.nanoTime(), everyNs),
        TimeUnit.NANOSECONDS);
  }

  /** Relays incoming Akka connections to this loopback address, where Akka remoting listens. */
  public void relayRemotingTo(InetSocketAddress address) {
    port.relayTo(address);
  }

  /** How remoting has to speak to other processes; empty: plainly. */
  public Optional<MemberTls> tls() {
    return peerAuth.tls();
  }

  private void deliver(Role role, ControlMessage message) {
    Consumer<ControlMessage> receiver = receivers.get(role);
    if (receiver != null) {
      receiver.accept(message);
    }
  }

  /** Its address. */
  public Endpoint control() {
    return self.control();
  }

  /** What is said here while a successor is about to take over, it passes on to all. */
  private SettingsReplication newReplication(int kind) {
    return new SettingsReplication(
        kind, loop, (to, frame) -> peer(takeover.hasYielded() ? self.control() : to).send(frame));
  }

  /**
   * Allows a new local process with the same control address to take over from this one. After a
   * takeover, this transport sends only users and settings, unless the new process exits.
   *
   * @param sharePorts lets the new process listen on this one's ports. It receives the path of that
   *     process's {@linkplain io.vedette.transport.SocketHandoffChannel.Listener handoff socket},
   *     or an empty string
   */
  public void allowTakeover(Consumer<String> sharePorts) {
    takeover.allowTakeover(sharePorts);
  }

  /** Whether a successor has asked for this process's place; from any thread. */
  public boolean hasYielded() {
    return takeover.hasYielded();
  }

  private void hangUp() {
    peers.values().forEach(PeerConnection::close);
    peers.clear();
  }

  /**
   * The password by which this process logs in at copies.
   *
   * @param configured for where members prove nothing
   */
  public String loginPassword(String configured) {
    return peerAuth.loginPassword(configured);
  }

  /** The users that all processes of the database share. */
  public SettingsReplication users() {
    return users;
  }

  /** The settings that hold for the whole database, by the names of their directives. */
  public SettingsReplication settings() {
    return settings;
  }

  /** What processes ask each other on behalf of people who look at them. */
  public PeerQueries queries() {
    return queries;
  }

  /** Whether a password is that of another process of the cluster. */
  public boolean isMember(byte[] password) {
    return peerAuth.isMember(password);
  }

  /** Who takes what is addressed to this role here; called on the wire's own thread. */
  public void receive(Role role, Consumer<ControlMessage> receiver) {
    receivers.put(role, receiver);
  }

  /** Sends to the actor of that role at a control address; never blocks, never fails. */
  public void send(Role to, Endpoint peer, ControlMessage message) {
    loop.execute(
        () -> {
          if (takeover.isInPlace()) {
            peer(peer).send(to, message);
          }
        });
  }

  /** Peers that have not answered for {@value PeerState#SILENT_MS} ms or more, and for how long. */
  public Map<Endpoint, Long> silentPeers() {
    return silentPeers;
  }

  /** Peers to which there was a connection at the last tick. */
  public Set<Endpoint> openPeers() {
    return openPeers;
  }

  /**
   * Starts the {@link ReachabilityCheck} of this process. Call it at most once.
   *
   * @param sentinels the control addresses of all sentinels
   * @return supplies the reasons why the check has not passed yet, on any thread
   */
  public Supplier<List<String>> checkReachability(List<Endpoint> sentinels) {
    ReachabilityPoller poller = new ReachabilityPoller(self.control(), sentinels, queries);
    reachability = Optional.of(poller);
    return poller::problems;
  }

  private PeerConnection peer(Endpoint peer) {
    return peers.computeIfAbsent(
        peer, to -> new PeerConnection(to, self, peerAuth, loop, transport));
  }

  private void tick() {
    if (takeover.isInPlace()) {
      reachability.ifPresent(ReachabilityPoller::tick);
    }
    tickPeers();
    long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    boolean isDue =
        Math.floorDiv(nowMs, SettingsReplication.COMPARE_MS)
            != Math.floorDiv(comparedMs, SettingsReplication.COMPARE_MS);
    // Retry on every tick until the users are synchronized: clients may be waiting to log in.
    if (!users.hasCompared() || isDue) {
      comparedMs = nowMs;
      if (takeover.hasYielded()) {
        users.rebroadcast();
        settings.rebroadcast();
      } else {
        users.compare();
        settings.compare();
      }
    }
  }

  private void tickPeers() {
    Map<Endpoint, Long> silent = new HashMap<>();
    Set<Endpoint> open = new HashSet<>();
    peers
        .entrySet()
        .removeIf(
            entry -> {
              PeerConnection peer = entry.getValue();
              peer.tick();
              if (peer.silentMs() >= PeerState.SILENT_MS) {
                silent.put(entry.getKey(), peer.silentMs());
              }
              if (peer.isOpen()) {
                open.add(entry.getKey());
              }
              if (peer.isForgotten()) {
                peer.close();
              }
              return peer.isForgotten();
            });
    silentPeers = Map.copyOf(silent);
    openPeers = Set.copyOf(open);
  }

  /** Its own, on which leases depend. */
  public Executor thread() {
    return loop;
  }

  /** Random, of this process. */
  public long incarnation() {
    return self.incarnation();
  }

  /** Closes the port and all connections. */
  @Override
  public void close() {
    port.close();
    loops.shutdownGracefully(QUIET_MS, CLOSE_MS, TimeUnit.MILLISECONDS);
  }

  @Override
  public String toString() {
    return "control transport of " + self.control();
  }
}
