package io.vedette.tests.simulation.server;

import io.vedette.control.message.Announce;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.ExternalAddress;
import io.vedette.control.message.Notices;
import io.vedette.control.message.Role;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.node.copy.DatabaseSettings;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.proxy.ProxyAccess;
import io.vedette.node.proxy.client.AtomicCommandsMode;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SiblingLoop;
import io.vedette.node.proxy.client.reply.ClientOutput;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.local.ProxyProcessInfo;
import io.vedette.node.proxy.socket.ProxyLoopAccess;
import io.vedette.node.proxy.upstream.link.SocketOwner;
import io.vedette.node.proxy.upstream.link.UpstreamHeartbeat;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.node.proxy.upstream.queue.FailoverBufferLimit;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.tests.simulation.world.SimEventLoop;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.transport.CpuList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A proxy process with one event loop: the real {@link ProxyCore} and command routing. */
public final class SimProxy extends SimProcess implements ProxyCore.Shell {
  private static final int PORT = 6379;
  private static final int ANNOUNCE_MS = 200;
  private static final long TICK_US = 5_000;
  private static final long MAX_PROBE_PAUSE_MS = 1_000;

  private final SimClusterLayout layout;
  private final Set<ProxySession> sessions = new LinkedHashSet<>();
  private long parkTimeoutMs = 3_000;
  private long parkMaxBytes = 1 << 20;
  private AtomicCommandsMode atomicCommands = AtomicCommandsMode.YES;
  private ProxyProcessInfo info;
  private ProxyCore core;
  private ProxyAccess routing;

  /** The smallest socket buffer; 0 if doubles replace the real handlers. */
  private int minBufferBytes;

  /** The real event loop code, which replaces this class as the core's shell; null with doubles. */
  private ProxyLoopAccess realLoop;

  private MemoryBudgets budgets =
      new MemoryBudgets(new HeapCapacity(1L << 30), Long.MAX_VALUE, true);

  private Topology topology;
  private boolean isFlushScheduled;
  private boolean isTickScheduled;

  SimProxy(SimNetwork network, String name, SimClusterLayout layout) {
    super(network, name);
    this.layout = layout;
  }

  /** The address for clients. */
  public Endpoint address() {
    return new Endpoint(host(), PORT);
  }

  void useRealHandlers(int minBufferBytes) {
    this.minBufferBytes = minBufferBytes;
  }

  /** Sets the memory budgets for the next start. */
  void setBudgets(MemoryBudgets budgets) {
    this.budgets = budgets;
  }

  MemoryLedger ledger() {
    return core.ledger();
  }

  /** Sets {@code proxy-park-timeout-ms} for the next start. */
  public void setParkTimeoutMs(long timeoutMs) {
    parkTimeoutMs = timeoutMs;
  }

  /** Sets {@code proxy-park-max-bytes} for the next start. */
  void setParkMaxBytes(long bytes) {
    parkMaxBytes = bytes;
  }

  /** Sets {@code proxy-atomic-commands} for the next start. */
  public void setAtomicCommands(AtomicCommandsMode mode) {
    atomicCommands = mode;
  }

  /** Sets {@code proxy-close-subscribers-on-loss} until the next restart. */
  public void closeSubscribersOnLoss() {
    core.subscribers().setClosesOnLoss(true);
  }

  /** Whether the proxy runs and routes by this topology. */
  boolean knows(Topology current) {
    return isAlive() && topology.version().equals(current.version());
  }

  /** Whether the proxy runs and knows the master of the shard's epoch. */
  public boolean knowsMasterOf(Shard shard) {
    return isAlive()
        && topology.shard(shard.name()).filter(it -> it.epoch() == shard.epoch()).isPresent();
  }

  ProxySession openSession(ClientOutput output, String clientAddress) {
    ProxySession session = routing.open(output, clientAddress, this::execute);
    sessions.add(session);
    return session;
  }

  void closeSession(ProxySession session) {
    if (sessions.remove(session)) {
      routing.close(session);
    }
  }

  Topology topology() {
    return core.topology();
  }

  @Override
  protected void onStart() {
    ProxyConfig config =
        new ProxyConfig(
            host(),
            SimClusterLayout.DATABASE,
            List.of(host()),
            host(),
            PORT,
            0,
            ExternalAddress.NONE,
            controlAddress(),
            new SentinelDirectory(layout.sentinels()),
            "",
            false,
            () -> "",
            _ -> false,
            16,
            10_000,
            0,
            511,
            parkTimeoutMs,
            parkMaxBytes,
            atomicCommands,
            false,
            0,
            1,
            CpuList.ANY,
            SimClusterLayout.zoneOf(host()),
            DatabaseSettings::nameOf);
    sessions.clear();
    topology = Topology.none();
    isFlushScheduled = false;
    isTickScheduled = false;
    MemoryLedger ledger = new MemoryLedger(budgets);
    info = ProxyAccess.processInfo(config, ReplicationHistory.newId(scheduler.random()));
    if (minBufferBytes > 0) {
      realLoop = new ProxyLoopAccess(new SimEventLoop(this, minBufferBytes), ledger, info);
      core = realLoop.core();
      network.listen(address(), realLoop::accept);
    } else {
      core = new ProxyCore(new FailoverBufferLimit(parkMaxBytes, parkTimeoutMs), ledger, this);
      core.updateClock(monotonicNs());
      routing = new ProxyAccess(info, core, this::execute);
      network.listen(address(), socket -> new SimProxyConnection(this, socket));
      probeAfter(UpstreamHeartbeat.AFTER_MS);
    }
    announce();
    every(ANNOUNCE_MS, this::announce);
  }

  @Override
  protected void beforeTask() {
    if (realLoop == null) {
      core.updateClock(monotonicNs());
    }
  }

  @Override
  protected void onControlMessage(ControlMessage message) {
    if (message instanceof TopologyUpdate update
        && update.topology().version().isNewerThan(topology.version())) {
      topology = update.topology();
      if (realLoop == null) {
        core.onTopology(topology);
      } else {
        realLoop.onTopology(topology);
      }
      announce();
    }
  }

  private void announce() {
    Announce announce =
        new Announce(
                controlAddress(),
                SimClusterLayout.DATABASE,
                Role.PROXY,
                host(),
                incarnation(),
                host(),
                PORT,
                1,
                topology.version())
            .withNotices(
                Notices.NONE
                    .withUnreachableShards(core.shards().unreachable())
                    .withService(info.clients().reportService(host(), monotonicMs())));
    layout.sentinels().forEach(sentinel -> network.send(this, sentinel, announce));
  }

  private void probeAfter(long pauseMs) {
    startTimer(
        Math.clamp(pauseMs, 1, MAX_PROBE_PAUSE_MS),
        () -> {
          core.traffic().flushIfDue(info.clients().service());
          probeAfter(core.shards().probe());
        });
  }

  // ---- the event loop as the core uses it

  @Override
  public UpstreamSocket connect(SocketOwner execContext) {
    return new SimUpstreamConnection(this, execContext);
  }

  @Override
  public void scheduleFlush() {
    if (!isFlushScheduled) {
      isFlushScheduled = true;
      execute(() -> {
        isFlushScheduled = false;
        core.flush();
      });
    }
  }

  @Override
  public void scheduleTick() {
    if (!isTickScheduled) {
      isTickScheduled = true;
      schedule(
          TICK_US,
          () -> {
            isTickScheduled = false;
            core.tick();
          });
    }
  }

  @Override
  public Runnable after(long delayMs, Runnable task) {
    return startTimer(delayMs, task);
  }

  @Override
  public Iterable<ProxySession> sessions() {
    return List.copyOf(sessions);
  }

  @Override
  public List<SiblingLoop> siblingLoops() {
    return List.of();
  }

  @Override
  public void afterInput(Consumer<ProxyCore> task) {
    execute(() -> task.accept(core));
  }

  @Override
  public long wallMicros() {
    return wallMs() * 1000;
  }

  @Override
  public int randomBelow(int bound) {
    return scheduler.random().nextInt(bound);
  }
}
