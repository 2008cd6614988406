package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ReloadableFiles;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.engine.execution.ReplicatedCommandExecutor;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Manages the replication of one shard copy: its role, its log, its master and its replicas. It is
 * the entry point for the shard's actor and for commands.
 *
 * <pre>
 * MASTER  --follow(endpoint)-->   REPLICA   (waiting clients get -UNBLOCKED)
 * REPLICA --follow(another)-->    REPLICA   (keeps history and offset: partial resync if possible)
 * REPLICA --becomeMaster-->       MASTER    (a new history that branches off the old one)
 * REPLICA --cutLink-->            REPLICA   (without a link until told to follow)
 * </pre>
 *
 * <p>Call {@link #on} for each {@link ReplicationMessage}, {@link #append} for every write, {@link
 * #afterBatch} after each message of any kind, and {@link #tick} every 100 ms unless idle. Times
 * are monotonic milliseconds. Confined to the shard's thread.
 */
public final class Replication implements WriteStream {
  private static final byte[] PING = CommandText.of("PING");
  private final String runId;
  private final ReplicationSettings settings;
  private final Keyspace keyspace;
  private final ReplicationPort port;
  private final RandomGenerator random;
  private final ReplicationLog log;
  private final ReplicationHistory history;
  private final ConnectedReplicas replicas;
  private final ReplicaQuorum quorum;
  private final ReplicationGuards guards;
  private final DataReplacement replacement;
  private final ReleasedData released;
  private final ReplicaRole replicaRole;
  final WaitTracker waits = WaitTracker.untilAcknowledged(this);
  private final ReplicaRequests requests = new ReplicaRequests(this);
  private final ManualFailover failover = new ManualFailover(this);
  private final WaitAofTracker waitAofTracker = new WaitAofTracker(this);
  private final ShardPersistence persistence = new ShardPersistence(this);
  private ReplicationListener[] listeners = {};

  private long epoch;

  /** The log offset at which this copy became the master in this epoch. */
  private long epochBeganAt;

  /**
   * Whether the history was restored from an earlier process. If so, this copy must start a new
   * history before it writes as a master.
   */
  private boolean restored;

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
    this.runId = runId;
    this.settings = settings;
    this.keyspace = keyspace;
    this.port = port;
    this.random = random;
    this.log = ReplicationLog.withoutBacklog(settings.backlogBytes);
    this.history = new ReplicationHistory(ReplicationHistory.newId(random));
    this.replicas = new ConnectedReplicas(settings, log, history, port, snapshots, random);
    replicas.onSlotSnapshot(() -> requests.announceToImporter(keyspace));
    this.quorum = new ReplicaQuorum(replicas);
    this.guards = new ReplicationGuards(this);
    this.replacement = new DataReplacement(this, keyspace, random);
    this.released = replacement.released();
    this.replicaRole =
        new ReplicaRole(this, keyspace, replacement, new StreamApplier(log, executor));
  }

  /**
   * Handles a message, whether it comes from the mailbox or from a direct call within the shard.
   */
  public void on(ReplicationMessage message, long nowMs) {
    switch (message) {
      case ReplicationMessage.FromMaster from -> replicaRole.onLink(from.event(), nowMs);
      case ReplicationMessage.ReplicaAck ack -> onAck(ack, nowMs);
      case ReplicationMessage.AwaitReplicas wait -> waits.awaitReplicas(wait, nowMs);
      case ReplicationMessage.AwaitFsync wait -> waitAofTracker.await(wait, nowMs);
      case ReplicationMessage.Fsynced f when isReplica() ->
          replicaRole.onFsynced(f.offset(), nowMs);
      case ReplicationMessage.Fsynced _ -> waitAofTracker.waits().resolve(nowMs);
      case ReplicationMessage.WaitTimedOut _ -> {
        waits.expire(nowMs);
        waitAofTracker.waits().expire(nowMs);
      }
      case ReplicationMessage.RoleChanged change -> onRoleChanged(change.master());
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
    waits.askIfDue();
    waitAofTracker.waits().askIfDue();
    replicas.notifyLinks();
  }

  /** Does periodic work, such as timeouts and heartbeats to the replicas. */
  public void tick(long nowMs) {
    tickedAtMs = nowMs;
    replicas.tick(replicaRole.streamDatabase(), !isReplica(), nowMs);
    guards.countGoodReplicas(nowMs);
    waits.tick(nowMs);
    waitAofTracker.waits().tick(nowMs);
    failover.tick(nowMs);
    released.tick();
    if (isReplica()) {
      replicaRole.tick(nowMs);
    } else if (nowMs - lastPingMs >= settings.pingPeriodMs) {
      lastPingMs = nowMs;
      if (replicas.isFollowed()) {
        log.appendControl(PING);
        replicas.notifyLinks();
      }
    }
  }

  public WaitAofTracker waitAofTracker() {
    return waitAofTracker;
  }

  public ShardPersistence persistence() {
    return persistence;
  }

  public void addListener(ReplicationListener listener) {
    listeners = Arrays.copyOf(listeners, listeners.length + 1);
    listeners[listeners.length - 1] = listener;
  }

  ReplicationListener[] listeners() {
    return listeners;
  }

  public ReplicationGuards guards() {
    return guards;
  }

  ReplicaRole replicaRole() {
    return replicaRole;
  }

  @Override
  public void forceSelect() {
    if (!isReplica() && !restored) {
      log.forgetDatabase();
    }
  }

  /** Sets the memory that limits a full resync, and the files that restore released data. */
  public void limitFullResyncs(SnapshotMemory memory, ReloadableFiles files) {
    released.connect(memory, files);
    replicaRole.setMemory(memory);
  }

  /**
   * Makes this copy the master, or keeps it so. If the role or epoch changes, replicas are
   * disconnected; they reconnect at once and learn the replication ID and the epoch. A copy that
   * has released its data first reloads its files, which an empty master would overwrite.
   *
   * @param inEpoch the epoch of the decision; 0 for an operator's command
   */
  public void becomeMaster(long inEpoch) {
    if (released.isReleased()) {
      replicaRole.disconnect();
      if (released.reloadThen(() -> becomeMaster(inEpoch))) {
        return;
      }
    }
    boolean unchanged = !isReplica() && inEpoch == epoch && !restored;
    epoch = inEpoch;
    history.epoch(Math.max(history.epoch(), inEpoch));
    replicaRole.setHasHistory(true);
    released.markPresent();
    if (unchanged) {
      return;
    }
    epochBeganAt = log.offset();
    openStream();
    waitAofTracker.disk().historyChanged();
    replicas.closeAll();
  }

  private void openStream() {
    if (isReplica() || restored) {
      restored = false;
      if (isReplica()) {
        on(new ReplicationMessage.RoleChanged(Optional.empty()), tickedAtMs);
        replicaRole.stopFollowing();
      }
      keyspace.expiryPolicy(ExpiryPolicy.DELETE);
      history.branch(ReplicationHistory.newId(random), log.offset());
      log.forgetDatabase();
      port.logInfo(
          "Master mode enabled; the previous replication ID is valid up to offset " + log.offset());
    }
  }

  /**
   * Makes this copy a replica of the given master. It keeps its data and history, and uses a
   * partial resync if the master can.
   *
   * @param inEpoch the epoch of the decision; 0 for an operator's command. A master with an older
   *     epoch is refused.
   */
  public void follow(Endpoint endpoint, long inEpoch, long nowMs) {
    if (replicaRole.alreadyFollows(endpoint) && inEpoch == epoch) {
      return;
    }
    epoch = inEpoch;
    restored = false;
    if (!isReplica()) {
      log.endTransaction();
      keyspace.expiryPolicy(ExpiryPolicy.HIDE);
    }
    port.logInfo("Replicating from master " + endpoint);
    on(new ReplicationMessage.RoleChanged(Optional.of(endpoint)), nowMs);
    replicaRole.startFollowing(endpoint, nowMs);
  }

  private void onRoleChanged(Optional<Endpoint> master) {
    if (!isReplica()) {
      waits.demoted();
      waitAofTracker.waits().demoted();
    }
    replicas.closeAll();
    for (ReplicationListener listener : listeners) {
      listener.onMasterChange(master);
    }
  }

  /** Whether data was restored and the copy has not been given a role yet. */
  boolean awaitsRole() {
    return restored;
  }

  /** Serves the restored data, if any, as a master. Used when no sentinels assign the role. */
  public void resumeAsMaster() {
    if (restored) {
      becomeMaster(0);
    }
  }

  /**
   * Adopts the history of data restored from files. The data must not change until the copy takes a
   * role.
   */
  public void restore(RecoveredState.History from, long dataEpoch) {
    restored = true;
    adoptHistory(from, dataEpoch);
  }

  void adoptHistory(RecoveredState.History from, long dataEpoch) {
    replicas.closeAll();
    keyspace.expiryPolicy(ExpiryPolicy.HIDE);

    history.epoch(dataEpoch);
    if (from.isKnown()) {
      history.restore(from.id(), from.secondId(), from.secondOffset());
      log.restart(from.offsetBytes());
      log.setSelectedDatabase(from.database());
      replicaRole.onRestored();
    }
  }

  /**
   * Disconnects from the master and deletes all data and its history, so that the next master must
   * do a full resync.
   *
   * @param mayBeUnique whether the shard's other copies may lack some of the data
   */
  public void discardData(boolean mayBeUnique) {
    replacement.discard(mayBeUnique);
    epoch = 0;
    restored = false;
    port.logInfo("This copy was removed from its shard; deleted all local data");
  }

  @Override
  public boolean isDataReleased() {
    return released.isReleased();
  }

  /** Returns whether released data is being reloaded from the files, or waits for the memory. */
  public boolean isReloadPending() {
    return released.isReloadPending();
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
    return replicaRole.master() != null;
  }

  public ReplicaRequests requests() {
    return requests;
  }

  private void onAck(ReplicationMessage.ReplicaAck ack, long nowMs) {
    if (!replicas.recordAck(ack, nowMs)) {
      return;
    }
    guards.countGoodReplicas(nowMs);
    waits.answered(ack.offset(), nowMs);
    waitAofTracker.waits().answered(ack.offset(), nowMs);
    for (ReplicationListener listener : listeners) {
      listener.onAcknowledgement();
    }
  }

  long tickedAtMs() {
    return tickedAtMs;
  }

  /** Asks the replicas to acknowledge their offsets. */
  public void requestAcks() {
    waits.ask();
    replicas.notifyLinks();
  }

  public ManualFailover failover() {
    return failover;
  }

  ReplicationPort port() {
    return port;
  }

  /** Called when a connection is closed. */
  public void disconnected(long sessionId) {
    replicas.disconnected(sessionId);
    stopWaiting(waiting -> waiting.sessionId() == sessionId);
  }

  /** Removes the matching WAIT and WAITAOF requests without answering them. */
  public void stopWaiting(Predicate<WaitRequest> whom) {
    waits.forget(whom);
    waitAofTracker.waits().forget(whom);
  }

  @Override
  public boolean hasEverHadReplicas() {
    return replicas.partialResyncs() + replicas.fullResyncs() > 0 || !replicas.attached().isEmpty();
  }

  @Override
  public void onDurabilityChanged(long nowMs) {
    on(new ReplicationMessage.Fsynced(waitAofTracker.durableOffset()), nowMs);
  }

  @Override
  public void onAofDisabled() {
    waitAofTracker.switchedOff();
  }

  public ReplicationSettings settings() {
    return settings;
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

  public ReplicaQuorum quorum() {
    return quorum;
  }

  /** Returns the state of the master that this copy follows; empty if this copy is the master. */
  public Optional<MasterView> master() {
    return Optional.ofNullable(replicaRole.master());
  }

  /** Returns whether this replica is making progress on its link, however slowly. */
  public boolean isReplicating(long nowMs) {
    return replicaRole.isReplicating(nowMs);
  }

  /** Sets the master to follow after loading; empty if there is none, or loading has finished. */
  public void expectMaster(Optional<Endpoint> endpoint, long nowMs) {
    expected = endpoint.map(master -> new MasterView(master, nowMs));
  }

  /** Returns the master to report to clients: the current one, or else the expected one. */
  Optional<MasterView> reportedMaster() {
    return master().or(() -> expected);
  }

  @Override
  public SnapshotIdentity identity() {
    int database = isReplica() ? replicaRole.streamDatabase() : Math.max(0, log.selectedDatabase());
    return new SnapshotIdentity(history.id(), log.offset(), database, history.epoch());
  }

  /** Returns the epoch of the current role; 0 if no sentinel assigned the role. */
  public long epoch() {
    return epoch;
  }

  /** Returns the run ID, 40 hexadecimal digits that identify this process. */
  public String runId() {
    return runId;
  }

  long epochBeganAt() {
    return epochBeganAt;
  }
}
