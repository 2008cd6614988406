package io.vedette.node.proxy.lane;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** What one event loop knows of one shard: its master, and the lanes towards it. */
public final class ShardState {
  /** Most lanes that clients with watched keys may hold at a time, per shard and event loop. */
  static final int MAX_WATCH_LANES = 256;

  static final int MAX_IDLE_WATCH_LANES = 16;

  /** How an answer begins that did not come from the copy. */
  public static final String UNREACHED = "-UNREACHED ";

  private final UpstreamContext core;
  private final String name;
  private final int index;
  private final UpstreamConnection[] usual = new UpstreamConnection[2];

  /** Those, and what clients with policies of their own have needed so far: twelve at most. */
  private UpstreamConnection[] shared;

  private final ArrayDeque<UpstreamConnection> idleWatchLanes = new ArrayDeque<>();
  private final Set<UpstreamConnection> watchLanes = new LinkedHashSet<>();
  private final SubscriptionConnection subscriptions;
  private final List<CopyRequest> questions = new ArrayList<>();
  private ShardTarget target;

  /** What confirms the writes of some users, as its master has said. */
  private Map<String, ConfirmPolicy> users = Map.of();

  /**
   * Counts masters, and connections that they ended: a write of an earlier generation cannot be
   * confirmed any more.
   */
  long generation = 1;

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
    boolean isAppointedAnew = now.isProcessOf(target);
    target = now;
    if (isAppointedAnew) {
      onNewEpoch();
      return;
    }
    generation++;
    for (UpstreamConnection lane : shared) {
      lane.onMasterChanged();
    }
    for (UpstreamConnection lane : watchLanes.toArray(UpstreamConnection[]::new)) {
      lane.onMasterChanged();
    }
    subscriptions.onTarget();
  }

  /** The master keeps what it knows of its connections, and what they have written to it. */
  private void onNewEpoch() {
    for (UpstreamConnection lane : shared) {
      lane.onNewEpoch();
    }
    for (UpstreamConnection lane : watchLanes.toArray(UpstreamConnection[]::new)) {
      lane.onNewEpoch();
    }
    subscriptions.onNewEpoch();
  }

  /** Slots have gone from here to other shards, and what waits for their keys is to follow them. */
  public void onSlotsLeft() {
    while (!idleWatchLanes.isEmpty()) {
      dropWatchLane(idleWatchLanes.poll());
    }
    for (UpstreamConnection lane : shared) {
      lane.onSlotsLeft();
    }
    for (UpstreamConnection lane : watchLanes.toArray(UpstreamConnection[]::new)) {
      lane.breakWatch();
      lane.onSlotsLeft();
    }
  }

  /** The lane that all clients of a RESP version share, except for those with policies. */
  public UpstreamConnection lane(int protocol) {
    return usual[protocol - 2];
  }

  /**
   * The lane that clients of a RESP version and a policy share: replies that wait for more than
   * others hold up only each other there.
   *
   * @param policy null for clients without one of their own
   */
  public UpstreamConnection lane(int protocol, ConfirmPolicy policy) {
    if (policy == null) {
      return usual[protocol - 2];
    }
    for (UpstreamConnection lane : shared) {
      if (lane.protocol() == protocol && lane.policy() == policy) {
        return lane;
      }
    }
    UpstreamConnection lane = new UpstreamConnection(core, this, protocol, policy);
    shared = Arrays.copyOf(shared, shared.length + 1);
    shared[shared.length - 1] = lane;
    return lane;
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

  /** Whether any user has a policy. */
  public boolean hasPolicies() {
    return !users.isEmpty();
  }

  /** The lane over which all clients hear messages. */
  public SubscriptionConnection subscriptions() {
    return subscriptions;
  }

  /**
   * A lane for one client that watches keys; null when too many have one.
   *
   * @param policy as for {@link #lane(int, ConfirmPolicy)}
   */
  public UpstreamConnection takeWatchLane(int protocol, ConfirmPolicy policy) {
    for (UpstreamConnection lane : idleWatchLanes) {
      if (lane.protocol() == protocol && lane.policy() == policy) {
        idleWatchLanes.remove(lane);
        return lane;
      }
    }
    if (watchLanes.size() >= MAX_WATCH_LANES) {
      return null;
    }
    UpstreamConnection lane = new UpstreamConnection(core, this, protocol, policy);
    watchLanes.add(lane);
    return lane;
  }

  /** The client watches nothing any more and all of its commands on this lane are answered. */
  public void giveWatchLane(UpstreamConnection lane) {
    boolean isClean = !lane.watchBroken();
    lane.resetWatch();
    if (isClean && idleWatchLanes.size() < MAX_IDLE_WATCH_LANES) {
      idleWatchLanes.add(lane);
    } else {
      dropWatchLane(lane);
    }
  }

  /** The client left while it watched: only closing the connection makes the shard forget. */
  public void dropWatchLane(UpstreamConnection lane) {
    watchLanes.remove(lane);
    lane.close(UpstreamErrors.parkedTooLong(name, 0));
  }

  /** Commands in flight or parked, over all lanes. */
  int load() {
    int load = 0;
    for (UpstreamConnection lane : shared) {
      load += lane.inFlightCount() + lane.unsentCount();
    }
    for (UpstreamConnection lane : watchLanes) {
      load += lane.inFlightCount() + lane.unsentCount();
    }
    return load;
  }

  /** Whether commands wait because no master takes them. */
  public boolean awaitsMaster() {
    for (UpstreamConnection lane : shared) {
      if (lane.isWaitingForMaster()) {
        return true;
      }
    }
    return !watchLanes.isEmpty() && watchLanes.stream().anyMatch(UpstreamConnection::isWaitingForMaster);
  }

  /** Says something on every connection that there is. */
  public void tell(byte[] request) {
    for (UpstreamConnection lane : shared) {
      lane.addInternalIfConnected(request);
    }
    for (UpstreamConnection lane : watchLanes) {
      lane.addInternalIfConnected(request);
    }
  }

  /** A client is gone, and waits for nothing any more. */
  public void forgetWaits(Requester gone) {
    for (UpstreamConnection lane : shared) {
      lane.cancelWaits(gone);
    }
  }

  /** Connects before anybody asks for it; answers whether the connections stand. */
  public boolean connect() {
    boolean all = true;
    for (UpstreamConnection lane : usual) {
      all &= lane.connect();
    }
    return all;
  }

  /** Asks idle connections for a sign of life; returns after how long to call again. */
  public long probe() {
    long pauseMs = Long.MAX_VALUE;
    for (UpstreamConnection lane : shared) {
      pauseMs = Math.min(pauseMs, lane.probe());
    }
    return pauseMs;
  }

  /**
   * Asks one copy of the shard, be it a replica, over a connection of its own.
   *
   * @param protocol of the reply, 2 or 3
   * @param asker gets the reply, or {@link #UNREACHED} and why there is none
   */
  public void ask(Endpoint copy, int protocol, byte[] request, Consumer<byte[]> asker) {
    CopyRequest question = new CopyRequest(core, this, copy, protocol, request, asker);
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
    for (UpstreamConnection lane : shared) {
      again |= tick(lane);
    }
    if (!watchLanes.isEmpty()) {
      for (UpstreamConnection lane : watchLanes.toArray(UpstreamConnection[]::new)) {
        again |= tick(lane);
      }
    }
    return again;
  }

  private static boolean tick(UpstreamConnection lane) {
    if (lane.needsTick()) {
      lane.tick();
    }
    return lane.needsTick();
  }

  /**
   * The shard is not in the topology any more. What is in flight may be answered yet; call {@link
   * #tick} until that is over.
   */
  public void retire(String error) {
    for (UpstreamConnection lane : shared) {
      lane.retire(error);
    }
    for (UpstreamConnection lane : watchLanes.toArray(UpstreamConnection[]::new)) {
      lane.retire(error);
    }
    subscriptions.close();
  }
}
