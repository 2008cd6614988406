package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.FailoverBufferLimit;
import io.vedette.node.proxy.upstream.PendingCommand;
import io.vedette.node.proxy.upstream.ReplyCollector;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.SocketOwner;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.UpstreamContext;
import io.vedette.node.proxy.upstream.UpstreamSocket;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The proxy logic of one event loop. It holds the shards with their upstream connections, and the
 * state that sessions and upstream connections share. It does no I/O: input, time and topologies
 * arrive as method calls, and output goes through {@link Shell} and the socket interfaces.
 *
 * <p>Work is batched while the loop handles its reads. At the end of the iteration, {@link #flush}
 * sends the commands of each upstream connection in one write and resumes paused sessions.
 */
public final class ProxyCore implements UpstreamContext {
  /** What the core asks of the event loop around it. */
  public interface Shell extends SiblingLoop {
    /** Opens a socket to the owner's target and reports the outcome to the owner. */
    UpstreamSocket connect(SocketOwner upstream);

    /** Wants {@link ProxyCore#flush} called at the end of this loop iteration. */
    void scheduleFlush();

    /** Wants {@link ProxyCore#tick} called in a few milliseconds. */
    void scheduleTick();

    /** Does something after so many milliseconds; returns what calls that off. */
    Runnable after(long delayMs, Runnable task);

    /** The clients of this loop. */
    Iterable<ProxySession> sessions();

    /** The other event loops that have clients. */
    List<? extends SiblingLoop> siblingLoops();

    /** Has this loop do something soon. From any thread. */
    void execute(Runnable task);

    /** Wall clock, microseconds since 1970. */
    long wallMicros();

    /** A random number from 0 below the bound. */
    int randomBelow(int bound);
  }

  private static final long NS_PER_MS = 1_000_000;
  private static final byte[] NULL_ARRAY_2 = "*-1\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NULL_3 = "_\r\n".getBytes(StandardCharsets.US_ASCII);

  private final Shell shell;
  private final FailoverBufferLimit parking;
  private final PendingCommand.Pool pool = new PendingCommand.Pool();
  private final ReplyBuffer scratch = new ReplyBuffer();
  private final ReplyBuffer request = new ReplyBuffer();
  private final LoopSubscribers subscribers = new LoopSubscribers(this);
  private final LoopTrackers trackers = new LoopTrackers(this);

  private final PublishOrder publishOrder;
  private final LoopMaintenanceNotifier maintenance;

  private final KnownShards shards = new KnownShards(this);
  private final MisroutedCommandRouter misroutedRouter = new MisroutedCommandRouter(this);
  private final CrossShardScripts crossShardScripts = new CrossShardScripts();
  private ShardResolver shardResolver;
  private CrossShardExecutor across;

  private List<UpstreamConnection> dirty = new ArrayList<>();
  private List<UpstreamConnection> flushing = new ArrayList<>();
  private boolean subscriptionsAreDirty;
  private List<ProxySession> paused = new ArrayList<>();
  private final ReplyLatencies replyLatencies = new ReplyLatencies();
  private long nowNs;
  private long nowMs;
  private long lastWaitId;

  /** Counts how often policies of users have changed. */
  private int policies;

  public ProxyCore(FailoverBufferLimit parking, Shell shell) {
    this.parking = parking;
    this.shell = shell;
    this.publishOrder = new PublishOrder(this, shell);
    this.maintenance = new LoopMaintenanceNotifier(this, shell);
  }

  @Override
  public FailoverBufferLimit bufferLimit() {
    return parking;
  }

  @Override
  public PendingCommand.Pool pool() {
    return pool;
  }

  /** For one reply at a time; cleared by whoever takes it. */
  public ReplyBuffer scratch() {
    return scratch;
  }

  /** For one request to a shard at a time; cleared by whoever takes it. */
  public ReplyBuffer request() {
    return request;
  }

  /** The subscribers among the clients. */
  public LoopSubscribers subscribers() {
    return subscribers;
  }

  public LoopMaintenanceNotifier maintenance() {
    return maintenance;
  }

  /** When clients may publish. */
  public PublishOrder publishOrder() {
    return publishOrder;
  }

  /** Does something once a shard knows all subscriptions so far, or cannot be reached. */
  void onceSubscribed(int shard, Runnable task) {
    if (shard < shards.size()) {
      shards.get(shard).subscriptions().onceSettled(task);
    } else {
      task.run();
    }
  }

  /** The clients that keep what they read. */
  public LoopTrackers trackers() {
    return trackers;
  }

  /** The request buffer with a command in it, which may have come inline, as RESP. */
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

  /** Says who knows where commands belong that were accepted before. */
  public void shardResolver(ShardResolver who) {
    shardResolver = who;
  }

  ShardResolver shardResolver() {
    return shardResolver;
  }

  /** All keys that commands name, as often as they do. */
  public List<byte[]> keysOf(CommandBatch commands) {
    return shardResolver.keysOf(commands);
  }

  /** Says who sees to commands whose keys belong to several shards. */
  public void across(CrossShardExecutor who) {
    across = who;
  }

  public CrossShardExecutor across() {
    return across;
  }

  /** The scripts that need more keys than they declare. */
  public CrossShardScripts crossShardScripts() {
    return crossShardScripts;
  }

  /** Another number than before: keys may be elsewhere since then. */
  public int handovers() {
    return shards.handovers();
  }

  public SlotRouting routing() {
    return shards.routing();
  }

  public ShardState shard(int index) {
    return shards.get(index);
  }

  KnownShards shards() {
    return shards;
  }

  /** The shard of that name; empty if the topology has none. */
  public Optional<ShardState> shardNamed(String name) {
    return shards.named(name);
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  /** Says what time it is; before anything else in a loop iteration. */
  public void updateClock(long monotonicNs) {
    nowNs = monotonicNs;
    nowMs = monotonicNs / NS_PER_MS;
  }

  long nowNs() {
    return nowNs;
  }

  /** How long clients wait. */
  public ReplyLatencies replyLatencies() {
    return replyLatencies;
  }

  @Override
  public long nextWaitId() {
    return ++lastWaitId;
  }

  /**
   * A newer topology: upstream connections to masters that changed are redirected, and what waits
   * for keys.
   */
  public void onTopology(Topology topology) {
    if (!topology.version().isNewerThan(routing().topology().version())) {
      return;
    }
    maintenance.onTopology(routing().topology(), topology);
    shards.applyTopology(topology, shell.sessions());
    subscribers.onTopology();
    shell.scheduleFlush();
    shell.scheduleTick();
  }

  @Override
  public boolean isRoutedCorrectly(UpstreamConnection upstream, CommandBatch request) {
    return misroutedRouter.isRoutedCorrectly(upstream, request);
  }

  @Override
  public void reroute(UpstreamConnection upstream, PendingCommand misrouted) {
    misroutedRouter.reroute(upstream, misrouted);
  }

  @Override
  public UpstreamSocket connect(SocketOwner upstream) {
    return shell.connect(upstream);
  }

  /** Does something after so many milliseconds; returns what calls that off. */
  public Runnable after(long delayMs, Runnable task) {
    return shell.after(delayMs, task);
  }

  public int randomBelow(int bound) {
    return shell.randomBelow(bound);
  }

  /** Wall clock, microseconds since 1970. */
  public long wallMicros() {
    return shell.wallMicros();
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
  public void markDirty(UpstreamConnection upstream) {
    if (!upstream.dirty) {
      upstream.dirty = true;
      dirty.add(upstream);
      shell.scheduleFlush();
    }
  }

  /** The session may go on with commands that it had to leave. */
  void resumeLater(ProxySession session) {
    paused.add(session);
    shell.scheduleFlush();
  }

  /**
   * Ends a loop iteration: paused sessions go on, and every upstream connection sends what it got.
   */
  public void flush() {
    if (!paused.isEmpty()) {
      List<ProxySession> resuming = paused;
      paused = new ArrayList<>();
      for (ProxySession session : resuming) {
        session.resume();
      }
    }
    List<UpstreamConnection> upstreams = dirty;
    dirty = flushing;
    flushing = upstreams;
    for (int i = 0; i < upstreams.size(); i++) {
      UpstreamConnection upstream = upstreams.get(i);
      upstream.dirty = false;
      upstream.flush();
    }
    upstreams.clear();
    if (subscriptionsAreDirty) {
      subscriptionsAreDirty = false;
      shards.flushSubscriptions();
    }
    publishOrder.flush();
  }

  /** Connects to all masters before anybody asks for it; answers whether all connections stand. */
  public boolean connect() {
    return shards.connect();
  }

  /** Asks the masters behind idle connections for a sign of life; returns when to call again. */
  public long probe() {
    return shards.probe();
  }

  /** Time passed: upstream connections connect, and give up what waited too long. */
  public void tick() {
    if (subscribers.tick() | maintenance.tick() | shards.tick()) {
      shell.scheduleTick();
    }
  }

  /** A client is gone. */
  void cancelClientWaits(ProxySession gone) {
    gone.info().wait.onClientDisconnected();
    shards.cancelClientWaits(gone);
  }

  @Override
  public void answer(PendingCommand pending, byte[] bytes, int from, int to) {
    ReplyCollector gather = pending.gather;
    if (pending.isOwn()) {
      pool.give(pending);
    } else if (gather != null) {
      int part = pending.part;
      pool.give(pending);
      gather.onPart(part, bytes, from, to);
    } else {
      pending.client.onReply(pending, bytes, from, to);
    }
  }

  @Override
  public void answer(PendingCommand pending, byte[] reply) {
    answer(pending, reply, 0, reply.length);
  }

  @Override
  public void fail(PendingCommand pending, String error) {
    answer(pending, ("-" + error + "\r\n").getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public byte[] nullArray(int protocol) {
    return protocol == 3 ? NULL_3 : NULL_ARRAY_2;
  }

  @Override
  public void policiesChanged() {
    policies++;
  }

  /** Whether some users' commands take other upstream connections, or did. */
  public boolean knowsPolicies() {
    return policies > 0;
  }

  /**
   * Another number than before: some users' commands may have to take other upstream connections.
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
  public boolean handleInvalidation(byte[] bytes, int from, int to) {
    return trackers.onPush(bytes, from, to);
  }

  @Override
  public void deliver(ChannelKind kind, ChannelName name, byte[] bytes, int from, int to) {
    subscribers.deliver(kind, name, bytes, from, to);
  }
}
