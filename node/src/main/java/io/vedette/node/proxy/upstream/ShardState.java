package io.vedette.node.proxy.upstream;

import io.vedette.node.engine.OutputLimits;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.reads.ReadSettings;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** One event loop's state for one shard: the current master and the upstream connections to it. */
public final class ShardState {
  /**
   * Most upstream connections that clients with watched keys may hold at a time, per shard and
   * event loop.
   */
  static final int MAX_WATCH_CONNECTIONS = 4096;

  /** How long an unused one stays open. Each new one starts a write sequence on the master. */
  static final long WATCH_IDLE_MS = 30_000;

  private record IdleUpstream(UpstreamConnection upstream, long sinceMs) {}

  /** How an answer begins that did not come from the copy. */
  public static final String UNREACHED = "-UNREACHED ";

  private final UpstreamContext core;
  private final String name;
  private final int index;
  private final UpstreamConnection[] usual = new UpstreamConnection[2];

  /** Those, and what clients with policies of their own have needed so far: twelve at most. */
  private UpstreamConnection[] shared;

  /** The most recently used comes first, so that a surplus ages at the end. */
  private final ArrayDeque<IdleUpstream> idleWatchUpstreams = new ArrayDeque<>();

  private final Set<UpstreamConnection> watchUpstreams = new LinkedHashSet<>();
  private final SubscriptionConnection subscriptions;
  private final List<DirectRequest> questions = new ArrayList<>();
  private ShardTarget target;
  private ReadSettings readSettings;
  private OutputLimits outputLimits = OutputLimits.DEFAULT;

  /** What confirms the writes of some users, as its master has said. */
  private Map<String, ConfirmPolicy> users = Map.of();

  /**
   * Counts masters, and connections that they ended: a write of an earlier generation cannot be
   * confirmed any more.
   */
  long generation = 1;

  final HandoverCheck handovers = new HandoverCheck();

  public ShardState(UpstreamContext core, String name, int index) {
    this.core = core;
    this.name = name;
    this.index = index;
    usual[0] = new UpstreamConnection(core, this, 2, null);
    usual[1] = new UpstreamConnection(core, this, 3, null);
    shared = usual;
    subscriptions = new SubscriptionConnection(core, this);
  }

  public String name() {
    return name;
  }

  /** Its place in the topology. */
  public int index() {
    return index;
  }

  /** Where its master is; null while unknown. */
  public ShardTarget target() {
    return target;
  }

  public void target(ShardTarget now) {
    if (now.equals(target)) {
      return;
    }
    boolean isReappointed = now.isProcessOf(target);
    long previousEpoch = target == null ? 0 : target.epoch();
    target = now;
    if (isReappointed) {
      onNewEpoch();
      return;
    }
    generation++;
    handovers.onMasterChanged(previousEpoch, generation);
    for (UpstreamConnection upstream : shared) {
      upstream.onMasterChanged();
    }
    for (UpstreamConnection upstream : watchUpstreams.toArray(UpstreamConnection[]::new)) {
      upstream.onMasterChanged();
    }
    subscriptions.onMasterChanged();
    if (handovers.toVerify() != null) {
      // Without a connection, the next handover would go unreported.
      usual[0].connect();
    }
  }

  /** The master keeps what it knows of its connections, and what they have written to it. */
  private void onNewEpoch() {
    for (UpstreamConnection upstream : shared) {
      upstream.onNewEpoch();
    }
    for (UpstreamConnection upstream : watchUpstreams.toArray(UpstreamConnection[]::new)) {
      upstream.onNewEpoch();
    }
    subscriptions.onNewEpoch();
  }

  /** Slots have gone from here to other shards, and what waits for their keys is to follow them. */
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

  /**
   * The upstream connection that all clients of a RESP version share, except for those with
   * policies.
   */
  public UpstreamConnection upstream(int protocol) {
    return usual[protocol - 2];
  }

  /**
   * The upstream connection that clients of a RESP version and a policy share: replies that wait
   * for more than others hold up only each other there.
   *
   * @param policy null for clients without one of their own
   */
  public UpstreamConnection upstream(int protocol, ConfirmPolicy policy) {
    if (policy == null) {
      return usual[protocol - 2];
    }
    for (UpstreamConnection upstream : shared) {
      if (upstream.protocol() == protocol && upstream.policy() == policy) {
        return upstream;
      }
    }
    UpstreamConnection upstream = new UpstreamConnection(core, this, protocol, policy);
    shared = Arrays.copyOf(shared, shared.length + 1);
    shared[shared.length - 1] = upstream;
    return upstream;
  }

  /** Its master says what confirms the writes of some users. */
  void users(Map<String, ConfirmPolicy> now) {
    if (!now.equals(users)) {
      users = now;
      core.policiesChanged();
    }
  }

  /** What confirms a user's writes; null: what confirms all others'. */
  public ConfirmPolicy policyOf(String user) {
    return users.get(user);
  }

  /** Returns the master's settings; null until it reports them, or if its release has none. */
  public ReadSettings readSettings() {
    return readSettings;
  }

  /** Stores the master's settings, and notifies the sessions if a user's mode has changed. */
  void setReadSettings(ReadSettings now) {
    ReadSettings before = readSettings;
    readSettings = now;
    if (now != null && now.changesModesOf(before)) {
      core.policiesChanged();
    }
  }

  /** Returns the master's {@code client-output-buffer-limit}. */
  public OutputLimits outputLimits() {
    return outputLimits;
  }

  void setOutputLimits(OutputLimits now) {
    outputLimits = now;
  }

  /** Whether any user has a policy. */
  public boolean hasPolicies() {
    return !users.isEmpty();
  }

  /** The upstream connection over which all clients hear messages. */
  public SubscriptionConnection subscriptions() {
    return subscriptions;
  }

  /**
   * An upstream connection for one client that watches keys; null when too many have one.
   *
   * @param policy as for {@link #upstream(int, ConfirmPolicy)}
   */
  public UpstreamConnection takeWatchUpstream(int protocol, ConfirmPolicy policy) {
    for (Iterator<IdleUpstream> idle = idleWatchUpstreams.iterator(); idle.hasNext(); ) {
      UpstreamConnection upstream = idle.next().upstream;
      if (upstream.protocol() == protocol && upstream.policy() == policy) {
        idle.remove();
        return upstream;
      }
    }
    if (watchUpstreams.size() >= MAX_WATCH_CONNECTIONS) {
      return null;
    }
    UpstreamConnection upstream = new UpstreamConnection(core, this, protocol, policy);
    watchUpstreams.add(upstream);
    return upstream;
  }

  /**
   * The client watches nothing any more and all of its commands on this upstream connection are
   * answered.
   */
  public void returnWatchUpstream(UpstreamConnection upstream) {
    boolean isClean = !upstream.watch().isBroken();
    upstream.watch().reset();
    if (isClean) {
      idleWatchUpstreams.addFirst(new IdleUpstream(upstream, core.nowMs()));
    } else {
      dropWatchUpstream(upstream);
    }
  }

  /** The client left while it watched: only closing the connection makes the shard forget. */
  public void dropWatchUpstream(UpstreamConnection upstream) {
    watchUpstreams.remove(upstream);
    upstream.close(UpstreamErrors.parkedTooLong(name, 0));
  }

  /** Commands in flight or parked, over all upstream connections. */
  int load() {
    int load = 0;
    for (UpstreamConnection upstream : shared) {
      load += upstream.inFlightCount() + upstream.unsentCount();
    }
    for (UpstreamConnection upstream : watchUpstreams) {
      load += upstream.inFlightCount() + upstream.unsentCount();
    }
    return load;
  }

  /** Whether commands wait because no master takes them. */
  public boolean awaitsMaster() {
    for (UpstreamConnection upstream : shared) {
      if (upstream.isWaitingForMaster()) {
        return true;
      }
    }
    return !watchUpstreams.isEmpty()
        && watchUpstreams.stream().anyMatch(UpstreamConnection::isWaitingForMaster);
  }

  /** Says something on every connection that there is. */
  public void sendOnAllConnections(byte[] request) {
    for (UpstreamConnection upstream : shared) {
      upstream.addInternalIfConnected(request);
    }
    for (UpstreamConnection upstream : watchUpstreams) {
      upstream.addInternalIfConnected(request);
    }
  }

  /** A client is gone, and waits for nothing any more. */
  public void cancelClientWaits(Requester gone) {
    for (UpstreamConnection upstream : shared) {
      upstream.cancelWaits(gone);
    }
  }

  /** Connects before anybody asks for it; answers whether the connections stand. */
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
    for (UpstreamConnection upstream : shared) {
      pauseMs = Math.min(pauseMs, upstream.probe());
    }
    return pauseMs;
  }

  /**
   * Asks one copy of the shard, be it a replica, over a connection of its own.
   *
   * @param protocol of the reply, 2 or 3
   * @param requester gets the reply, or {@link #UNREACHED} and why there is none
   */
  public void ask(Endpoint copy, int protocol, byte[] request, Consumer<byte[]> requester) {
    DirectRequest question = new DirectRequest(core, this, copy, protocol, request, requester);
    questions.add(question);
    question.ask();
  }

  /** Time passed; answers whether it wants to be told again. */
  public boolean tick() {
    boolean again = subscriptions.tick();
    if (!questions.isEmpty()) {
      questions.removeAll(List.copyOf(questions).stream().filter(each -> !each.tick()).toList());
      again |= !questions.isEmpty();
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
   * The shard is not in the topology any more. What is in flight may be answered yet; call {@link
   * #tick} until that is over.
   */
  public void retire(String error) {
    for (UpstreamConnection upstream : shared) {
      upstream.retire(error);
    }
    for (UpstreamConnection upstream : watchUpstreams.toArray(UpstreamConnection[]::new)) {
      upstream.retire(error);
    }
    subscriptions.close();
  }
}
