package io.vedette.node.proxy.socket;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.SentinelClient;
import io.vedette.control.wire.SettingsReplication;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.shared.PeerProxies;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.config.ProxySettings;
import io.vedette.node.proxy.local.LocalCommands;
import io.vedette.node.proxy.local.ProxyProcessInfo;
import io.vedette.node.proxy.local.ProxyUsers;
import io.vedette.node.proxy.routing.CommandRouter;
import io.vedette.node.proxy.upstream.link.SocketOwner;
import io.vedette.node.proxy.upstream.link.UpstreamHandshake;
import io.vedette.node.proxy.upstream.link.UpstreamHeartbeat;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.node.proxy.upstream.queue.FailoverBufferLimit;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.runtime.process.PeriodicTask;
import io.vedette.transport.Dialer;
import io.vedette.transport.FileDescriptorBudget;
import io.vedette.transport.KeepAliveScheduler;
import io.vedette.transport.OutboundHandler;
import io.vedette.transport.RequestCoalescing;
import io.vedette.transport.SocketHandoffChannel;
import io.vedette.transport.Transport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link ProxyCore} to one Netty event loop, with that loop's client connections,
 * upstream sockets and timers. Each iteration handles all reads first. At its end, each shard gets
 * one write, and each client with replies gets one flush.
 *
 * <p>The simulation overrides the methods that read a clock, draw a number, dial or catch a
 * failure.
 */
class ProxyLoop implements ProxyCore.Shell {
  private static final long TICK_MS = 5;
  private static final long IDLE_CHECK_MS = 1000;

  /**
   * The number of polls needed to read a socket's input. In the worst case, the first finds
   * nothing, the second signals input and the third delivers it.
   */
  private static final int READS = 3;

  private static final int KEEP_BATCH_BYTES = 128 * 1024;

  private final Dialer dialer;
  private final EventLoop loop;
  private final RequestCoalescing coalescing;
  private final KeepAliveScheduler keepAlive;
  private final ProxyCore core;
  private final CommandRouter router;
  private final ProxyUsers users;
  private final LocalCommands local;
  private final UpstreamHandshake handshake;
  private final ClientRegistry registry;
  private final ProxyProcessInfo processInfo;
  private final RequestParser parser = new RequestParser();
  private final Set<ProxyConnection> clients = new LinkedHashSet<>();
  private List<ProxyConnection> touched = new ArrayList<>();
  private List<ProxyConnection> flushing = new ArrayList<>();

  /**
   * The input batch that all connections share. It is empty between reads, as most reads hold whole
   * commands.
   */
  private CommandBatch batch = new CommandBatch().enableLargeValues();

  private final Runnable flushTask = this::flush;
  private final Runnable tickTask = guard("proxy timer", this::tick);
  private final Runnable probe = guard("upstream connection probe", this::probe);
  private long probeAgainMs;
  private volatile boolean hasClients;
  private volatile List<String> unreachableShards = List.of();

  /** All event loops of the proxy, including this one. */
  private Collection<ProxyLoop> all = List.of();

  private long idleCheckedMs;
  private boolean flushScheduled;
  private boolean tickScheduled;
  private boolean hasTopology;

  ProxyLoop(
      Transport transport,
      EventLoop loop,
      MemoryLedger ledger,
      ProxyProcessInfo processInfo,
      UpstreamHandshake handshake) {
    ProxyConfig config = processInfo.config();
    this.dialer = new Dialer(transport, loop);
    this.loop = loop;
    this.coalescing = RequestCoalescing.of(loop);
    if (config.coalesceUs() > 0) {
      loop.execute(
          () -> coalescing.setMaxPause(TimeUnit.MICROSECONDS.toNanos(config.coalesceUs())));
    }
    this.keepAlive = new KeepAliveScheduler(transport, processInfo.settings()::keepAliveSeconds);
    this.handshake = handshake;
    this.processInfo = processInfo;
    this.registry = processInfo.clients();
    this.core = new ProxyCore(bufferLimit(config), ledger, this);
    core.subscribers().setClosesOnLoss(config.closesSubscribersOnLoss());
    this.local = new LocalCommands(core, processInfo, loop);
    this.users = local.users();
    this.router = new CommandRouter(core, CommandTable.standard(), local);
    probeIn(UpstreamHeartbeat.AFTER_MS);
  }

  private static FailoverBufferLimit bufferLimit(ProxyConfig config) {
    return new FailoverBufferLimit(
        config.parkMaxBytes() / config.eventLoops(), config.parkTimeoutMs());
  }

  RequestCoalescing coalescing() {
    return coalescing;
  }

  KeepAliveScheduler keepAlive() {
    return keepAlive;
  }

  ProxyCore core() {
    return core;
  }

  CommandRouter router() {
    return router;
  }

  ProxyUsers users() {
    return users;
  }

  /** See {@link ProxyPort#join}. Thread-safe. */
  void join(ControlTransport database) {
    ProxySettings settings = processInfo.settings();
    settings.setPublishers(database.settings()::publish, database.settings()::remove);
    database
        .settings()
        .subscribe(
            settings::runExclusively,
            values ->
                settings.onDatabaseSettings(
                    values,
                    database.settings().removalCounts(),
                    LoggerFactory.getLogger("Proxy")::warn));
    settings.setSentinelClient(
        new SentinelClient(database.queries(), processInfo.config().sentinels())::ask);
    settings.setDelivery(() -> deliver(database.settings()));
    loop.execute(() -> {
      users.setChangePublisher(database.users()::publish);
      users.setDelivery(() -> deliver(database.users()));
    });
    database.users().subscribe(loop, this::applyUsers);
  }

  /** Also names the other proxies, which serve clients even while the sentinels are down. */
  private CompletableFuture<Void> deliver(SettingsReplication replication) {
    return replication.deliver(
        registry.peers().all(core.nowMs()).stream().map(PeerProxies.Peer::control).toList());
  }

  private void applyUsers(Map<String, String> rules) {
    String defaultRules = users.users().defaultUser().user().rules();
    boolean wasLoginRequired = users.isLoginRequired();
    if (!users.applyChanges(rules)) {
      return;
    }
    // A starting proxy knows only the password in its configuration file, which the database may
    // have replaced.
    if (!hasTopology && !defaultRules.equals(users.users().defaultUser().user().rules())) {
      List.copyOf(clients).forEach(client -> client.revokeEarlyLogin(wasLoginRequired));
    }
    List.copyOf(clients).forEach(ProxyConnection::closeIfForbidden);
  }

  /** Whether the first topology has arrived, and with it the database's users. */
  boolean hasTopology() {
    return hasTopology;
  }

  RequestParser parser() {
    return parser;
  }

  ClientRegistry registry() {
    return registry;
  }

  ProxyProcessInfo processInfo() {
    return processInfo;
  }

  UpstreamHandshake handshake() {
    return handshake;
  }

  /** May be called from any thread. */
  void onTopology(Topology topology) {
    loop.execute(() -> {
      updateClock();
      if (!hasTopology) {
        hasTopology = true;
        List.copyOf(clients).forEach(ProxyConnection::closeIfDenied);
      }
      core.onTopology(topology);
    });
  }

  /** Returns the shards whose masters did not answer the last probe. Thread-safe. */
  List<String> unreachableShards() {
    return unreachableShards;
  }

  void updateClock() {
    core.updateClock(System.nanoTime());
  }

  /** Returns an empty batch, to be returned with {@link #recycleBatch}. */
  CommandBatch takeBatch() {
    CommandBatch taken = batch;
    batch = null;
    return taken != null ? taken : new CommandBatch().enableLargeValues();
  }

  void recycleBatch(CommandBatch given) {
    given.clear(KEEP_BATCH_BYTES);
    if (batch == null) {
      batch = given;
    }
  }

  void add(ProxyConnection client) {
    clients.add(client);
    hasClients = true;
  }

  void remove(ProxyConnection client) {
    clients.remove(client);
    hasClients = !clients.isEmpty();
  }

  /** Must be called before the first client connects. */
  void setLoops(Collection<ProxyLoop> loops) {
    all = loops;
  }

  @Override
  public List<ProxyLoop> siblingLoops() {
    if (all.size() < 2) {
      return List.of();
    }
    List<ProxyLoop> others = new ArrayList<>(all.size());
    for (ProxyLoop each : all) {
      if (each != this && each.hasClients) {
        others.add(each);
      }
    }
    return others;
  }

  @Override
  public Iterable<ProxySession> sessions() {
    return clients.stream().map(ProxyConnection::session).filter(Objects::nonNull).toList();
  }

  @Override
  public void execute(Runnable task) {
    loop.execute(() -> {
      updateClock();
      task.run();
    });
  }

  @Override
  public void afterInput(Consumer<ProxyCore> task) {
    execute(() -> afterReading(READS, () -> task.accept(core)));
  }

  /**
   * Runs a task after the loop has polled its sockets this many times. Unlike a queued task, a
   * scheduled one waits for the next poll.
   */
  private void afterReading(int times, Runnable task) {
    loop.schedule(
        () -> {
          updateClock();
          if (times > 1) {
            afterReading(times - 1, task);
          } else {
            task.run();
          }
        },
        0,
        TimeUnit.NANOSECONDS);
  }

  void markForFlush(ProxyConnection client) {
    touched.add(client);
    scheduleFlush();
  }

  @Override
  public void scheduleFlush() {
    if (!flushScheduled) {
      flushScheduled = true;
      loop.execute(flushTask);
    }
  }

  private void flush() {
    flushScheduled = false;
    try {
      core.flush();
    } finally {
      flushClients();
    }
  }

  private void flushClients() {
    List<ProxyConnection> current = touched;
    touched = flushing;
    flushing = current;
    for (int i = 0; i < current.size(); i++) {
      ProxyConnection client = current.get(i);
      try {
        client.flushOutput();
      } catch (RuntimeException | Error e) {
        client.close();
        onClientAborted("a client", e);
      }
    }
    current.clear();
  }

  @Override
  public void scheduleTick() {
    if (!tickScheduled) {
      tickScheduled = true;
      loop.schedule(tickTask, TICK_MS, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public Runnable after(long delayMs, Runnable task) {
    Runnable guarded = guard("delayed proxy task", task);
    Future<?> later =
        loop.schedule(
            () -> {
              updateClock();
              guarded.run();
            },
            delayMs,
            TimeUnit.MILLISECONDS);
    return () -> later.cancel(false);
  }

  private void tick() {
    tickScheduled = false;
    updateClock();
    boolean isComplete = false;
    try {
      core.tick();
      isComplete = true;
    } finally {
      if (!isComplete) {
        scheduleTick();
      }
    }
  }

  /**
   * Connects to all masters as soon as they are known. Thread-safe.
   *
   * @return completes when all have answered
   */
  Future<Void> connect() {
    Promise<Void> connected = loop.newPromise();
    loop.execute(() -> connect(connected));
    return connected;
  }

  private void connect(Promise<Void> connected) {
    updateClock();
    if (core.shards().connect()) {
      connected.trySuccess(null);
    } else {
      loop.schedule(() -> connect(connected), TICK_MS, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Hands off or closes all client connections. Thread-safe.
   *
   * @param idleOverMs the period over which idle clients are closed
   * @param way the channel to the new process; null if there is none
   * @return completes when no client is left
   */
  Future<Void> drainClients(long idleOverMs, SocketHandoffChannel way) {
    Promise<Void> gone = loop.newPromise();
    loop.execute(() -> {
      updateClock();
      long maxIdleClosesPerTick = 1 + clients.size() * TICK_MS / Math.max(TICK_MS, idleOverMs);
      drainClients(new HandoffSender(maxIdleClosesPerTick, way, core.nowMs()), gone);
    });
    return gone;
  }

  private void drainClients(HandoffSender handoff, Promise<Void> gone) {
    updateClock();
    guard("client connection handoff", () -> handoff.tick(clients, core.nowMs())).run();
    if (clients.isEmpty()) {
      gone.trySuccess(null);
    } else {
      loop.schedule(() -> drainClients(handoff, gone), TICK_MS, TimeUnit.MILLISECONDS);
    }
  }

  /** Closes all clients and waits for that. Must not be called on this event loop. */
  void closeClients() {
    loop.submit(() -> List.copyOf(clients).forEach(ProxyConnection::close)).awaitUninterruptibly();
  }

  private void probeIn(long pauseMs) {
    loop.schedule(
        () -> {
          probeAgainMs = IDLE_CHECK_MS;
          probe.run();
          probeIn(probeAgainMs);
        },
        Math.min(pauseMs, IDLE_CHECK_MS),
        TimeUnit.MILLISECONDS);
  }

  private void probe() {
    updateClock();
    probeAgainMs = core.shards().probe();
    unreachableShards = core.shards().unreachable();
    processInfo.commands().sample(core.nowMs());
    core.traffic().flushIfDue(registry.service());
    long timeoutMs = processInfo.settings().timeoutSeconds() * 1000L;
    if (timeoutMs > 0 && core.nowMs() - idleCheckedMs >= IDLE_CHECK_MS) {
      idleCheckedMs = core.nowMs();
      closeIdle(timeoutMs);
    }
  }

  /** Runs a command that another proxy has broadcast. Thread-safe. */
  CompletableFuture<String> runForPeer(byte[] request) {
    return CompletableFuture.supplyAsync(
        () -> {
          updateClock();
          return local.runForPeer(request);
        },
        loop);
  }

  private void closeIdle(long timeoutMs) {
    for (ProxyConnection client : clients.toArray(ProxyConnection[]::new)) {
      client.closeIfIdle(core.nowMs() - timeoutMs);
    }
  }

  @Override
  public UpstreamSocket connect(SocketOwner upstream) {
    UpstreamChannelHandler connection = new UpstreamChannelHandler(this, upstream);
    connection.dial();
    return connection;
  }

  Runnable dial(Dialer.Call call, OutboundHandler handler) {
    return dialer.dial(call, handler);
  }

  Runnable guard(String name, Runnable task) {
    return new PeriodicTask(name, task);
  }

  @Override
  public void onClientAborted(String client, Throwable cause) {
    LoggerFactory.getLogger("Proxy")
        .warn("Closing the connection to {} after an error", client, cause);
  }

  @Override
  public long wallMicros() {
    return System.currentTimeMillis() * 1000;
  }

  @Override
  public int randomBelow(int bound) {
    return ThreadLocalRandom.current().nextInt(bound);
  }

  @Override
  public boolean hasRoomForConnection() {
    return FileDescriptorBudget.ofProcess().hasRoomFor(FileDescriptorBudget.Peers.CLIENTS);
  }
}
