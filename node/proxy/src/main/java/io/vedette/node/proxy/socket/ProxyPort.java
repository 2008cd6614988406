package io.vedette.node.proxy.socket;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.vedette.control.message.Announce;
import io.vedette.control.message.ServiceReport;
import io.vedette.control.wire.ControlTransport;
import io.vedette.http.metrics.FamilyLatencies;
import io.vedette.http.metrics.MetricSet;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.client.ProxyClientInfo;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.SessionSnapshot;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.config.ProxySettings;
import io.vedette.node.proxy.local.CommandCounter;
import io.vedette.node.proxy.local.ProxyMetrics;
import io.vedette.node.proxy.local.ProxyProcessInfo;
import io.vedette.node.proxy.upstream.link.UpstreamHandshake;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.runtime.process.EmbeddedContext;
import io.vedette.runtime.process.MemberContext;
import io.vedette.runtime.process.WarmUpThreads;
import io.vedette.transport.BindAddress;
import io.vedette.transport.ConnectionLimiter;
import io.vedette.transport.FileDescriptorBudget;
import io.vedette.transport.FileDescriptorBudget.Peers;
import io.vedette.transport.ReceiveBuffers;
import io.vedette.transport.SharedPort;
import io.vedette.transport.SocketHandoffChannel;
import io.vedette.transport.Transport;
import io.vedette.transport.tls.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for client connections and owns the proxy's event loops, with one {@link ProxyLoop} each.
 */
public final class ProxyPort implements AutoCloseable {
  /** The number of unsent reply bytes at which backpressure starts. */
  static final int OUTPUT_HIGH = 1024 * 1024;

  /** The number of unsent reply bytes at which backpressure ends. */
  static final int OUTPUT_LOW = 256 * 1024;

  /** How long clients have to receive their outstanding replies when the proxy stops. */
  private static final long FINAL_REPLIES_TIMEOUT_MS = 1_500;

  /**
   * How long clients have to receive their outstanding replies when the proxy stops and a successor
   * already accepts new connections.
   */
  public static final long HANDOFF_TIMEOUT_MS = 10_000;

  /** In a takeover, idle clients are closed over this period to avoid a reconnect storm. */
  private static final long IDLE_OVER_MS = 1_000;

  /** A grace period for connections initiated before the new process began to listen. */
  private static final long LATE_MS = 300;

  /**
   * Client IDs start at a random number, so that proxies do not share IDs. They stay below 2^53,
   * which JavaScript represents exactly.
   */
  private static final long MAX_FIRST_CLIENT_ID = 1L << 52;

  private static final Logger LOG = LoggerFactory.getLogger("Proxy");

  private final Transport transport;
  private final ProxyConfig config;
  private final EventLoopGroup group;
  private final Map<EventLoop, ProxyLoop> loops = new ConcurrentHashMap<>();
  private final List<Channel> channels = new ArrayList<>();
  private volatile Optional<PeerProxiesAdapter> peers = Optional.empty();
  private volatile int number;
  private volatile int replicaPort;
  private volatile List<String> warnings = List.of();
  private volatile String takeoverListener = "";
  private volatile boolean isListening;
  private volatile boolean isShuttingDown;
  private volatile Topology topology = Topology.none();

  /** The process-wide state, which is set before the port is visible to other threads. */
  private ProxyProcessInfo processInfo;

  private UpstreamHandshake handshake;

  private ProxyPort(ProxyConfig config) {
    this.config = config;
    this.number = config.port();
    this.replicaPort = config.replicaPort();
    String threadName = MemberContext.current().isWarmUp() ? WarmUpThreads.NAME : "proxy";
    Transport.Loops started =
        Transport.best().startEventLoops(config.eventLoops(), threadName, config.processors());
    this.transport = started.transport();
    this.group = started.group();
  }

  /**
   * Creates the port without binding it; call {@link #listen} next.
   *
   * @param settings the proxy's own settings as CONFIG GET shows them
   * @param runId 40 hexadecimal digits, new at every start
   * @param toVedette whether the shards run Vedette; false for tests against plain Redis
   */
  public static ProxyPort create(
      ProxyConfig config, Map<String, String> settings, String runId, boolean toVedette) {
    ProxyPort port = new ProxyPort(config);
    port.createLoops(settings, runId, toVedette);
    return port;
  }

  /** Initializes all loops before the first client can connect. */
  private void createLoops(Map<String, String> settings, String runId, boolean toVedette) {
    ClientRegistry clients = new ClientRegistry(config.maxClients());
    clients.idsFrom(new SecureRandom().nextLong(MAX_FIRST_CLIENT_ID));
    processInfo =
        new ProxyProcessInfo(
            config,
            clients,
            runId,
            ProcessHandle.current().pid(),
            transport.label(),
            System.currentTimeMillis() * 1000,
            new ProxySettings(config, settings, clients),
            new LongAdder(),
            new CommandCounter(),
            this::port);
    handshake = new UpstreamHandshake(config.name(), config.masterAuth(), toVedette);
    for (int i = 0; i < config.eventLoops(); i++) {
      EventLoop loop = group.next();
      loops.put(
          loop, new ProxyLoop(transport, loop, MemoryLedger.ofMember(), processInfo, handshake));
    }
    List<ProxyLoop> all = List.copyOf(loops.values());
    all.forEach(each -> each.setLoops(all));
  }

  /**
   * Starts accepting clients. Commands for shards wait for the first {@link #onTopology topology}.
   *
   * @throws IOException if the address cannot be bound, usually because it is in use
   */
  public void listen() throws IOException {
    listen(listener());
    markListening();
  }

  /**
   * Listens on a port that the old process {@linkplain #share shares}, and receives all new
   * connections from now on.
   */
  public void listenForTakeover() throws IOException {
    ServerBootstrap bootstrap = listener();
    SharedPort.share(transport, bootstrap);
    listen(bootstrap);
    channels.forEach(SharedPort::preferNewerListener);
  }

  private void listen(ServerBootstrap bootstrap) throws IOException {
    try {
      List<BindAddress> addresses = BindAddress.parse(config.bind());
      BindAddress.openAll(addresses, host -> number = open(bootstrap, host, number));
      int tlsPort = Tls.ofMember().port();
      if (tlsPort != 0 && tlsPort != number) {
        BindAddress.openAll(addresses, host -> open(bootstrap, host, tlsPort));
      }
    } catch (IOException e) {
      group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
      throw new IOException(
          "cannot listen on " + config.bind() + " port " + config.port() + ": " + e.getMessage(),
          e);
    }
    if (replicaPort > 0) {
      listenAsReplica(bootstrap.clone().childHandler(initializer(true)));
    }
  }

  /** A failure is only a warning, because it must not take the client port or a node down. */
  private void listenAsReplica(ServerBootstrap bootstrap) {
    try {
      // In a takeover, the kernel would let both listeners share one port.
      if (replicaPort == number || replicaPort == Tls.ofMember().port()) {
        throw new IOException("it is the client port");
      }
      BindAddress.openAll(
          BindAddress.parse(config.bind()), host -> open(bootstrap, host, replicaPort));
    } catch (IOException e) {
      warnings =
          List.of(
              "is not listed as a replica, because it cannot listen on port "
                  + replicaPort
                  + " ("
                  + e.getMessage()
                  + "); change 'proxy-replica-port'");
      replicaPort = Announce.REPLICA_PORT_UNAVAILABLE;
    }
  }

  /** Records that the start or takeover can no longer fail, so no old process goes on serving. */
  public void markListening() {
    isListening = true;
  }

  public boolean isListening() {
    return isListening;
  }

  private ServerBootstrap listener() {
    return transport
        .listener(group)
        .handler(new ConnectionLimiter(Peers.CLIENTS, processInfo.rejected()::increment))
        .option(ChannelOption.SO_BACKLOG, config.backlog())
        .childHandler(initializer(false));
  }

  private ChannelInitializer<Channel> initializer(boolean isReadOnly) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel client) {
        ProxyConnection connection = connection(client, null, isReadOnly);
        Runnable plain = () -> ReceiveBuffers.install(client, connection::incomplete);
        Tls tls = Tls.ofMember();
        if (isReadOnly) {
          // The replica port requires TLS whenever the advertised port does.
          tls.accept(client, tls.entryOf(number), plain);
        } else {
          tls.accept(client, plain);
        }
        client.pipeline().addLast(connection);
      }
    };
  }

  private ProxyConnection connection(
      Channel client, SessionSnapshot handedOffSession, boolean isReadOnly) {
    ProxyLoop loop = loops.get(client.eventLoop());
    loop.keepAlive().add(client);
    // Read all input, even after the client disconnects or half-closes.
    client.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    client.config().setAutoClose(false);
    client.config().setWriteBufferWaterMark(new WriteBufferWaterMark(OUTPUT_LOW, OUTPUT_HIGH));
    return MemberContext.current() instanceof EmbeddedContext member
        ? new ReplyDroppingConnection(loop, handedOffSession, isReadOnly, member.faults())
        : new ProxyConnection(loop, handedOffSession, isReadOnly);
  }

  /** Adopts a connection that another process has {@linkplain HandoffSender handed off}. */
  void adopt(SocketHandoffChannel.Arrival arrival) throws IOException {
    Channel client = transport.adopt(arrival.descriptor());
    SessionSnapshot handedOffSession = SessionSnapshot.of(arrival.about());
    client
        .pipeline()
        .addLast(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel adopted) {
                FileDescriptorBudget.ofProcess().addConnection(adopted);
                ProxyConnection connection =
                    connection(adopted, handedOffSession, handedOffSession.isReadOnly());
                ReceiveBuffers.install(adopted, connection::incomplete);
                adopted.pipeline().addLast(connection);
              }
            });
    group.register(client);
  }

  private int open(ServerBootstrap bootstrap, String host, int port) throws IOException {
    ChannelFuture bound = bootstrap.bind(host, port).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(bound.cause().getMessage(), bound.cause());
    }
    channels.add(bound.channel());
    return ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  /**
   * Allows another process of the same OS user to listen on this port.
   *
   * @param handoffAddress the address at which that process receives handoffs; empty for none
   */
  public void share(String handoffAddress) {
    takeoverListener = handoffAddress;
    channels.forEach(SharedPort::allow);
  }

  /** Waits until all masters are connected; returns false on timeout. */
  public boolean awaitMasters(long limitMs) {
    long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
    return loops.values().stream().map(ProxyLoop::connect).toList().stream()
        .allMatch(done -> done.awaitUninterruptibly(untilNs - System.nanoTime(), NANOSECONDS));
  }

  public int port() {
    return number;
  }

  /** Returns the read-only port, as in {@link Announce#replicaPort}. Thread-safe. */
  public int replicaPort() {
    return replicaPort;
  }

  /** Returns the listeners' problems, as phrases that follow the proxy's name. Thread-safe. */
  public List<String> warnings() {
    return Stream.concat(warnings.stream(), handshake.warning().stream()).toList();
  }

  /** Returns the number of commands that clients have sent. Thread-safe. */
  public long commandCount() {
    return processInfo.commands().sum();
  }

  Collection<ProxyClientInfo> clients() {
    return processInfo.clients().all();
  }

  /** Returns the shards whose masters do not answer this proxy. Thread-safe. */
  public List<String> unreachableShards() {
    return loops.values().stream()
        .flatMap(loop -> loop.unreachableShards().stream())
        .distinct()
        .toList();
  }

  /** Returns what the clients get, for the next heartbeat. Thread-safe. */
  public ServiceReport reportService() {
    return processInfo.clients().reportService(config.name(), MonotonicClock.nowMs());
  }

  /** Returns the event loops that serve clients. */
  public List<EventLoop> threads() {
    return List.copyOf(loops.keySet());
  }

  /** Applies a topology unless it is older than the current one. Thread-safe. */
  public void onTopology(Topology published) {
    topology = published;
    for (ProxyLoop loop : loops.values()) {
      loop.onTopology(published);
    }
  }

  /** Whether the proxy is draining its clients. Thread-safe. */
  public boolean isShuttingDown() {
    return isShuttingDown;
  }

  /** Returns why the proxy is not ready; empty if it is. Thread-safe. */
  public List<String> readinessProblems() {
    return topology.isNone() ? List.of("the proxy has not received the topology yet") : List.of();
  }

  /** Adds the proxy's metrics and completes when done. May be called from any thread. */
  public CompletableFuture<MetricSet> reportStats(MetricSet out) {
    LongAdder parked = new LongAdder();
    FamilyLatencies times = new FamilyLatencies();
    return CompletableFuture.allOf(
            loops.entrySet().stream()
                .map(loop ->
                    CompletableFuture.runAsync(
                        () -> {
                          ProxyCore core = loop.getValue().core();
                          parked.add(core.bufferLimit().bytes());
                          synchronized (times) {
                            core.replyLatencies().addTo(times);
                          }
                        },
                        loop.getKey()))
                .toArray(CompletableFuture[]::new))
        .thenApply(_ -> {
          ProxyMetrics.report(out, processInfo, topology, parked.sum(), times);
          return out;
        });
  }

  /** Connects the proxy to the database-wide ACL users and settings. */
  public void join(ControlTransport database) {
    loops.values().forEach(loop -> loop.join(database));
    ProxyLoop anyLoop = loops.values().iterator().next();
    peers = Optional.of(new PeerProxiesAdapter(processInfo, database, anyLoop));
  }

  /** Exchanges heartbeats with the other proxies. Thread-safe. */
  public void announceToPeers() {
    peers.ifPresent(it -> it.tick(!topology.isNone()));
  }

  /** Closes the port, then each connection once its commands are answered. Blocks until done. */
  @Override
  public void close() {
    close(FINAL_REPLIES_TIMEOUT_MS, 0, null);
  }

  /** Like {@link #close()}, but drains gradually, since the new process already listens. */
  public void closeAfterTakeover() {
    String handoffAddress = takeoverListener;
    group.schedule(() -> {}, LATE_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    if (!handoffAddress.isEmpty()) {
      try (SocketHandoffChannel way = SocketHandoffChannel.to(Path.of(handoffAddress))) {
        close(HANDOFF_TIMEOUT_MS, IDLE_OVER_MS, way);
        return;
      } catch (IOException e) {
        LOG.warn(
            "Cannot hand connections over to the new proxy process; clients must reconnect: {}",
            e.getMessage());
      }
    }
    close(HANDOFF_TIMEOUT_MS, IDLE_OVER_MS, null);
  }

  private void close(long lastAnswersMs, long idleOverMs, SocketHandoffChannel way) {
    isShuttingDown = true;
    channels.forEach(channel -> channel.close().awaitUninterruptibly());
    long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(lastAnswersMs);
    loops.values().stream()
        .map(loop -> loop.drainClients(idleOverMs, way))
        .toList()
        .forEach(gone -> gone.awaitUninterruptibly(untilNs - System.nanoTime(), NANOSECONDS));
    loops.values().forEach(ProxyLoop::closeClients);
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
