package io.vedette.tests.simulation.server;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.message.Announce;
import io.vedette.control.message.CatchUp;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Fence;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.HeartbeatReply;
import io.vedette.control.message.Incident;
import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.LeaseRequest;
import io.vedette.control.message.OverdueScript;
import io.vedette.control.message.Published;
import io.vedette.control.message.Role;
import io.vedette.control.message.ToMember;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.VerifyReport;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.control.wire.SettingsReplicationAccess;
import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.process.NodeDirectives;
import io.vedette.node.subsystem.aof.SpaceShortages;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.control.HeartbeatResponders;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.node.subsystem.control.StoredTopology;
import io.vedette.node.subsystem.control.endpoint.EndpointDirectory;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.node.subsystem.control.role.CrashRecord;
import io.vedette.node.subsystem.keyspace.ValueDirectives;
import io.vedette.node.subsystem.memory.MemoryShare;
import io.vedette.node.subsystem.memory.MemoryShareAccess;
import io.vedette.node.subsystem.recovery.CopyRecovery;
import io.vedette.node.subsystem.recovery.DataLoader;
import io.vedette.node.subsystem.recovery.LoadException;
import io.vedette.node.subsystem.recovery.LoadObserver;
import io.vedette.node.subsystem.recovery.LoadRequest;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.RedisVersion;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.tests.simulation.disk.SimDisk;
import io.vedette.tests.simulation.world.SimEventLoop;
import io.vedette.tests.simulation.world.SimNetwork;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A node process. Like {@code NodeActor}, it hosts the copies that the topology assigns to it. */
public final class SimNode extends SimStatefulProcess {
  private static final Directives DIRECTIVES = CopyDirectives.with(NodeDirectives.all());
  private static final int PORT_BASE = 7000;
  private static final int ANNOUNCE_MS = 200;
  private static final String DIRECTORY = "node";

  /** A health report of a copy, and the virtual time at which it was sent. */
  record Report(HealthReport health, long atMs) {}

  private final SimClusterLayout layout;
  private final SimDisk disk = new SimDisk();
  private final Map<String, SimCopy> copies = new TreeMap<>();
  private final Map<String, Report> reports = new HashMap<>();
  private final Set<String> forcedFullSyncs = new HashSet<>();
  private final List<Incident> incidents = new ArrayList<>();
  private ConfigSet config;
  private MemoryBudgets budgets =
      MemoryBudgets.of(new HeapCapacity(Runtime.getRuntime().maxMemory()), 0);
  private MemoryShare memory;
  private SpaceShortages spaceShortages;
  private HeartbeatResponders outbox;
  private SimLoopWrites loopWrites;
  private Topology topology;
  private StoredTopology stored;
  private SimShutdown shutdown;
  private final Map<String, ByteBuffer> sharedMemory = new HashMap<>();
  private long fsyncsStalledUntilUs;
  private long slowFsyncUs;
  private long slowFsyncsEndMs;
  private boolean isDiskHung;
  private boolean mayBlockLoop;
  private long diskChangedMs;
  private boolean isTicking = true;
  private long loadDelayMs;

  /** The smallest socket buffer; 0 if doubles replace the real handlers. */
  private int minBufferBytes;

  private SimEventLoop eventLoop;
  private Consumer<String> snapshotListener = _ -> {};
  private boolean hasSlowScripts;
  private boolean usesRealSnapshotWriter;

  SimNode(SimNetwork network, String name, SimClusterLayout layout) {
    super(network, name);
    this.layout = layout;
  }

  /** The latest health report of this node's copy of a shard. */
  Optional<Report> report(String shard) {
    return isAlive() ? Optional.ofNullable(reports.get(shard)) : Optional.empty();
  }

  void useRealHandlers(int minBufferBytes) {
    this.minBufferBytes = minBufferBytes;
  }

  /** The event loop of the real handlers; null if doubles replace them. */
  SimEventLoop eventLoop() {
    return eventLoop;
  }

  ConfigSet config() {
    return config;
  }

  SpaceShortages spaceShortages() {
    return spaceShortages;
  }

  SimLoopWrites loopWrites() {
    return loopWrites;
  }

  MemoryShare memory() {
    return memory;
  }

  /** Sets the heap size that the node assumes from its next start. */
  void limitHeap(long bytes) {
    setBudgets(MemoryBudgets.of(new HeapCapacity(bytes), 0));
  }

  /** Sets the memory budgets for the next start. */
  void setBudgets(MemoryBudgets budgets) {
    this.budgets = budgets;
  }

  /** Makes long scripts yield and take virtual time. */
  void slowDownScripts() {
    hasSlowScripts = true;
  }

  /** Lets a paused script run to its end without another pause. */
  void speedUpScripts() {
    hasSlowScripts = false;
  }

  boolean hasSlowScripts() {
    return hasSlowScripts;
  }

  /** Writes snapshots with the real sequence of file-system calls, instead of in one step. */
  void useRealSnapshotWriter() {
    usesRealSnapshotWriter = true;
  }

  boolean usesRealSnapshotWriter() {
    return usesRealSnapshotWriter;
  }

  boolean isTicking() {
    return isTicking;
  }

  /** Suspends or resumes the periodic work of all copies. */
  public void setTicking(boolean isOn) {
    isTicking = isOn;
  }

  long ticks(String shard) {
    return copies.get(shard).ticks();
  }

  public Replication replication(String shard) {
    return copies.get(shard).parts().replication();
  }

  /**
   * Whether this node runs the master of the shard's epoch, which has a lease and is not fenced.
   */
  public boolean holdsLease(Shard shard) {
    SimCopy copy = copies.get(shard.name());
    if (!isAlive() || copy == null) {
      return false;
    }
    CopyRoleController role = copy.parts().control().control();
    return role.epoch() == shard.epoch() && role.admissionRefusal(monotonicMs()) == null;
  }

  SimCopy copy(String shard) {
    return copies.get(shard);
  }

  /** The copies that run and have loaded their files. */
  public List<CopyInspector> loadedCopies() {
    return copies.values().stream()
        .filter(copy -> isAlive() && !copy.parts().loading().isInProgress())
        .map(CopyInspector::new)
        .toList();
  }

  public boolean hasWholeShardLock(Shard shard) {
    return copies.get(shard.name()).hasWholeShardLock();
  }

  /** Reads lists from a copy's memory; none if this node does not host the shard. */
  public Map<String, List<String>> lists(String shard, List<String> keys) {
    Map<String, List<String>> lists = new HashMap<>();
    if (copies.containsKey(shard)) {
      keys.forEach(key -> lists.put(key, copies.get(shard).list(key)));
    }
    return lists;
  }

  /**
   * Reads lists from data files with the real loader; none if the files cannot be loaded.
   *
   * @param directory relative to the node's directory, such as the name of a shard
   */
  public Map<String, List<String>> storedLists(String directory, List<String> keys) {
    Map<String, List<String>> lists = new HashMap<>();
    load(disk.copy(), directory)
        .ifPresent(stored -> keys.forEach(key -> lists.put(key, SimCopy.list(stored, key))));
    return lists;
  }

  /** The loader truncates a torn AOF, so it must run on a copy of the node's disk. */
  Optional<Keyspace> load(SimDisk copy, String directory) {
    Optional<LoadRequest> request =
        CopyRecovery.files(copy.directory(DIRECTORY).resolve(directory), config, true);
    try {
      if (request.isPresent()) {
        return Optional.of(new DataLoader(request.get(), LoadObserver.NO_OP).load().keyspace());
      }
    } catch (LoadException e) {
      scheduler.trace(() -> host() + " has files that cannot be loaded: " + e.getMessage());
    }
    return Optional.empty();
  }

  /** Does what SIGTERM does. The process exits later, unless a copy cannot prepare to stop. */
  public void terminate() {
    scheduleOnControlThread(0, shutdown::request);
  }

  /** Makes the next sync of a replica a full one, as if it had fallen out of the backlog. */
  public void forceFullSync(String shard) {
    forcedFullSyncs.add(shard);
  }

  /** Returns whether this sync must be a full one. The next one need not. */
  boolean takeForcedFullSync(String shard) {
    return forcedFullSyncs.remove(shard);
  }

  SimShutdown shutdown() {
    return shutdown;
  }

  Topology topology() {
    return topology;
  }

  public boolean isLoading() {
    return isAlive()
        && copies.values().stream().anyMatch(copy -> copy.parts().loading().isInProgress());
  }

  public SimDisk disk() {
    return disk;
  }

  @Override
  public void wipeDirectory() {
    disk.restore(new SimDisk());
  }

  @Override
  public Runnable backUpDirectory() {
    SimDisk backup = disk.copy();
    return () -> disk.restore(backup);
  }

  /** The stalls and flushes that this node's copies have reported. */
  List<Incident> incidents() {
    return incidents;
  }

  boolean isDiskHung() {
    return isDiskHung;
  }

  /**
   * While the disk hangs, no AOF task, snapshot or load completes. A restart does not end it. The
   * event loop keeps running, as if a slow write had moved all writes to the disk threads.
   */
  public void setDiskHung(boolean isHung) {
    isDiskHung = isHung;
    mayBlockLoop = false;
    diskChangedMs = scheduler.nowMs();
    if (!isHung && isAlive()) {
      scheduleOnControlThread(0, loopWrites::resume);
      copies.values().forEach(copy -> copy.execute(copy::runDiskTasks));
    }
  }

  /** Like {@link #setDiskHung}, but the next write on the event loop blocks all copies. */
  public void hangDiskSuddenly() {
    setDiskHung(true);
    mayBlockLoop = true;
  }

  boolean allowsLoopWrites() {
    return !isDiskHung || mayBlockLoop;
  }

  public void setDiskFull(boolean isFull) {
    disk.setFull(isFull);
    diskChangedMs = scheduler.nowMs();
  }

  /** The latest time at which the disk was hung, slow, or too full to use reserved space. */
  public long lastDiskFaultMs() {
    return isDiskHung || disk.isFull() && !disk.isLimited() || slowFsyncUs > 0
        ? scheduler.nowMs()
        : Math.max(Math.max(diskChangedMs, slowFsyncsEndMs), fsyncsStalledUntilUs / 1000);
  }

  /** Delays the fsyncs of append-only files that start within this time until its end. */
  public void stallFsyncs(long durationMs) {
    fsyncsStalledUntilUs = scheduler.nowUs() + durationMs * 1000;
  }

  /** Adds this time to each fsync of an append-only file or a snapshot; 0 ends the fault. */
  public void slowDownFsyncs(long delayMs) {
    // A running snapshot keeps the former delay for both its fsyncs.
    slowFsyncsEndMs = scheduler.nowMs() + 2 * slowFsyncUs / 1000;
    slowFsyncUs = delayMs * 1000;
  }

  long slowFsyncUs() {
    return slowFsyncUs;
  }

  long fsyncStallUs() {
    return Math.max(0, fsyncsStalledUntilUs - scheduler.nowUs());
  }

  CrashRecord crashRecord(String shard) {
    return new CrashRecord(
        sharedMemory.computeIfAbsent(shard, _ -> ByteBuffer.allocate(CrashRecord.BYTES)),
        () -> sharedMemory.remove(shard));
  }

  /** Returns the memory that outlasts a crash of the process, by shard. */
  Map<String, ByteBuffer> sharedMemory() {
    return sharedMemory;
  }

  /** Changes a directive until the process restarts. */
  public void configure(String directive, String value) {
    try {
      config.change(List.of(directive, value), false);
    } catch (InvalidValueException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Adds a delay to every load that starts from now on. */
  public void setLoadDelayMs(long delayMs) {
    loadDelayMs = delayMs;
  }

  /** Sets the listener that gets the name of the shard whenever a copy has saved a snapshot. */
  public void setSnapshotListener(Consumer<String> listener) {
    snapshotListener = listener;
  }

  void onSnapshotSaved(String shard) {
    snapshotListener.accept(shard);
  }

  /** Draws the duration of one load. */
  long loadUs() {
    return loadDelayMs * 1000 + scheduler.random().nextInt(1_000, 100_000);
  }

  /** Draws the duration of one fsync. */
  long fsyncUs() {
    return scheduler.random().nextInt(100, layout.maxDiskLatencyUs()) + slowFsyncUs;
  }

  /** Creates an empty key space whose hash seed comes from the simulation's seed. */
  Keyspace newKeyspace() {
    Keyspace keyspace = new Keyspace(16, scheduler.random().split(), (_, _) -> {});
    ValueDirectives.take(config, keyspace.limits());
    return keyspace;
  }

  @Override
  protected void onStart() {
    copies.clear();
    reports.clear();
    eventLoop = minBufferBytes > 0 ? new SimEventLoop(this, minBufferBytes) : null;
    spaceShortages = new SpaceShortages();
    topology = Topology.none();
    stored =
        new StoredTopology(
            identity(), new SimLineStore(this, disk.directory(DIRECTORY).resolve("topology")));
    memory = MemoryShareAccess.of(budgets);
    loopWrites = new SimLoopWrites(this);
    outbox =
        new HeartbeatResponders(
            this::sendToSentinel, () -> new HeartbeatResponder(_ -> true, loopWrites::monitor));
    config = new ConfigSet(DIRECTIVES);
    try {
      config.change(layout.directives(), true);
    } catch (InvalidValueException e) {
      throw new IllegalArgumentException(e);
    }
    shutdown = new SimShutdown(this, layout.sentinels());
    announce();
    everyOnControlThread(ANNOUNCE_MS, this::announce);
  }

  @Override
  protected void onPowerLoss() {
    disk.losePower(scheduler.random());
    sharedMemory.clear();
  }

  @Override
  protected void onControlMessage(ControlMessage message) {
    if (outbox.tryAnswer((ToMember) message, monotonicMs())) {
      return;
    }
    switch (message) {
      case HealthCheck check -> forward(check.shard(), check);
      case Fence fence -> forward(fence.shard(), fence);
      case OverdueScript script -> forward(script.shard(), script);
      case CatchUp catchUp -> forward(catchUp.shard(), catchUp);
      case LeaseRequest request -> forward(request.appointment().shard(), request);
      case VerifyReport report -> forward(report.shard(), report);
      case LeaseGrant grant -> forward(grant.appointment().shard(), grant);
      case TopologyUpdate update -> {
        switch (stored.offer(update.topology())) {
          case APPLY -> onTopology(update);
          case OUTDATED -> sendToSentinel(update.from(), stored.newest());
          case FOREIGN -> scheduler.trace(() -> host() + " belongs to another database");
        }
      }
      default -> throw new IllegalStateException("Unexpected control message: " + message);
    }
  }

  private void forward(String shard, ToMember message) {
    SimCopy copy = copies.get(shard);
    if (copy != null) {
      copy.onControlMessage(message);
    }
  }

  private void onTopology(TopologyUpdate update) {
    if (!update.topology().version().isNewerThan(topology.version())) {
      return;
    }
    topology = update.topology();
    Set<String> assigned = new HashSet<>();
    for (Shard shard : topology.shardsOn(host())) {
      assigned.add(shard.name());
      SimCopy copy = copies.computeIfAbsent(shard.name(), _ -> startCopy(shard));
      copy.onControlMessage(update);
      copy.openPort();
    }
    copies.forEach((shard, copy) -> {
      if (!assigned.contains(shard) && copy.isPortOpen()) {
        copy.onControlMessage(update);
        copy.closePort();
      }
    });
    announce();
  }

  private NodeIdentity identity() {
    return new NodeIdentity(
        controlAddress(),
        SimClusterLayout.DATABASE,
        host(),
        incarnation(),
        host(),
        PORT_BASE,
        SimClusterLayout.zoneOf(host()));
  }

  private SimCopy startCopy(Shard shard) {
    CopyMembership membership =
        new CopyMembership(
            shard.name(),
            identity(),
            layout.sentinels().size(),
            outbox,
            this::sendToNode,
            SettingsReplicationAccess.unconnected(),
            openAdmission(),
            new EndpointDirectory(host(), config),
            RedisVersion.CURRENT);
    Endpoint port = shard.copy(host()).orElseThrow().endpoint();
    SimCopy copy =
        new SimCopy(this, port, disk.directory(DIRECTORY + "/" + shard.name()), membership);
    shutdown.addCopy(copy);
    return copy;
  }

  private static PeerAuthentication openAdmission() {
    try {
      return PeerAuthentication.of(
          "", ControlDirectives.Openness.YES, SimClusterLayout.DATABASE, List.of());
    } catch (ConfigException e) {
      throw new IllegalStateException(e);
    }
  }

  private void sendToSentinel(Endpoint sentinel, ToSentinel message) {
    if (message instanceof HealthReport health) {
      record(health);
    } else if (message instanceof HeartbeatReply reply) {
      reply.unchanged().forEach(copy -> record(reports.get(copy.shard()).health()));
      reply.changed().forEach(this::record);
    }
    network.send(this, sentinel, message);
  }

  /** Drops Pub/Sub messages, which only the subscribers of other nodes' own ports would get. */
  private void sendToNode(Endpoint node, ToMember message) {
    if (!(message instanceof Published)) {
      network.send(this, node, message);
    }
  }

  private void record(HealthReport health) {
    reports.put(health.shard(), new Report(health, scheduler.nowMs()));
  }

  private void announce() {
    Announce announce = announcement();
    layout.sentinels().forEach(sentinel -> network.send(this, sentinel, announce));
  }

  Announce announcement() {
    return new Announce(
            controlAddress(),
            SimClusterLayout.DATABASE,
            Role.NODE,
            host(),
            incarnation(),
            host(),
            PORT_BASE,
            1,
            topology.version())
        .withZone(SimClusterLayout.zoneOf(host()))
        .withStored(stored.stamp());
  }
}
