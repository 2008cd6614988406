package io.vedette.node.proxy.client;

import io.vedette.node.proxy.client.latency.ReplyLatencies;
import io.vedette.node.proxy.replica.ReplicaPool;
import io.vedette.node.proxy.script.KnownScripts;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.UpstreamContext;
import io.vedette.node.proxy.upstream.link.SocketOwner;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.node.proxy.upstream.queue.CommandPool;
import io.vedette.node.proxy.upstream.queue.CommandRouting;
import io.vedette.node.proxy.upstream.queue.FailoverBufferLimit;
import io.vedette.node.proxy.upstream.subscription.MessageOrder;
import io.vedette.protocol.reads.ReadFrom;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import io.vedette.store.client.OutputLimits;
import io.vedette.store.client.SlowLogRules;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The proxy logic of one event loop. It holds the shards with their upstream connections, and the
 * state that sessions and upstream connections share. It does no I/O: input, time and topologies
 * arrive as method calls, and output goes through {@link Shell} and the socket interfaces.
 *
 * <p>Work is batched while the loop handles its reads. At the end of the iteration, {@link #flush}
 * sends the commands of each upstream connection in one write and resumes paused sessions.
 */
public final class ProxyCore implements UpstreamContext {
  /** The services that the core needs from its event loop. */
  public interface Shell extends SiblingLoop, ReplicaPool.Loop {
    /** Opens a socket to the owner's target and reports the outcome to the owner. */
    UpstreamSocket connect(SocketOwner upstream);

    /** See {@link UpstreamContext#hasRoomForConnection}. */
    default boolean hasRoomForConnection() {
      return true;
    }

    /** Schedules a call of {@link ProxyCore#flush} at the end of this loop iteration. */
    @Override
    void scheduleFlush();

    /** Schedules a call of {@link ProxyCore#tick} in a few milliseconds. */
    void scheduleTick();

    /** Returns the client sessions of this loop. */
    Iterable<ProxySession> sessions();

    /** Returns the other event loops that serve clients. */
    List<? extends SiblingLoop> siblingLoops();

    /** Queues a task on this loop. May be called from any thread. */
    void execute(Runnable task);

    /** Returns the wall clock time in Unix microseconds. */
    long wallMicros();

    /** Returns a random number from 0 (inclusive) to the bound (exclusive). */
    int randomBelow(int bound);

    /** Reports an unexpected exception that has cost a client its connection. */
    default void onClientAborted(String client, Throwable cause) {
      throw new IllegalStateException("aborted " + client, cause);
    }
  }

  private static final long NS_PER_MS = 1_000_000;

  private final Shell shell;
  private final FailoverBufferLimit parking;
  private final MemoryLedger ledger;
  private final CommandPool pool = new CommandPool();
  private final ReplyBuffer scratch = new ReplyBuffer();
  private final ReplyBuffer request = new ReplyBuffer();
  private final LoopSubscribers subscribers = new LoopSubscribers(this);
  private final MessageOrder messageOrder = new MessageOrder(this);
  private final LoopTrackers trackers = new LoopTrackers(this);

  private final PublishOrder publishOrder;
  private final ReplicaPool replicas;
  private final LoopMaintenanceNotifier maintenance;

  private final KnownShards shards = new KnownShards(this);
  private final TopologyGate topologyGate = new TopologyGate(this);
  private final MisroutedCommandRouter misroutedRouter = new MisroutedCommandRouter(this);
  private final KnownScripts scripts = new KnownScripts();
  private final Atomicity atomicity = new Atomicity();
  private final Coordinators coordinators = new Coordinators();
  private ShardResolver shardResolver;
  private CrossShardExecutor across;
  private boolean isChannelShardOverdue;

  private List<UpstreamConnection> dirty = new ArrayList<>();
  private List<UpstreamConnection> flushing = new ArrayList<>();
  private final ArrayDeque<Runnable> tasksBeforeFlush = new ArrayDeque<>();
  private boolean subscriptionsAreDirty;
  private List<ProxySession> paused = new ArrayList<>();
  private final ReplyLatencies replyLatencies = new ReplyLatencies();
  private final SlowCommandReporter slowCommands = new SlowCommandReporter(this);
  private final TrafficObserver traffic;
  private long nowNs;
  private long nowMs;
  private long lastWaitId;

  /** Counts the changes to users' confirmation policies and read modes. */
  private int policies;

  public ProxyCore(FailoverBufferLimit parking, MemoryLedger ledger, Shell shell) {
    this.parking = parking;
    this.ledger = ledger;
    this.shell = shell;
    this.traffic = new TrafficObserver(this, shell);
    this.publishOrder = new PublishOrder(this, shell);
    this.replicas = new ReplicaPool(this, shell);
    this.maintenance = new LoopMaintenanceNotifier(this, shell);
  }

  public MemoryLedger ledger() {
    return ledger;
  }

  @Override
  public FailoverBufferLimit bufferLimit() {
    return parking;
  }

  @Override
  public Topology topology() {
    return routing().topology();
  }

  @Override
  public CommandPool pool() {
    return pool;
  }

  /** Clears and returns a shared buffer for one reply at a time. */
  public ReplyBuffer scratch() {
    scratch.clear();
    return scratch;
  }

  /** Clears and returns a shared buffer for one request to a shard at a time. */
  public ReplyBuffer request() {
    request.clear();
    return request;
  }

  /** Returns this loop's Pub/Sub subscribers. */
  public LoopSubscribers subscribers() {
    return subscribers;
  }

  public LoopMaintenanceNotifier maintenance() {
    return maintenance;
  }

  /** Returns this loop's connections to replicas. */
  public ReplicaPool replicas() {
    return replicas;
  }

  /** Whether a client's {@code read-from} differs from {@code master} on any shard. */
  boolean mayReadFromReplicas(ProxySession session) {
    if (session.info().readFrom != null) {
      return session.info().readFrom != ReadFrom.MASTER;
    }
    return knowsPolicies()
        && shards
            .all()
            .map(ShardState::readSettings)
            .anyMatch(
                settings -> settings != null && session.readFrom(settings) != ReadFrom.MASTER);
  }

  /** Returns the component that decides when a client may publish. */
  public PublishOrder publishOrder() {
    return publishOrder;
  }

  /** Runs a task once the shard has confirmed all current subscriptions or is unreachable. */
  void onceSubscribed(int shard, Runnable task) {
    if (shard < shards.size()) {
      shards.get(shard).subscriptions().onceSettled(task);
    } else {
      task.run();
    }
  }

  /** Returns this loop's clients that use client-side caching. */
  public LoopTrackers trackers() {
    return trackers;
  }

  /** Encodes a command, which may have arrived inline, as RESP in the shared request buffer. */
  public ReplyBuffer request(CommandBatch batch, int command) {
    request.clear();
    append(request, batch, command);
    return request;
  }

  /** Writes a command as RESP. */
  public static void append(ReplyBuffer to, CommandBatch batch, int command) {
    int arguments = batch.argumentCount(command);
    to.array(arguments);
    for (int i = 0; i < arguments; i++) {
      to.bulk(batch, command, i);
    }
  }

  /** Sets the resolver that finds the shard of commands that were already accepted. */
  public void shardResolver(ShardResolver who) {
    shardResolver = who;
  }

  public ShardResolver shardResolver() {
    return shardResolver;
  }

  /** Sets the executor for commands whose keys belong to several shards. */
  public void across(CrossShardExecutor who) {
    across = who;
  }

  public CrossShardExecutor across() {
    return across;
  }

  @Override
  public boolean isChannelShardOverdue() {
    return isChannelShardOverdue;
  }

  @Override
  public void setChannelShardOverdue(boolean isOverdue) {
    isChannelShardOverdue = isOverdue;
  }

  @Override
  public KnownScripts scripts() {
    return scripts;
  }

  public Coordinators coordinators() {
    return coordinators;
  }

  public Atomicity atomicity() {
    return atomicity;
  }

  @Override
  public void setConfirmsWrites(boolean confirmsWrites) {
    atomicity.setConfirmsWrites(confirmsWrites);
  }

  public SlotRouting routing() {
    return shards.routing();
  }

  public ShardState shard(int index) {
    return shards.get(index);
  }

  public TopologyGate topologyGate() {
    return topologyGate;
  }

  public KnownShards shards() {
    return shards;
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  /** Sets the current time. Call it before anything else in a loop iteration. */
  public void updateClock(long monotonicNs) {
    nowNs = monotonicNs;
    nowMs = monotonicNs / NS_PER_MS;
  }

  @Override
  public long nowNs() {
    return nowNs;
  }

  SlowCommandReporter slowCommands() {
    return slowCommands;
  }

  @Override
  public void setSlowLogRules(SlowLogRules rules) {
    slowCommands.setRules(rules);
  }

  public TrafficObserver traffic() {
    return traffic;
  }

  public ReplyLatencies replyLatencies() {
    return replyLatencies;
  }

  @Override
  public long nextWaitId() {
    return ++lastWaitId;
  }

  /**
   * Applies a topology if it is newer. Upstream connections and blocked commands are redirected to
   * the new masters.
   */
  public void onTopology(Topology topology) {
    if (!topology.version().isNewerThan(routing().topology().version())) {
      return;
    }
    atomicity.onTopology(topology);
    maintenance.onTopology(routing().topology(), topology);
    replicas.onTopology(topology);
    shards.applyTopology(topology, shell.sessions());
    subscribers.onTopology();
    topologyGate.open();
    shell.scheduleFlush();
    shell.scheduleTick();
  }

  @Override
  public CommandRouting commandRouting() {
    return misroutedRouter;
  }

  @Override
  public UpstreamSocket connect(SocketOwner upstream) {
    return shell.connect(upstream);
  }

  void onClientAborted(ProxySession client, Throwable cause) {
    shell.onClientAborted(client.describe(), cause);
  }

  @Override
  public Runnable after(long delayMs, Runnable task) {
    return shell.after(delayMs, task);
  }

  @Override
  public int randomBelow(int bound) {
    return shell.randomBelow(bound);
  }

  /** Returns the wall clock time in Unix microseconds. */
  public long wallMicros() {
    return shell.wallMicros();
  }

  /** Returns the client sessions of this loop. */
  public Iterable<ProxySession> sessions() {
    return shell.sessions();
  }

  @Override
  public void flushSubscriptions() {
    subscriptionsAreDirty = true;
    shell.scheduleFlush();
  }

  @Override
  public void scheduleTick() {
    shell.scheduleTick();
  }

  @Override
  public void flushLater(UpstreamConnection upstream) {
    dirty.add(upstream);
    shell.scheduleFlush();
  }

  @Override
  public void beforeFlush(Runnable task) {
    tasksBeforeFlush.add(task);
    shell.scheduleFlush();
  }

  /** Resumes a paused session at the end of this loop iteration. */
  void resumeLater(ProxySession session) {
    paused.add(session);
    shell.scheduleFlush();
  }

  /**
   * Ends a loop iteration: resumes paused sessions and sends each upstream connection's queued
   * commands.
   */
  public void flush() {
    if (!paused.isEmpty()) {
      List<ProxySession> resuming = paused;
      paused = new ArrayList<>();
      for (ProxySession session : resuming) {
        session.input.resume();
      }
    }
    while (!tasksBeforeFlush.isEmpty()) {
      tasksBeforeFlush.remove().run();
    }
    List<UpstreamConnection> upstreams = dirty;
    dirty = flushing;
    flushing = upstreams;
    for (int i = 0; i < upstreams.size(); i++) {
      upstreams.get(i).onFlushDue();
    }
    upstreams.clear();
    replicas.flush();
    if (subscriptionsAreDirty) {
      subscriptionsAreDirty = false;
      shards.flushSubscriptions();
    }
    publishOrder.flush();
  }

  /** Returns the database's {@code client-output-buffer-limit}, as the first shard reports it. */
  OutputLimits outputLimits() {
    return routing().shards() == 0 ? OutputLimits.DEFAULT : shard(0).outputLimits();
  }

  /**
   * Does periodic work: upstream connections reconnect and time out commands that waited too long.
   */
  public void tick() {
    subscribers.closeAfterLoss(shell);
    if (subscribers.tick()
        | maintenance.tick()
        | replicas.tick()
        | shards.tick()
        | messageOrder.tick()) {
      shell.scheduleTick();
    }
  }

  /** Cancels the blocked commands of a client that has disconnected. */
  void cancelClientWaits(ProxySession gone) {
    gone.info().wait.onClientDisconnected();
    shards.cancelClientWaits(gone);
  }

  @Override
  public void policiesChanged() {
    policies++;
  }

  /** Whether any user's confirmation policy or read mode has ever differed from the default. */
  public boolean knowsPolicies() {
    return policies > 0;
  }

  /**
   * Returns a counter that changes whenever some users' commands may need other upstream
   * connections.
   */
  int policies() {
    return policies;
  }

  @Override
  public void onUpstreamConnected(UpstreamConnection upstream) {
    trackers.onUpstreamConnected(upstream);
  }

  @Override
  public void onUpstreamLost() {
    trackers.onUpstreamLost();
  }

  @Override
  public MessageOrder messageOrder() {
    return messageOrder;
  }

  @Override
  public void onMessagesMissed(String shard, String reason) {
    subscribers.onMessagesMissed(shard, reason);
  }

  @Override
  public boolean handleInvalidation(byte[] bytes, int from, int to) {
    return trackers.onPush(bytes, from, to);
  }

  @Override
  public void deliver(ChannelKind kind, ChannelName name, byte[] bytes, int from, int to) {
    subscribers.deliver(kind, name, bytes, from, to);
  }

  @Override
  public boolean hasRoomForConnection() {
    return shell.hasRoomForConnection();
  }
}
