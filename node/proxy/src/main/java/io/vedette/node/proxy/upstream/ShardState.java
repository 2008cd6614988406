package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.UpstreamConnection.Use;
import io.vedette.node.proxy.upstream.link.KnownMaster;
import io.vedette.node.proxy.upstream.link.ShardTarget;
import io.vedette.node.proxy.upstream.queue.CommandFailure;
import io.vedette.node.proxy.upstream.queue.CommandQueue;
import io.vedette.node.proxy.upstream.queue.InternalRequester;
import io.vedette.node.proxy.upstream.queue.MessageGate;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.node.proxy.upstream.subscription.SubscriptionConnection;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.reads.ReadSettings;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.runtime.RedisVersion;
import io.vedette.store.client.OutputLimits;
import io.vedette.store.client.SlowLogRules;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** One event loop's state for one shard: the current master and the upstream connections to it. */
public final class ShardState extends KnownMaster {
  /** The maximum number of dedicated WATCH connections per shard and event loop. */
  static final int MAX_WATCH_CONNECTIONS = 4096;

  private static final int MAX_GATED_CONNECTIONS = 256;

  /**
   * How long an idle WATCH connection is kept. Each new one starts a write sequence on the master.
   */
  static final long WATCH_IDLE_MS = 30_000;

  private record IdleUpstream(UpstreamConnection upstream, long sinceMs) {}

  /** The prefix of the error that the proxy generates when a copy is unreachable. */
  public static final String UNREACHED = "-UNREACHED ";

  private final UpstreamContext core;
  private final UpstreamConnection[] usual = new UpstreamConnection[2];

  /**
   * All shared connections: one per RESP version and confirmation policy in use, and their
   * bypasses.
   */
  private UpstreamConnection[] shared;

  /**
   * The idle WATCH connections, most recently used first, so that surplus ones time out at the end.
   */
  private final ArrayDeque<IdleUpstream> idleWatchUpstreams = new ArrayDeque<>();

  /** The returned connections with overdue messages, each with the only client that may use it. */
  private final Map<UpstreamConnection, CommandQueue> gatedUpstreams = new LinkedHashMap<>();

  private final Set<UpstreamConnection> watchUpstreams = new LinkedHashSet<>();
  private final SubscriptionConnection subscriptions;
  private final List<DirectRequest> directRequests = new ArrayList<>();

  /** Probes the current master; null while it is unknown. */
  private MasterProbe masterProbe;

  /** The last known epoch of the master that was replaced, or removed with its shard. */
  private long replacedEpoch;

  private long masterChangedMs = Long.MIN_VALUE;
  private final SlowReportOutbox slowReports = new SlowReportOutbox();
  private RedisVersion redisVersion;
  private ReadSettings readSettings;
  private OutputLimits outputLimits = OutputLimits.DEFAULT;

  /** The per-user write confirmation policies, as reported by the master. */
  private Map<String, ConfirmPolicy> users = Map.of();

  public ShardState(UpstreamContext core, String name, int index) {
    super(name, index);
    this.core = core;
    usual[0] = new UpstreamConnection(core, this, 2, null, Use.SHARED);
    usual[1] = new UpstreamConnection(core, this, 3, null, Use.SHARED);
    shared = usual;
    subscriptions = new SubscriptionConnection(core, this);
  }

  public void target(ShardTarget newTarget) {
    if (newTarget.equals(target)) {
      return;
    }
    long previousEpoch = target == null ? 0 : target.epoch();
    Shard shard = core.topology().shard(name()).orElseThrow();
    // The same process can be master again after a failover that this proxy has missed.
    boolean isReappointed =
        newTarget.isProcessOf(target) && shard.losslessSinceEpoch() <= previousEpoch;
    target = newTarget;
    masterProbe = new MasterProbe(core, this);
    if (isReappointed) {
      onNewEpoch();
      return;
    }
    replacedEpoch = previousEpoch;
    masterChangedMs = core.nowMs();
    startGeneration();
    boolean isPlanned = shard.earliestLosslessEpoch() <= previousEpoch;
    handovers.onMasterChanged(isPlanned, generation());
    for (UpstreamConnection upstream : shared) {
      upstream.onMasterChanged(isPlanned);
    }
    for (UpstreamConnection upstream : watchUpstreams.toArray(UpstreamConnection[]::new)) {
      upstream.onMasterChanged(isPlanned);
    }
    subscriptions.onMasterChanged(isPlanned);
    if (isPlanned) {
      // Connect now, because a master reports its next handover only on an open connection.
      usual[0].connect();
    }
  }

  /** Whether the replaced master has reported the handover that ended its last epoch. */
  boolean isReplacedMasterFenced() {
    return handovers.isReported(replacedEpoch);
  }

  /** Handles a new epoch with the same master, which keeps its connections and writes. */
  private void onNewEpoch() {
    for (UpstreamConnection upstream : shared) {
      upstream.onNewEpoch();
    }
    for (UpstreamConnection upstream : watchUpstreams.toArray(UpstreamConnection[]::new)) {
      upstream.onNewEpoch();
    }
    subscriptions.onNewEpoch();
  }

  /** Reroutes waiting commands after slots have moved to other shards. */
  public void onSlotsLeft() {
    while (!idleWatchUpstreams.isEmpty()) {
      dropWatchUpstream(idleWatchUpstreams.remove().upstream);
    }
    for (UpstreamConnection upstream : shared) {
      upstream.onSlotsLeft();
    }
    for (UpstreamConnection upstream : watchUpstreams.toArray(UpstreamConnection[]::new)) {
      upstream.watch().markBroken();
      upstream.onSlotsLeft();
    }
  }

  /** Returns the shared connection for a RESP version and the default policy. */
  public UpstreamConnection upstream(int protocol) {
    return usual[protocol - 2];
  }

  /**
   * Returns the shared connection for a RESP version and a policy. Each policy has its own, so that
   * slow confirmations do not delay other clients.
   *
   * @param policy null for the default policy
   */
  public UpstreamConnection upstream(int protocol, ConfirmPolicy policy) {
    if (policy == null) {
      return usual[protocol - 2];
    }
    for (UpstreamConnection upstream : shared) {
      if (upstream.protocol() == protocol && upstream.policy() == policy && !upstream.isBypass()) {
        return upstream;
      }
    }
    return addShared(new UpstreamConnection(core, this, protocol, policy, Use.SHARED));
  }

  /** Returns a new connection for the {@link ReadBypass} of a shared one. */
  UpstreamConnection openBypass(UpstreamConnection delayed) {
    return addShared(
        new UpstreamConnection(core, this, delayed.protocol(), delayed.policy(), Use.BYPASS));
  }

  private UpstreamConnection addShared(UpstreamConnection upstream) {
    shared = Arrays.copyOf(shared, shared.length + 1);
    shared[shared.length - 1] = upstream;
    return upstream;
  }

  /** Stores the per-user confirmation policies that the master has reported. */
  void users(Map<String, ConfirmPolicy> newUsers) {
    if (!newUsers.equals(users)) {
      users = newUsers;
      core.policiesChanged();
    }
  }

  /** Returns a user's write confirmation policy; null for the default. */
  public ConfirmPolicy policyOf(String user) {
    return users.get(user);
  }

  /** Returns the master's settings; null until it reports them. */
  public ReadSettings readSettings() {
    return readSettings;
  }

  /** Stores the master's settings, and notifies the sessions if a user's mode has changed. */
  void setReadSettings(ReadSettings newReadSettings) {
    ReadSettings before = readSettings;
    readSettings = newReadSettings;
    if (newReadSettings != null) {
      core.setConfirmsWrites(newReadSettings.confirmPolicy() != ConfirmPolicy.NO);
    }
    if (newReadSettings != null && newReadSettings.changesModesOf(before)) {
      core.policiesChanged();
    }
  }

  /** Returns the master's {@code client-output-buffer-limit}. */
  public OutputLimits outputLimits() {
    return outputLimits;
  }

  void setOutputLimits(OutputLimits outputLimits) {
    this.outputLimits = outputLimits;
  }

  /** Returns the version that the master reports to clients; null until it is known. */
  public RedisVersion redisVersion() {
    return redisVersion;
  }

  void setRedisVersion(RedisVersion version) {
    redisVersion = version;
  }

  public boolean hasNewMasterSince(long timeMs) {
    return masterChangedMs > timeMs;
  }

  public SlowReportOutbox slowReports() {
    return slowReports;
  }

  void setSlowLogRules(SlowLogRules rules) {
    core.setSlowLogRules(rules);
  }

  /** Whether any user has a policy. */
  public boolean hasPolicies() {
    return !users.isEmpty();
  }

  /** Returns the shared Pub/Sub connection. */
  public SubscriptionConnection subscriptions() {
    return subscriptions;
  }

  /**
   * Returns a dedicated connection for a client that watches keys; null if the limit is reached.
   *
   * @param policy as for {@link #upstream(int, ConfirmPolicy)}
   */
  public UpstreamConnection takeWatchUpstream(
      CommandQueue client, int protocol, ConfirmPolicy policy) {
    for (UpstreamConnection upstream : gatedUpstreams.keySet()) {
      if (upstream.protocol() == protocol
          && upstream.policy() == policy
          && !upstream.watch().isBroken()
          && gatedUpstreams.remove(upstream, client)) {
        upstream.watch().reset();
        return upstream;
      }
    }
    for (Iterator<IdleUpstream> idle = idleWatchUpstreams.iterator(); idle.hasNext(); ) {
      UpstreamConnection upstream = idle.next().upstream;
      if (upstream.protocol() == protocol && upstream.policy() == policy) {
        idle.remove();
        return upstream;
      }
    }
    if (watchUpstreams.size() >= MAX_WATCH_CONNECTIONS || !core.hasRoomForConnection()) {
      return null;
    }
    UpstreamConnection upstream =
        new UpstreamConnection(core, this, protocol, policy, Use.DEDICATED);
    watchUpstreams.add(upstream);
    return upstream;
  }

  /** Takes back a connection that has no watched keys and no commands in flight. */
  public void returnWatchUpstream(CommandQueue client, UpstreamConnection upstream) {
    if (upstream.lastMessageGate() instanceof MessageGate gate) {
      // Its next client could close it, and the previous client's messages would lose their order.
      gatedUpstreams.put(upstream, client);
      gate.afterOpen(() -> core.after(0, () -> onGateOpen(client, upstream)));
      return;
    }
    boolean isClean = !upstream.watch().isBroken();
    upstream.watch().reset();
    if (isClean) {
      idleWatchUpstreams.addFirst(new IdleUpstream(upstream, core.nowMs()));
    } else {
      dropWatchUpstream(upstream);
    }
  }

  private void onGateOpen(CommandQueue client, UpstreamConnection upstream) {
    if (gatedUpstreams.remove(upstream, client)) {
      returnWatchUpstream(client, upstream);
    }
  }

  /** Whether more overdue messages could leave too few connections for WATCH. */
  public boolean hasManyGatedUpstreams() {
    return gatedUpstreams.size() >= MAX_GATED_CONNECTIONS;
  }

  /** Closes a WATCH connection, which clears its watched keys on the shard. */
  public void dropWatchUpstream(UpstreamConnection upstream) {
    watchUpstreams.remove(upstream);
    upstream.close(CommandFailure.NO_MASTER);
  }

  /** Whether commands are waiting because no master accepts them. */
  public boolean awaitsMaster() {
    return isSharedWaitingForMaster()
        || (!watchUpstreams.isEmpty()
            && watchUpstreams.stream().anyMatch(UpstreamConnection::isWaitingForMaster));
  }

  /** Like {@link #awaitsMaster}, but ignores the connections for WATCH, which open at any time. */
  public boolean isSharedWaitingForMaster() {
    for (UpstreamConnection upstream : shared) {
      if (upstream.isWaitingForMaster()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the longest wait for a master, or for a transaction's result; 0 if there is none. */
  public long longestWaitMs() {
    long longest = 0;
    for (UpstreamConnection upstream : shared) {
      longest = Math.max(longest, upstream.pipeline().longestWaitMs());
    }
    return longest;
  }

  /** Sends an internal request on every connected upstream connection. */
  public void sendOnAllConnections(byte[] request) {
    for (UpstreamConnection upstream : shared) {
      upstream.addInternalIfConnected(request);
    }
    for (UpstreamConnection upstream : watchUpstreams) {
      upstream.addInternalIfConnected(request);
    }
  }

  /** Cancels the blocked commands of a client that has disconnected. */
  public void cancelClientWaits(Requester gone) {
    for (UpstreamConnection upstream : shared) {
      upstream.cancelWaits(gone);
    }
  }

  /** Connects ahead of the first command; returns whether the connections are up. */
  public boolean connect() {
    boolean all = true;
    for (UpstreamConnection upstream : usual) {
      all &= upstream.connect();
    }
    return all;
  }

  /** Sends heartbeats on idle connections; returns the delay until the next call. */
  public long probe() {
    while (!idleWatchUpstreams.isEmpty()
        && core.nowMs() - idleWatchUpstreams.getLast().sinceMs >= WATCH_IDLE_MS) {
      dropWatchUpstream(idleWatchUpstreams.removeLast().upstream);
    }
    long pauseMs = Long.MAX_VALUE;
    boolean isSilent = false;
    for (UpstreamConnection upstream : shared) {
      isSilent |= upstream.isSilentFor(MasterProbe.INTERVAL_MS);
      pauseMs = Math.min(pauseMs, upstream.probe());
      upstream.sendKeepaliveIfDue();
    }
    watchUpstreams.forEach(UpstreamConnection::sendKeepaliveIfDue);
    subscriptions.sendKeepaliveIfDue();
    if (masterProbe != null) {
      masterProbe.tick(isSilent);
    }
    return pauseMs;
  }

  public boolean isMasterUnreachable() {
    return masterProbe != null && masterProbe.isUnreachable();
  }

  /**
   * Sends a request to a master or replica over a dedicated connection.
   *
   * @param protocol the RESP version, 2 or 3
   * @param requester gets the reply, or {@link #UNREACHED} followed by the reason
   */
  public void ask(Endpoint copy, int protocol, byte[] request, Consumer<byte[]> requester) {
    ask(copy, protocol, request, DirectRequest.TIMEOUT_MS, requester);
  }

  public void ask(
      Endpoint copy, int protocol, byte[] request, long timeoutMs, Consumer<byte[]> requester) {
    DirectRequest directRequest =
        new DirectRequest(core, this, copy, protocol, request, timeoutMs, requester);
    directRequests.add(directRequest);
    directRequest.ask();
  }

  /**
   * Sends a repeatable request of the proxy itself to the master, in RESP2. It waits through a
   * failover.
   */
  public void askMaster(byte[] request, Consumer<byte[]> requester) {
    PendingCommand command =
        core.pool()
            .take(
                new InternalRequester(core, 2, new UnconfirmedWrites()), PendingCommand.Kind.READ);
    command.replyTo((_, reply, from, to) -> requester.accept(Arrays.copyOfRange(reply, from, to)));
    command.submit(upstream(2), request, 0, request.length);
  }

  /** Does periodic work; returns whether it needs another tick. */
  public boolean tick() {
    boolean again = subscriptions.tick();
    if (!directRequests.isEmpty()) {
      directRequests.removeAll(
          List.copyOf(directRequests).stream().filter(each -> !each.tick()).toList());
      again |= !directRequests.isEmpty();
    }
    for (UpstreamConnection upstream : shared) {
      again |= tick(upstream);
    }
    if (!watchUpstreams.isEmpty()) {
      for (UpstreamConnection upstream : watchUpstreams.toArray(UpstreamConnection[]::new)) {
        again |= tick(upstream);
      }
    }
    return again;
  }

  private static boolean tick(UpstreamConnection upstream) {
    if (upstream.needsTick()) {
      upstream.tick();
    }
    return upstream.needsTick();
  }

  /**
   * Handles the removal of the shard. Keep calling {@link #tick} until the commands in flight have
   * finished.
   */
  public void retire() {
    replacedEpoch = target.epoch();
    for (UpstreamConnection upstream : shared) {
      upstream.retire();
    }
    for (UpstreamConnection upstream : watchUpstreams.toArray(UpstreamConnection[]::new)) {
      upstream.retire();
    }
    subscriptions.close();
  }
}
