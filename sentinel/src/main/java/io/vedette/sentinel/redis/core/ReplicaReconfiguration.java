package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;

/** Records the switch to a new master and reconfigures all other servers to replicate from it. */
final class ReplicaReconfiguration {
  /** Hello periods to wait before correcting a server, in case a newer configuration arrives. */
  private static final int WRONG_MASTER_HELLOS = 4;

  /** The time that a reconfigured server has to report its new master. */
  private static final long RECONFIGURE_GRACE_MS = 3_000;

  private static final long QUERY_INTERVAL_MS = 200;

  private final SentinelContext context;
  private final MonitoredMaster master;
  private final InstanceCommands instanceCommands;
  private boolean isReconfiguring;

  ReplicaReconfiguration(
      SentinelContext context, MonitoredMaster master, InstanceCommands instanceCommands) {
    this.context = context;
    this.master = master;
    this.instanceCommands = instanceCommands;
  }

  /**
   * Records a server as the master, and the former master as a replica.
   *
   * @param role this sentinel's role, as passed to the reconfiguration script
   */
  void appoint(RedisInstance successor, long epoch, String role) {
    RedisInstance former = master.server;
    master.configEpoch = epoch;
    master.replicas.remove(successor.endpoint);
    master.server = successor;
    boolean isInfoFresh =
        context.nowMs - successor.infoMs <= context.validMs(SentinelInterval.INFO_PERIOD);
    master.trusted = isInfoFresh ? successor.info : ReplicationStatus.unknown(true);
    master.trustedMs = successor.infoMs;
    master.replicas.put(former.endpoint, former);
    master.objectivelyDownSinceMs = -1;
    // Restart the timer, so that its time as a replica does not count as a wrong role.
    successor.roleSinceMs = context.nowMs;
    master.peers.values().forEach(peer -> peer.reportsMasterDown = false);
    context.save();
    Endpoint from = master.announced(former);
    Endpoint to = master.announced();
    String fromHost = from.host();
    String fromPort = Integer.toString(from.port());
    String toPort = Integer.toString(to.port());
    String change = String.join(" ", master.name, fromHost, fromPort, to.host(), toPort);
    context.warn(master, "+switch-master", change);
    master.servers().forEach(server -> server.wrongMasterSinceMs = -1);
    context.publishEvent("+slave", master.describe(former));
    if (!master.settings.reconfigScript.isEmpty()) {
      context.runScript(
          master.settings.reconfigScript,
          List.of(master.name, role, "start", fromHost, fromPort, to.host(), toPort));
    }
    instanceCommands.broadcastHello();
  }

  /** Starts pointing the replicas to the master that this sentinel has appointed. */
  void begin() {
    isReconfiguring = true;
  }

  /** Reconfigures the former master ahead of the replicas, because its new writes are lost. */
  void demote(RedisInstance former) {
    startReconfiguration(former, "+slave-reconf-sent");
  }

  /** Stops reconfiguring, as when another sentinel has appointed a master. */
  void cancel() {
    isReconfiguring = false;
    master.replicas.values().forEach(replica -> replica.rewiring = RedisInstance.Rewiring.NONE);
  }

  /**
   * Reconfigures the next few replicas.
   *
   * @param startedAtMs when the reconfiguration started
   * @return whether all reachable replicas are done, or the timeout has expired
   */
  boolean advance(long startedAtMs) {
    boolean isLate = context.nowMs - startedAtMs > master.settings.failoverTimeoutMs;
    long busy = master.replicas.values().stream().filter(ReplicaReconfiguration::isBusy).count();
    boolean areAllDone = true;
    for (RedisInstance replica : master.replicas.values()) {
      if (replica.isDown() || !replica.link.isOpen()) {
        replica.rewiring = RedisInstance.Rewiring.NONE;
        continue;
      }
      if (isBusy(replica)) {
        look(replica);
      } else if (!master.leads(replica) && (isLate || busy < master.settings.parallelSyncs)) {
        busy++;
        startReconfiguration(replica, "+slave-reconf-sent");
      }
      areAllDone &= !isBusy(replica) && master.leads(replica);
    }
    if (areAllDone || isLate) {
      if (isLate) {
        context.warn(master, "+failover-end-for-timeout", master.describe());
      }
      context.warn(master, "+failover-end", master.describe());
      cancel();
      return true;
    }
    return false;
  }

  private static boolean isBusy(RedisInstance replica) {
    return replica.rewiring != RedisInstance.Rewiring.NONE;
  }

  private void look(RedisInstance replica) {
    boolean follows = master.leads(replica);
    if (replica.rewiring == RedisInstance.Rewiring.SENT && follows) {
      replica.rewiring = RedisInstance.Rewiring.IN_PROGRESS;
      context.publishEvent("+slave-reconf-inprog", master.describe(replica));
    }
    if (replica.rewiring == RedisInstance.Rewiring.IN_PROGRESS
        && follows
        && replica.info.linkUp()) {
      replica.rewiring = RedisInstance.Rewiring.NONE;
      context.publishEvent("+slave-reconf-done", master.describe(replica));
    } else if (replica.rewiring == RedisInstance.Rewiring.SENT
        && context.nowMs - replica.reconfiguredMs
            > context.ms(SentinelInterval.SLAVE_RECONF_TIMEOUT)) {
      replica.rewiring = RedisInstance.Rewiring.NONE;
      context.publishEvent("-slave-reconf-sent-timeout", master.describe(replica));
    } else if (context.nowMs - replica.infoAskedMs >= QUERY_INTERVAL_MS) {
      instanceCommands.requestInfo(replica);
    }
  }

  private void startReconfiguration(RedisInstance replica, String event) {
    replica.rewiring = RedisInstance.Rewiring.SENT;
    command(replica, event);
  }

  private void command(RedisInstance replica, String event) {
    replica.reconfiguredMs = context.nowMs;
    replica.wrongMasterSinceMs = -1;
    instanceCommands.sendReplicaOf(
        replica, master.announced(), reply -> instanceCommands.requestInfo(replica));
    context.publishEvent(event, master.describe(replica));
  }

  /** Reconfigures a replica that claims to be a master or replicates from the wrong master. */
  void correct(RedisInstance replica) {
    if (isReconfiguring || master.leads(replica) || !replica.link.isOpen()) {
      replica.wrongMasterSinceMs = -1;
      return;
    }
    boolean isRecentlyReconfigured =
        replica.reconfiguredMs > 0 && context.nowMs - replica.reconfiguredMs < RECONFIGURE_GRACE_MS;
    if (isRecentlyReconfigured || !replica.hasInfoSince(replica.reconfiguredMs)) {
      return;
    }
    if (replica.wrongMasterSinceMs < 0) {
      replica.wrongMasterSinceMs = context.nowMs;
    }
    // A server first seen as a master may be a replica that another sentinel has just promoted.
    boolean hasRejoinedAsMaster =
        replica.info.isMaster() && !replica.hasFollowed && replica.wasInSync;
    if (isMasterSane()
        && (hasRejoinedAsMaster && isAgreed()
            || context.nowMs - replica.wrongMasterSinceMs
                >= WRONG_MASTER_HELLOS * context.ms(SentinelInterval.PUBLISH_PERIOD))) {
      command(replica, replica.info.isMaster() ? "+convert-to-slave" : "+fix-slave-config");
    }
  }

  private boolean isMasterSane() {
    RedisInstance server = master.server;
    return !server.isDown()
        && server.link.isOpen()
        && server.info.isMaster()
        && server.infoMs >= 0
        && context.nowMs - server.infoMs <= context.validMs(SentinelInterval.INFO_PERIOD);
  }

  /** Whether a majority of the sentinels has recently announced this configuration epoch. */
  private boolean isAgreed() {
    long others =
        master.peers.values().stream()
            .filter(peer -> peer.configEpoch == master.configEpoch)
            .filter(peer ->
                context.nowMs - peer.helloMs <= context.validMs(SentinelInterval.PUBLISH_PERIOD))
            .count();
    return others + 1 > master.sentinels() / 2;
  }
}
