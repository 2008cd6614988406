package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.execution.ReplicatedCommandExecutor;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.engine.wait.ReplicatedStream;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.common.LocalPersistence;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.node.subsystem.replication.master.AckGate;
import io.vedette.node.subsystem.replication.master.ConnectedReplicas;
import io.vedette.node.subsystem.replication.master.ManualFailover;
import io.vedette.node.subsystem.replication.master.OffsetWaits;
import io.vedette.node.subsystem.replication.master.ReplicaQuorum;
import io.vedette.node.subsystem.replication.master.ReplicaRequests;
import io.vedette.node.subsystem.replication.master.ShardPersistence;
import io.vedette.node.subsystem.replication.master.ShardProgress;
import io.vedette.node.subsystem.replication.replica.ReleasedData;
import io.vedette.node.subsystem.replication.replica.ReplicaRole;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Voters;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotSource;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Manages the replication of one shard copy: its role, its log, its master and its replicas. It is
 * the entry point for the shard's actor and for commands.
 *
 * <p>Call {@link #on} for each {@link ReplicationMessage}, {@link #append} for every write, {@link
 * #afterBatch} after each message of any kind, and {@link #tick} every 100 ms unless idle. Times
 * are monotonic milliseconds. Confined to the shard's thread.
 */
public final class Replication implements ReplicatedStream, ManualFailover.RoleChanges {
  private static final byte[] PING = CommandText.of("PING");
  private final ReplicationState state;
  private final ReplicationLog log;
  private final ReplicationHistory history;
  private final ReplicationPort port;
  private final ReplicationGuards guards;

  // The master's side.
  private final ConnectedReplicas replicas;
  private final AckGate ackGate;
  private final ReplicaQuorum quorum;
  private final ReplicaRequests requests;
  private final ShardPersistence persistence;
  private final OffsetWaits waits;
  private final ManualFailover failover;

  // The replica's side.
  private final ReplicaRole replicaRole;
  private final ReleasedData released;

  private final RoleTransitions roles;

  private Optional<MasterView> expected = Optional.empty();
  private long tickedAtMs;
  private long lastPingMs;

  /**
   * Starts with a new history, no master and no epoch.
   *
   * @param executor executes the commands of a master's stream against the keyspace
   */
  public Replication(
      String runId,
      ReplicationSettings settings,
      Keyspace keyspace,
      SnapshotSource snapshots,
      ReplicatedCommandExecutor executor,
      ReplicationPort port,
      RandomGenerator random) {
    this.state = new ReplicationState(runId, settings, random);
    this.log = state.log();
    this.history = state.history();
    this.port = port;
    LocalPersistence local = new LocalPersistence(state);
    this.replicas = new ConnectedReplicas(settings, log, history, port, snapshots, random);
    this.guards = new ReplicationGuards(state, replicas.offsets());
    this.ackGate = new AckGate(state, replicas);
    this.quorum = new ReplicaQuorum(state, replicas, ackGate);
    this.requests = new ReplicaRequests(state, replicas, port, this::masterEpoch);
    this.persistence = new ShardPersistence(state, replicas, local);
    ShardProgress progress =
        new ShardProgress(state, replicas.offsets(), quorum, persistence, ackGate);
    this.waits = new OffsetWaits(state, replicas, progress, ackGate, port);
    this.failover = new ManualFailover(state, replicas, port, this);
    this.replicaRole =
        new ReplicaRole(state, port, replicas, failover, local, keyspace, executor, random);
    this.released = replicaRole.released();
    this.roles = new RoleTransitions(state, keyspace, port, random, replicas, waits, replicaRole);
    replicas.onSlotSnapshot(() -> persistence.announceToImporter(keyspace));
  }

  public void on(ReplicationMessage message, long nowMs) {
    switch (message) {
      case ReplicationMessage.FromMaster from -> replicaRole.onLink(from.event(), nowMs);
      case ReplicationMessage.ReplicaAck ack -> onAck(ack, nowMs);
      case ReplicationMessage.WaitTimedOut _ -> waits.onTimer(nowMs);
      case ReplicationMessage.PayloadSent sent -> replicas.onPayloadSent(sent);
      case ReplicationMessage.ReplicaLinkDown down -> replicas.onLinkDown(down);
      case ReplicationMessage.BacklogRead read -> replicas.onBacklog(read.event(), nowMs);
      case ReplicationMessage.Spill spill -> replicas.onSpill(spill.sessionId(), spill.event());
      case ReplicationMessage.WorkDue _ -> tick(nowMs);
    }
  }

  @Override
  public void append(int database, byte[] resp, int offset, int length) {
    if (!isReplica()) {
      log.append(database, resp, offset, length);
    }
  }

  @Override
  public void appendCommand(int database, byte[]... arguments) {
    if (!isReplica()) {
      log.appendCommand(database, arguments);
    }
  }

  @Override
  public void beginTransaction() {
    if (!isReplica()) {
      log.beginTransaction();
    }
  }

  @Override
  public void endTransaction() {
    if (!isReplica()) {
      log.endTransaction();
    }
  }

  @Override
  public long offset() {
    return log.offset();
  }

  @Override
  public long writtenOffset() {
    return log.writtenOffset();
  }

  /** Sends new log bytes to the replicas, and requests acknowledgments if a client waits. */
  public void afterBatch() {
    waits.afterBatch();
    // A group leaves in one piece, so that each replica fsyncs it once.
    if (!state.disk().delaysGroup()) {
      replicas.notifyLinks();
    }
  }

  @Override
  public void sendToReplicas() {
    replicas.notifyLinks();
  }

  /** Does periodic work, such as timeouts and heartbeats to the replicas. */
  public void tick(long nowMs) {
    tickedAtMs = nowMs;
    replicas.tick(replicaRole.streamDatabase(), !isReplica(), nowMs);
    guards.countGoodReplicas(nowMs);
    quorum.incompleteVoters().tick(nowMs);
    waits.tick(nowMs);
    failover.tick(nowMs);
    released.tick();
    if (isReplica()) {
      replicaRole.tick(nowMs);
    } else if (nowMs - lastPingMs >= settings().pingPeriodMs) {
      lastPingMs = nowMs;
      if (replicas.isFollowed()) {
        log.appendControl(PING);
        replicas.notifyLinks();
      }
    }
  }

  /** Returns until when {@link #tick} has no work. */
  long idleUntilMs() {
    if (released.isReloadPending() || !waits.isIdle()) {
      return TickPacer.BUSY;
    }
    // A master's ping may be late by a tenth of its period.
    long ownMs =
        isReplica() ? replicaRole.idleUntilMs() : tickedAtMs + settings().pingPeriodMs / 10;
    return Math.min(ownMs, replicas.idleUntilMs());
  }

  @Override
  public OffsetWaits waits() {
    return waits;
  }

  public AckGate ackGate() {
    return ackGate;
  }

  /** Applies the voters of a new topology, which may complete waits. */
  public void setVoters(Voters voters, long nowMs) {
    quorum.follow(voters);
    waits.recheck(nowMs);
  }

  /** Connects the append-only file. */
  public void setDisk(Durability disk) {
    state.setDisk(disk);
  }

  public boolean hasAof() {
    return state.disk().isEnabled();
  }

  /** Returns the offset up to which this copy has fsynced; -1 if that is unknown. */
  public long durableOffset() {
    return state.durableOffset();
  }

  public ShardPersistence persistence() {
    return persistence;
  }

  public void addListener(ReplicationListener listener) {
    state.addListener(listener);
  }

  public ReplicationGuards guards() {
    return guards;
  }

  public ReplicaRole replicaRole() {
    return replicaRole;
  }

  @Override
  public void forceSelect() {
    if (!isReplica() && !state.awaitsRole()) {
      log.forgetDatabase();
    }
  }

  /**
   * Makes this copy the master, or keeps it so. If the role or epoch changes, replicas are
   * disconnected; they reconnect at once and learn the replication ID and the epoch. A copy that
   * has released its data first reloads its files, which an empty master would overwrite.
   *
   * @param inEpoch the epoch of the decision; 0 for an operator's command
   */
  @Override
  public void becomeMaster(long inEpoch) {
    roles.becomeMaster(inEpoch);
  }

  /**
   * Makes this copy a replica of the given master. It keeps its data and history, and uses a
   * partial resync if the master can.
   *
   * @param inEpoch the epoch of the decision; 0 for an operator's command. A master with an older
   *     epoch is refused.
   */
  @Override
  public void follow(Endpoint endpoint, long inEpoch, long nowMs) {
    roles.follow(endpoint, inEpoch, nowMs);
  }

  public RoleTransitions roles() {
    return roles;
  }

  public boolean isRelay() {
    return state.isRelay();
  }

  /** Whether data was restored and the copy has not been given a role yet. */
  public boolean awaitsRole() {
    return state.awaitsRole();
  }

  /** Serves the restored data, if any, as a master. Used when no sentinels assign the role. */
  public void resumeAsMaster() {
    if (state.awaitsRole()) {
      becomeMaster(0);
    }
  }

  /**
   * Adopts the history of data restored from files. The data must not change until the copy takes a
   * role.
   */
  public void restore(RecoveredState.History from, long dataEpoch) {
    state.setAwaitsRole(true);
    replicaRole.adoptHistory(from, dataEpoch);
  }

  /**
   * Disconnects from the master and deletes all data and its history, so that the next master must
   * do a full resync.
   *
   * @param mayBeUnique whether the shard's other copies may lack some of the data
   */
  public void discardData(boolean mayBeUnique) {
    roles.onRemoved();
    replicaRole.discardData(mayBeUnique);
    state.setEpoch(0);
    port.logInfo("This copy was removed from its shard; deleted all local data");
  }

  /** Ends a replaced master's waits and links, and then does {@link ReplicaRole#releaseData}. */
  public void releaseData(long sharedBytes, Runnable beforeClear) {
    roles.onRemoved();
    replicaRole.releaseData(sharedBytes, beforeClear);
  }

  @Override
  public boolean isDataReleased() {
    return released.isReleased();
  }

  /**
   * Disconnects from the master, if any, and does not reconnect until {@link #follow} is called.
   * Released data is reloaded from the files, because a failover may need the writes in them.
   */
  public void cutLink() {
    replicaRole.disconnect();
    released.reload();
  }

  @Override
  public void holdStream(HoldReason reason, boolean isHeld) {
    replicaRole.hold(reason, isHeld);
  }

  @Override
  public boolean isReplica() {
    return state.isReplica();
  }

  public ReplicaRequests requests() {
    return requests;
  }

  private void onAck(ReplicationMessage.ReplicaAck ack, long nowMs) {
    boolean isFirst = !replicas.hasAcknowledged(ack.sessionId());
    if (!replicas.recordAck(ack, ackGate, nowMs)) {
      return;
    }
    guards.countGoodReplicas(nowMs);
    quorum.incompleteVoters().onAck(replicas.progress(ack.sessionId()));
    waits.onAck(ack.offset(), nowMs);
    if (isFirst) {
      waits.onReplicaOnline();
    }
  }

  private MasterEpoch masterEpoch() {
    return roles.masterEpoch();
  }

  public ManualFailover failover() {
    return failover;
  }

  /** Called when a connection is closed. */
  public void disconnected(long sessionId) {
    replicas.disconnected(sessionId);
    waits.cancel(waiter -> waiter.sessionId() == sessionId);
  }

  @Override
  public boolean hasEverHadReplicas() {
    return replicas.partialResyncs() + replicas.fullResyncs() > 0 || !replicas.attached().isEmpty();
  }

  @Override
  public void onDurabilityChanged(long nowMs) {
    if (isReplica()) {
      replicaRole.onFsynced(durableOffset(), nowMs);
    } else {
      waits.recheck(nowMs);
    }
  }

  @Override
  public void onStored(long nowMs) {
    if (isReplica()) {
      replicaRole.onStored(nowMs);
    } else {
      waits.recheck(nowMs);
    }
  }

  @Override
  public void onAofDisabled() {
    waits.onAofDisabled();
  }

  public ReplicationSettings settings() {
    return state.settings();
  }

  @Override
  public ReplicationLog log() {
    return log;
  }

  @Override
  public ReplicationHistory history() {
    return history;
  }

  public ConnectedReplicas replicas() {
    return replicas;
  }

  @Override
  public ReplicaQuorum quorum() {
    return quorum;
  }

  /** Returns the state of the master that this copy follows; empty if this copy is the master. */
  public Optional<MasterView> master() {
    return Optional.ofNullable(state.master());
  }

  /** Sets the master to follow after loading; empty if there is none, or loading has finished. */
  public void expectMaster(Optional<Endpoint> endpoint, long nowMs) {
    expected = endpoint.map(master -> new MasterView(master, nowMs));
  }

  /**
   * Returns the master to report to clients: the current one, or else the expected one. A relay has
   * none, because clients find it as its shard's master.
   */
  Optional<MasterView> reportedMaster() {
    return isRelay() ? Optional.empty() : master().or(() -> expected);
  }

  @Override
  public SnapshotIdentity identity() {
    int database = isReplica() ? replicaRole.streamDatabase() : Math.max(0, log.selectedDatabase());
    return new SnapshotIdentity(history.id(), log.offset(), database, history.epoch());
  }

  @Override
  public long epoch() {
    return state.epoch();
  }

  /** Returns the run ID, 40 hexadecimal digits that identify this process. */
  public String runId() {
    return state.runId();
  }

  public Durability disk() {
    return state.disk();
  }
}
