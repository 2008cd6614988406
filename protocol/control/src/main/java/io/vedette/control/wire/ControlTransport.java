package io.vedette.control.wire;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Role;
import io.vedette.control.message.WireReader;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.process.PeriodicTask;
import io.vedette.transport.BindAddress;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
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
  private static final int SHUTDOWN_QUIET_PERIOD_MS = 0;
  private static final int SHUTDOWN_TIMEOUT_MS = 500;
  private static final int KEEPALIVE_MS = 10_000;

  private final ProcessIdentity self;
  private final PeerAuthentication peerAuth;
  private final Transport transport = Transport.NIO;
  private final EventLoopGroup loops = transport.newEventLoops(1, "control");
  private final EventLoop loop = loops.next().next();
  private final ControlPort port;
  private final Map<Role, Consumer<ControlMessage>> receivers = new ConcurrentHashMap<>();

  private final PeerConnections peers = new PeerConnections(this::newConnection);
  private final SettingsReplication users = newReplication(ControlFrames.USERS);
  private final SettingsReplication settings = newReplication(ControlFrames.SETTINGS);
  private final PeerQueries queries = new PeerQueries(loop, this::sendQueryFrame);

  private final ChangeDelivery userDelivery;
  private final TakeoverServer takeover;
  private final Runnable tick = new PeriodicTask("control plane timer", this::tick);
  private long lastTickMs;
  private boolean isSettled;
  private volatile boolean awaitsDatabaseId;
  private volatile Optional<ReachabilityPoller> reachability = Optional.empty();
  private volatile Consumer<Endpoint> connectionListener = _ -> {};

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
              public void onGreeting(Endpoint peer, long reportedIncarnation) {
                peers.to(peer).onPeerGreeting(reportedIncarnation);
                onConnectionOpen(peer);
              }

              @Override
              public void onPeerMissesTraffic(Endpoint peer) {
                peers.to(peer).onPeerMissesTraffic();
              }

              @Override
              public void onPeerFrame(int kind, Endpoint peer, WireReader in) {
                if (awaitsDatabaseId
                    && (kind == ControlFrames.USERS || kind == ControlFrames.SETTINGS)) {
                  return;
                }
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
                if (!awaitsDatabaseId) {
                  deliver(to, message);
                }
              }

              @Override
              public void onSuccessor(Channel successor, long pid, String handoffSocket) {
                takeover.onSuccessor(successor, pid, handoffSocket);
              }
            });
    this.takeover = new TakeoverServer(loop, port, this::closeConnections);
    queries.answer(
        ReachabilityCheck.SUBJECT,
        _ ->
            CompletableFuture.completedFuture(ReachabilityCheck.encodeReply(port.recentCallers())));
    this.userDelivery = newDelivery("users", users);
    users.setDelivery(userDelivery);
    settings.setDelivery(newDelivery("settings", settings));
  }

  /**
   * Creates a transport and opens its control port.
   *
   * @param control the address at which peers reach this process
   * @param bind local addresses; the port is bound to the first
   * @param incarnation a random number that identifies this run of the process
   * @param peerAuth authenticates the peers
   * @throws IOException if the port cannot be bound; the message is for the operator
   */
  public static ControlTransport open(
      Endpoint control, List<String> bind, long incarnation, PeerAuthentication peerAuth)
      throws IOException {
    ControlTransport wire = create(control, incarnation, peerAuth);
    wire.listen(bind);
    return wire;
  }

  /** Creates a transport that neither sends nor receives until {@link #listen} is called. */
  public static ControlTransport create(
      Endpoint control, long incarnation, PeerAuthentication peerAuth) {
    return new ControlTransport(new ProcessIdentity(control, incarnation), peerAuth);
  }

  /**
   * Opens the control port.
   *
   * @param bind local addresses; the port is bound to the first
   * @throws IOException if the port cannot be bound; the message is for the operator
   */
  public void listen(List<String> bind) throws IOException {
    try {
      takeover.open(BindAddress.parse(bind.getFirst()).host(), self.control().port());
    } catch (IOException e) {
      loops.shutdownGracefully(
          SHUTDOWN_QUIET_PERIOD_MS, SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS);
      throw new IOException(
          "cannot listen on the control address " + self.control() + ": " + e.getMessage(), e);
    }
    loop.execute(this::runTick);
  }

  /**
   * Runs a tick and schedules the next. Ticks are aligned to the clock, as heartbeats are, so that
   * one wake-up serves both.
   */
  private void runTick() {
    tick.run();
    long intervalNs =
        TimeUnit.MILLISECONDS.toNanos(isSettled ? PeerState.SETTLED_TICK_MS : PeerState.TICK_MS);
    long delayNs = intervalNs - Math.floorMod(System.nanoTime(), intervalNs);
    loop.schedule(this::runTick, delayNs, TimeUnit.NANOSECONDS);
  }

  /**
   * Relays incoming Akka connections to this loopback address, where Akka remoting listens.
   *
   * @param onClosed runs on the transport's thread when a relayed connection ends
   */
  public void relayRemotingTo(InetSocketAddress address, Runnable onClosed) {
    port.relayTo(address, onClosed);
  }

  /** Returns the TLS settings for Akka remoting; empty if the cluster has no secret. */
  public Optional<MemberTls> tls() {
    return peerAuth.tls();
  }

  private void deliver(Role role, ControlMessage message) {
    Consumer<ControlMessage> receiver = receivers.get(role);
    if (receiver != null) {
      receiver.accept(message);
    }
  }

  /**
   * Accepts no messages, and exchanges no users or settings, until {@link #setDatabaseId}. Senders
   * repeat them.
   */
  public void awaitDatabaseId() {
    awaitsDatabaseId = true;
  }

  /** Refuses the members of other databases from now on, unless the ID is {@code NO_ID}. */
  public void setDatabaseId(long id) {
    if (awaitsDatabaseId || id != self.database().id()) {
      self.database().setId(id);
      loop.execute(() -> {
        peers.announceDatabase();
        awaitsDatabaseId = false;
        retryReplication();
      });
    }
  }

  /** Returns a problem for each peer that recently had another secret or database. */
  public List<Problem> foreignPeerProblems() {
    return self.database().problems(MonotonicClock.nowMs());
  }

  /** Returns the control address of this process. */
  public Endpoint control() {
    return self.control();
  }

  private void sendQueryFrame(Endpoint to, byte[] frame) {
    if (takeover.isInPlace()) {
      peers.to(to).sendWhenOpen(frame);
    }
  }

  private SettingsReplication newReplication(int kind) {
    return new SettingsReplication(kind, loop, this::sendReplicationFrame, this::dependents);
  }

  private ChangeDelivery newDelivery(String name, SettingsReplication replication) {
    return new ChangeDelivery(
        name, replication, queries, loop, peers::isOpen, () -> awaitsDatabaseId);
  }

  /**
   * Sends a frame with users or settings. During a takeover, two processes have the same control
   * address, and the old one sends its changes to the new one, which forwards them. The new one
   * cannot reply, so the old one keeps repeating them.
   */
  private void sendReplicationFrame(Endpoint to, byte[] frame) {
    if (takeover.hasYielded()) {
      sendOrConnect(self.control(), frame);
    } else if (takeover.isInPlace() && !to.equals(self.control()) && !awaitsDatabaseId) {
      sendOrConnect(to, frame);
    }
  }

  /** Sends a frame if the connection is open. Otherwise drops it and starts to connect. */
  private void sendOrConnect(Endpoint to, byte[] frame) {
    PeerConnection peer = peers.to(to);
    peer.send(frame);
    if (!peer.isOpen()) {
      peer.tick();
    }
  }

  /** Returns the running processes that a sentinel must keep up to date; empty on other roles. */
  private Collection<Endpoint> dependents() {
    if (!receivers.containsKey(Role.SENTINEL) || !takeover.isInPlace()) {
      return List.of();
    }
    return port.recentCallers();
  }

  private void onConnectionOpen(Endpoint peer) {
    if (takeover.hasYielded()) {
      retryReplication();
    } else {
      users.onConnectionOpen(peer);
      settings.onConnectionOpen(peer);
    }
  }

  private void retryReplication() {
    users.retry();
    settings.retry();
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

  /** Returns whether a new process has taken over the control address. */
  public boolean hasYielded() {
    return takeover.hasYielded();
  }

  private void closeConnections() {
    peers.closeAll();
    users.resetAcknowledgements();
    settings.resetAcknowledgements();
  }

  /**
   * Returns the password with which this process authenticates to shard copies.
   *
   * @param configured the password to use if the cluster has no secret
   */
  public String loginPassword(String configured) {
    return peerAuth.loginPassword(configured);
  }

  /** Returns the users that all processes of the database share. */
  public SettingsReplication users() {
    return users;
  }

  /** Sends the users directly to a peer. Completes when the peer has applied them. */
  public CompletableFuture<String> sendUsers(Endpoint peer) {
    return userDelivery.sendTo(peer);
  }

  /** Returns the database-wide settings, by directive name. */
  public SettingsReplication settings() {
    return settings;
  }

  /** Returns the request-response queries between processes. */
  public PeerQueries queries() {
    return queries;
  }

  /** Returns whether a password is that of another process of the cluster. */
  public boolean isMember(byte[] password) {
    return peerAuth.isMember(password);
  }

  /** Registers the receiver of a role's messages. It is called on the transport's thread. */
  public void receive(Role role, Consumer<ControlMessage> receiver) {
    receivers.put(role, receiver);
  }

  /** Sends to the actor of that role at a control address; never blocks, never fails. */
  public void send(Role to, Endpoint peer, ControlMessage message) {
    loop.execute(() -> {
      if (takeover.isInPlace()) {
        peers.to(peer).send(to, message);
      }
    });
  }

  /** Peers that have not answered for {@value PeerState#SILENT_MS} ms or more, and for how long. */
  public Map<Endpoint, Long> silentPeers() {
    return peers.silent();
  }

  /** Calls the listener on the transport's thread whenever a connection to a peer has opened. */
  public void setConnectionListener(Consumer<Endpoint> listener) {
    connectionListener = listener;
  }

  /** See {@link SentinelDirectory#recipients}. */
  public List<Endpoint> recipients(SentinelDirectory sentinels) {
    return sentinels.recipients(control(), openPeers());
  }

  /** Returns the peers to which a connection was open at the last tick. */
  public Set<Endpoint> openPeers() {
    return peers.open();
  }

  /**
   * Starts the {@link ReachabilityCheck} of this process. Call it at most once.
   *
   * @return supplies the reasons why the check has not passed yet, on any thread
   */
  public Supplier<List<String>> checkReachability(SentinelDirectory sentinels) {
    ReachabilityPoller poller = new ReachabilityPoller(self.control(), sentinels::voters, queries);
    reachability = Optional.of(poller);
    return poller::problems;
  }

  private PeerConnection newConnection(Endpoint to) {
    return new PeerConnection(
        to,
        self,
        peerAuth,
        loop,
        transport,
        () -> {
          onConnectionOpen(to);
          connectionListener.accept(to);
        },
        // Frames from our own control address come from the process being replaced, not from a peer
        // to connect to.
        () -> to.equals(self.control()) ? PeerState.NEVER : port.lastReceivedMs(to));
  }

  private void tick() {
    long nowMs = MonotonicClock.nowMs();
    boolean isStarting = !users.hasCompared();
    if (takeover.isInPlace() && reachability.isPresent()) {
      reachability.get().tick();
      isStarting |= !reachability.get().problems().isEmpty();
    }
    if (isDue(SettingsReplication.RETRY_MS, nowMs)) {
      retryReplication();
    } else if (!users.hasCompared()) {
      // Clients cannot log in until the users are known.
      users.requestEntries();
    }
    if (isDue(KEEPALIVE_MS, nowMs)) {
      // A sentinel has no messages for an idle proxy, but must find a broken connection to it
      // before a failover does.
      dependents().forEach(dependent -> sendOrConnect(dependent, ControlFrames.ping()));
    }
    peers.tick();
    isSettled = !isStarting && peers.areAllOpen();
    lastTickMs = nowMs;
  }

  private boolean isDue(int intervalMs, long nowMs) {
    return Math.floorDiv(nowMs, intervalMs) != Math.floorDiv(lastTickMs, intervalMs);
  }

  /** Returns the transport's thread. Leases depend on it, so tasks must not block. */
  public ScheduledExecutorService thread() {
    return loop;
  }

  /** Returns the random number that identifies this run of the process. */
  public long incarnation() {
    return self.incarnation();
  }

  /** Closes the port and all connections. Another thread waits until the address is free. */
  @Override
  public void close() {
    port.close();
    loops.shutdownGracefully(SHUTDOWN_QUIET_PERIOD_MS, SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    if (!loop.inEventLoop()) {
      // Waiting for a task could take forever, because a loop that is stopping may drop it.
      loop.terminationFuture().awaitUninterruptibly();
    }
  }

  @Override
  public String toString() {
    return "control transport of " + self.control();
  }
}
