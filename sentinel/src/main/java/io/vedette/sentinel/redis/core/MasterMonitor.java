package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.monitor.QuorumCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Monitors one master with its replicas and sentinels: maintains the connections and detects
 * failures from the replies.
 */
final class MasterMonitor {
  private static final long BUSY_INFO_MS = 1_000;

  /**
   * The INFO interval for a server whose dataset is about to change, because it is loading or
   * waiting to resync.
   */
  private static final long CHANGING_INFO_MS = 200;

  private static final long MIN_PING_MS = 20;

  /** The extra INFO periods before a master that reports the replica role counts as down. */
  private static final int WRONG_ROLE_INFOS = 10;

  /** How long discovery pauses after a reset, so that the client can observe the reset state. */
  private static final long DISCOVERY_PAUSE_MS = 200;

  /** The grace period for the first connections after startup, which can be slow under load. */
  private static final long START_MS = 5_000;

  /** The maximum number of replicas, and of sentinels, that are tracked per master. */
  static final int MAX_INSTANCES = 1_000;

  final MonitoredMaster master;
  final RedisFailover failover;
  final InstanceCommands commands;
  private final SentinelContext context;
  private final RedisElection election;
  private final ReplicaReconfiguration reconfiguration;
  private final MasterRestartGuard restartGuard;
  private final HelloVerifier verifier;
  private final Map<Long, MasterMonitor> byLink;
  private long discoveryPausedUntilMs;
  private boolean isResetPending;

  /**
   * @param byLink the map, shared by all monitors, from connection id to the owning monitor
   */
  MasterMonitor(SentinelContext context, MonitoredMaster master, Map<Long, MasterMonitor> byLink) {
    this.context = context;
    this.master = master;
    this.byLink = byLink;
    this.election = new RedisElection(context);
    this.commands = new InstanceCommands(context, master, this::onInfo);
    this.reconfiguration = new ReplicaReconfiguration(context, master, commands);
    this.restartGuard = new MasterRestartGuard(context, master, commands);
    this.verifier = new HelloVerifier(context, master);
    this.failover = new RedisFailover(context, master, election, commands, reconfiguration);
  }

  RedisInstance connect(Endpoint endpoint, boolean isMaster) {
    InstanceLink link = context.connectServer(endpoint, master.settings);
    byLink.put(link.id, this);
    return new RedisInstance(endpoint, link, context.nowMs, isMaster);
  }

  /** Returns null if the replica is already known or the limit is reached. */
  RedisInstance addReplica(Endpoint endpoint) {
    if (master.serverAt(endpoint) != null || master.replicas.size() >= MAX_INSTANCES) {
      return null;
    }
    RedisInstance replica = connect(endpoint, false);
    master.replicas.put(endpoint, replica);
    return replica;
  }

  PeerSentinel addPeer(String runId, Endpoint endpoint) {
    InstanceLink link = context.connectSentinel(endpoint);
    byLink.put(link.id, this);
    PeerSentinel peer = new PeerSentinel(runId, endpoint, link, context.nowMs);
    master.peers.put(runId, peer);
    return peer;
  }

  /** Reconnects to the servers with the current settings. */
  void reconnectServers() {
    master
        .servers()
        .forEach(each -> relink(each, context.connectServer(each.endpoint, master.settings)));
  }

  /** Forgets the sentinels that {@code allowed-peers} no longer includes. */
  void dropForbiddenPeers() {
    for (PeerSentinel peer : List.copyOf(master.peers.values())) {
      if (!verifier.admitPeer(peer.endpoint)) {
        master.peers.remove(peer.runId());
        drop(peer);
      }
    }
  }

  void reconnectPeers() {
    master.peers.values().forEach(each -> relink(each, context.connectSentinel(each.endpoint)));
  }

  private void relink(Instance instance, InstanceLink link) {
    drop(instance);
    instance.link = link;
    byLink.put(link.id, this);
  }

  /**
   * Forgets everything except the master's address, and restarts discovery. A planned handover that
   * is changing roles ends first.
   */
  void reset() {
    isResetPending = failover.isChangingRoles();
    if (isResetPending) {
      return;
    }
    master.replicas.values().forEach(this::drop);
    master.replicas.clear();
    master.peers.values().forEach(this::drop);
    master.peers.clear();
    failover.onSuperseded();
    reconfiguration.cancel();
    drop(master.server);
    master.server = connect(master.endpoint(), true);
    master.trustServer();
    master.objectivelyDownSinceMs = -1;
    discoveryPausedUntilMs = context.nowMs + DISCOVERY_PAUSE_MS;
    context.warn(master, "+reset-master", master.describe());
    context.save();
  }

  void drop(Instance instance) {
    byLink.remove(instance.link.id);
    context.disconnect(instance);
  }

  List<Instance> instances() {
    List<Instance> all = new ArrayList<>(master.servers());
    all.addAll(master.peers.values());
    return all;
  }

  Instance find(long link) {
    return instances().stream().filter(each -> each.link.id == link).findFirst().orElseThrow();
  }

  void onConnected(Instance instance) {
    if (instance == master.server) {
      restartGuard.onMasterConnected();
    }
    // INFO goes first, so that a master is not marked up before its dataset is known.
    if (instance instanceof RedisInstance server && context.nowMs >= discoveryPausedUntilMs) {
      commands.requestInfo(server);
    }
    commands.ping(instance);
    commands.hello(instance);
  }

  /** Runs the periodic work that is due. */
  void tick(boolean isTilted) {
    if (isResetPending && failover.step() == RedisFailover.Step.NONE) {
      reset();
    }
    for (Instance instance : instances()) {
      maintainLink(instance);
    }
    evaluate(isTilted);
  }

  private void maintainLink(Instance instance) {
    InstanceLink link = instance.link;
    long nowMs = context.nowMs;
    // Keep the address cached for a failover.
    context.names.address(instance.endpoint.host());
    if (!link.isOpen() || nowMs < discoveryPausedUntilMs) {
      return;
    }
    long downAfterMs = master.settings.downAfterMs;
    long pingMs = context.ms(SentinelInterval.PING_PERIOD);
    if (link.silentMs(nowMs) > downAfterMs / 2
            && link.isOpenFor(context.ms(SentinelInterval.MIN_LINK_RECONNECT_PERIOD), nowMs)
        || link.needsNewLogin() && link.isOpenFor(pingMs, nowMs)) {
      context.order(new RedisSentinelEffect.Renew(link.id));
      link.closed();
      return;
    }
    if (nowMs - link.pingedMs >= Math.min(pingMs, Math.max(MIN_PING_MS, downAfterMs / 4))) {
      commands.ping(instance);
    }
    if (nowMs - instance.helloSentMs >= context.ms(SentinelInterval.PUBLISH_PERIOD)) {
      commands.hello(instance);
    }
    if (instance instanceof RedisInstance server
        && nowMs - server.infoAskedMs >= infoIntervalMs(server)) {
      commands.requestInfo(server);
    }
  }

  private long infoIntervalMs(RedisInstance server) {
    long periodMs = context.ms(SentinelInterval.INFO_PERIOD);
    ReplicationStatus info = server.info;
    boolean isChanging =
        info.isLoading() || !info.isMaster() && !info.linkUp() && !master.server.isDown();
    if (isChanging && server.link.awaited.isEmpty()) {
      return Math.min(CHANGING_INFO_MS, periodMs);
    }
    boolean isBusy = master.server.isDown() || failover.step() != RedisFailover.Step.NONE;
    return isBusy ? Math.min(BUSY_INFO_MS, periodMs) : periodMs;
  }

  /**
   * Reevaluates the state of all instances and acts on it. In tilt mode, a missing reply is no
   * evidence of failure, but a refused connection or lost data still is.
   */
  void evaluate(boolean isTilted) {
    restartGuard.advance();
    for (Instance instance : instances()) {
      if (!isTilted || instance.isDown() || hasProvablyFailed(instance)) {
        updateDownState(instance);
      }
    }
    if (isTilted && !considersMasterDown(true) && !failover.isUrgent()) {
      return;
    }
    if (master.server.isDown()) {
      election.ask(master, failover.electionEpoch());
    }
    agree();
    failover.advance();
    if (failover.electionEpoch() >= 0) {
      election.ask(master, failover.electionEpoch());
    }
    if (failover.step() == RedisFailover.Step.NONE && !isTilted) {
      List.copyOf(master.replicas.values()).stream()
          .filter(replica -> replica.infoMs >= 0)
          .forEach(reconfiguration::correct);
    }
  }

  boolean considersMasterDown(boolean isTilted) {
    return master.server.isDown() && (!isTilted || hasProvablyFailed(master.server));
  }

  private boolean hasProvablyFailed(Instance instance) {
    return instance.link.isProvenDead() || instance == master.server && restartGuard.isHolding();
  }

  /**
   * Asks again the peers that have not reported the master down. Called when another sentinel asks
   * about the master, because they may have noticed the failure by now.
   */
  void queryDisagreeingPeers() {
    for (PeerSentinel peer : master.peers.values()) {
      if (master.objectivelyDownSinceMs < 0 && !peer.reportsMasterDown) {
        election.ask(master, peer, failover.electionEpoch());
      }
    }
  }

  private void updateDownState(Instance instance) {
    boolean isDown = isSilent(instance) || instance == master.server && isUseless(master.server);
    if (isDown && !instance.isDown()) {
      instance.markDown(context.nowMs);
      context.warn(master, "+sdown", master.describe(instance));
      if (instance == master.server) {
        master.replicas.values().forEach(commands::requestInfo);
      }
    } else if (!isDown && instance.isDown()) {
      instance.markUp();
      if (instance == master.server) {
        master.peers.values().forEach(peer -> peer.reportsMasterDown = false);
      }
      context.warn(master, "-sdown", master.describe(instance));
    }
  }

  private boolean isSilent(Instance instance) {
    if (context.nowMs - context.startedAtMs < START_MS && !instance.link.hasRepliedOrRefused()) {
      return false;
    }
    return instance.link.silentMs(context.nowMs) > master.settings.downAfterMs
        || instance.link.isProvenDead();
  }

  private boolean isUseless(RedisInstance server) {
    MasterSettings settings = master.settings;
    return restartGuard.isHolding()
        || server.isDown() && server.link.isAwaitingFirstPing()
        || !server.info.isMaster()
            && context.nowMs - server.roleSinceMs
                > settings.downAfterMs + WRONG_ROLE_INFOS * context.ms(SentinelInterval.INFO_PERIOD)
        || server.rebootedMs >= 0
            && settings.rebootDownAfterMs > 0
            && context.nowMs - server.rebootedMs > settings.rebootDownAfterMs;
  }

  private void agree() {
    int downVotes = election.countDownVotes(master);
    // Lost data needs no quorum: a network fault cannot fake it, and Redis Sentinel cannot see it.
    boolean isAgreed =
        master.server.isDown() && (downVotes >= master.settings.quorum || restartGuard.isHolding());
    if (isAgreed && master.objectivelyDownSinceMs < 0) {
      master.objectivelyDownSinceMs = context.nowMs;
      String count = " #quorum " + downVotes + "/" + master.settings.quorum;
      context.warn(master, "+odown", master.describe() + count);
      failover.onObjectivelyDown();
    } else if (!isAgreed && master.objectivelyDownSinceMs >= 0) {
      master.objectivelyDownSinceMs = -1;
      context.warn(master, "-odown", master.describe());
    }
  }

  private void onInfo(RedisInstance server, String text, long lastRequestMs) {
    ReplicationStatus before = server.info;
    ReplicationStatus info = ReplicationStatus.parse(text);
    boolean isRestarted = !before.runId().isEmpty() && !before.runId().equals(info.runId());
    if (isRestarted) {
      context.publishEvent("+reboot", master.describe(server));
      server.hasFollowed = false;
      if (server == master.server) {
        server.rebootedMs = context.nowMs;
      }
    }
    if (info.isMaster() != before.isMaster() || server.infoMs < 0) {
      server.roleSinceMs = context.nowMs;
    }
    server.hasFollowed |= !info.isMaster();
    server.info = info;
    server.recordInfo(text, lastRequestMs, context.nowMs);
    server.wasInSync |= server == master.server || info.linkUp() && master.leads(server);
    if (server == master.server) {
      restartGuard.onMasterInfo(isRestarted);
    }
    if (server == master.server && info.isMaster()) {
      for (Endpoint replica : info.replicas()) {
        RedisInstance found = context.names.isKnown(replica) ? addReplica(replica) : null;
        if (found != null) {
          context.publishEvent("+slave", master.describe(found));
          context.saveIn(0);
        }
      }
    }
  }

  void onHello(Hello hello) {
    if (!verifier.admitPeer(hello.sentinel())) {
      return;
    }
    PeerSentinel peer = master.peers.get(hello.runId());
    if (peer == null || !context.names.areSame(peer.endpoint, hello.sentinel())) {
      peer = context.names.isKnown(hello.sentinel()) ? registerPeer(hello, peer) : null;
      if (peer == null) {
        return;
      }
    }
    peer.helloMs = context.nowMs;
    peer.configEpoch = hello.configEpoch();
    context.raiseEpoch(hello.epoch(), master);
    if (hello.configEpoch() > master.configEpoch) {
      onNewerConfiguration(hello, peer);
    }
  }

  /** Follows a newer configuration if its master can be verified. Later messages repeat it. */
  private void onNewerConfiguration(Hello hello, PeerSentinel peer) {
    if (master.serverAt(hello.master()) != null) {
      follow(hello.master(), hello.configEpoch(), peer);
    } else if (context.names.isKnown(hello.master())) {
      verifier.confirmMaster(
          hello.master(), peer, address -> follow(address, hello.configEpoch(), peer));
    }
  }

  private void follow(Endpoint address, long configEpoch, PeerSentinel peer) {
    if (configEpoch <= master.configEpoch) {
      return;
    }
    RedisInstance successor = master.serverAt(address);
    if (successor == master.server) {
      master.configEpoch = configEpoch;
      context.save();
      return;
    }
    context.warn(master, "+config-update-from", master.describe(peer));
    failover.onSuperseded();
    reconfiguration.cancel();
    if (successor == null) {
      successor = connect(address, true);
    }
    reconfiguration.appoint(successor, configEpoch, "observer");
    commands.requestInfo(successor);
  }

  /** Registers a sentinel that is new or has changed its address. */
  private PeerSentinel registerPeer(Hello hello, PeerSentinel before) {
    if (before == null && master.peers.size() >= MAX_INSTANCES) {
      return null;
    }
    List<PeerSentinel> replaced =
        master.peers.values().stream()
            .filter(
                peer -> peer == before || context.names.areSame(peer.endpoint, hello.sentinel()))
            .toList();
    for (PeerSentinel each : replaced) {
      master.peers.remove(each.runId());
      drop(each);
    }
    PeerSentinel peer = addPeer(hello.runId(), hello.sentinel());
    if (before == null) {
      context.publishEvent("+sentinel", master.describe(peer));
    } else {
      // Its vote remains valid after an address change.
      peer.leader = before.leader;
      peer.leaderEpoch = before.leaderEpoch;
      context.publishEvent("+sentinel-address-switch", master.describe(peer));
    }
    context.saveIn(0);
    return peer;
  }

  /** Votes for the candidate, unless this sentinel has voted in this or a later epoch. */
  void vote(long epoch, String candidate) {
    if (election.vote(master, epoch, candidate) && !candidate.equals(context.id)) {
      failover.yieldTo(epoch);
    }
  }

  QuorumCheck checkQuorum() {
    int usable = 1 + (int) master.peers.values().stream().filter(peer -> !peer.isDown()).count();
    return new QuorumCheck(
        usable, usable >= master.settings.quorum, usable > master.sentinels() / 2);
  }
}
