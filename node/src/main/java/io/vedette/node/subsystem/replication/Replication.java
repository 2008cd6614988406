package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ReloadableFiles;
import io.vedette.node.engine.ReplicatedCommandExecutor;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.engine.WriteStream;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.CachedScript;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.script.ScriptReplication;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
 * #afterBatch} after each message of any kind, and {@link #tick} at least every 100 ms. Times are
 * monotonic milliseconds. Confined to the shard's thread.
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
  private final ReleasedData released;
  private final ReplicaRole replicaRole;
  private final WaitTracker waits = WaitTracker.untilAcknowledged(this);
  private final ReplicaRequests requests = new ReplicaRequests(this);
  private final ManualFailover failover = new ManualFailover(this);
  private final WaitAofTracker waitAofTracker = new WaitAofTracker(this);
  private final ShardPersistence persistence = new ShardPersistence(this);
  private Consumer<Optional<Endpoint>> masterListener = master -> {};

  /** The epoch of the current role; 0 if no sentinel assigned the role. */
  private long epoch;

  /** The log offset at which this copy became the master in this epoch. */
  private long epochBeganAt;

  /**
   * Whether the history was restored from an earlier process. If so, this copy must start a new
   * history before it writes as a master.
   */
  private boolean restored;

  private Runnable releaseListener = () -> {};
  private Runnable reloadListener = () -> {};

  /** The position in the replication stream of the data that was last released. */
  private String releasedId = "";

  private long releasedOffset;

  private Optional<MasterView> expected = Optional.empty();
  private LongConsumer inputListener = bytes -> {};
  private Runnable acknowledgementListener = () -> {};
  private Supplier<SlotSet> given = () -> SlotSet.NONE;
  private LongConsumer leavingListener = sharedBytes -> {};
  private ReplacementListener replacementListener = (_, _) -> {};
  private int goodReplicas;
  private long tickedAtMs;
  private long lastPingMs;

  /**
   * Starts as a master with a new history and no epoch.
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
    replicas.onSlotSnapshot(this::announceToImporter);
    this.quorum = new ReplicaQuorum(replicas);
    this.released = new ReleasedData(port, this::restoreReleased);
    this.replicaRole = new ReplicaRole(this, keyspace, released, new StreamApplier(log, executor));
  }

  /** Handles a message, whether it comes from the mailbox or from the shard's current turn. */
  public void on(ReplicationMessage message, long nowMs) {
    switch (message) {
      case ReplicationMessage.FromMaster from -> replicaRole.onLink(from.event(), nowMs);
      case ReplicationMessage.ReplicaAck ack -> onAck(ack, nowMs);
      case ReplicationMessage.AwaitReplicas wait -> await(wait, nowMs);
      case ReplicationMessage.AwaitFsync wait -> waitAofTracker.await(wait, nowMs);
      case ReplicationMessage.Fsynced _ when isMaster() -> waitAofTracker.waits().resolve(nowMs);
      case ReplicationMessage.Fsynced fsynced -> replicaRole.onFsynced(fsynced.offset(), nowMs);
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
    if (isMaster()) {
      log.append(database, resp, offset, length);
    }
  }

  @Override
  public void appendCommand(int database, byte[]... arguments) {
    if (isMaster()) {
      log.appendCommand(database, arguments);
    }
  }

  @Override
  public void beginTransaction() {
    if (isMaster()) {
      log.beginTransaction();
    }
  }

  @Override
  public void endTransaction() {
    if (isMaster()) {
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

  /**
   * Called after each message. Sends new log bytes to the replicas, and requests acknowledgments if
   * a client waits for them.
   */
  public void afterBatch() {
    waits.askIfDue();
    waitAofTracker.waits().askIfDue();
    replicas.notifyLinks();
  }

  /** Does periodic work, such as timeouts and heartbeats to the replicas. */
  public void tick(long nowMs) {
    tickedAtMs = nowMs;
    replicas.tick(replicaRole.streamDatabase(), isMaster(), nowMs);
    goodReplicas = settings.minReplicasToWrite > 0 ? replicas.goodReplicaCount(nowMs) : 0;
    waits.tick(nowMs);
    waitAofTracker.waits().tick(nowMs);
    failover.tick(nowMs);
    released.tick();
    if (!isMaster()) {
      replicaRole.tick(nowMs);
    } else if (nowMs - lastPingMs >= settings.pingPeriodMs) {
      lastPingMs = nowMs;
      if (replicas.isFollowed()) {
        log.appendControl(PING);
        replicas.notifyLinks();
      }
    }
  }

  /** Returns the tracker of fsynced offsets and of the clients that wait for them. */
  public WaitAofTracker waitAofTracker() {
    return waitAofTracker;
  }

  /** Returns the persistence state of the shard's copies. */
  public ShardPersistence persistence() {
    return persistence;
  }

  ReplicaRole replicaRole() {
    return replicaRole;
  }

  @Override
  public void forceSelect() {
    if (isMaster() && !restored) {
      log.forgetDatabase();
    }
  }

  // ---- roles

  /**
   * Adds a listener for changes of master. It receives an empty value when this copy becomes the
   * master.
   */
  public void onMasterChange(Consumer<Optional<Endpoint>> listener) {
    masterListener = masterListener.andThen(listener);
  }

  /** Sets the listener that counts the bytes received from the master. */
  public void onInput(LongConsumer bytes) {
    inputListener = bytes;
  }

  /**
   * Sets the listener that is called just before the local data is replaced or discarded, while the
   * log and the files still hold the local writes. It receives the offset up to which the master
   * has the same history, or {@link ReplicationHistory#UNKNOWN}.
   */
  public void onLeavingHistory(LongConsumer sharedBytes) {
    leavingListener = sharedBytes;
  }

  /** Is called before a master's snapshot replaces the data, while the files still hold it. */
  public interface ReplacementListener {
    /**
     * @param sharedBytes see {@link #onLeavingHistory}
     * @param isEmpty whether the snapshot has no keys
     */
    void beforeReplacement(long sharedBytes, boolean isEmpty);
  }

  public void onReplacement(ReplacementListener listener) {
    replacementListener = listener;
  }

  /** Prepares for a master's snapshot to replace the data. */
  void prepareReplacement(long sharedBytes, boolean isEmpty) {
    replacementListener.beforeReplacement(sharedBytes, isEmpty);
    leaveHistory(sharedBytes);
  }

  /** Prepares for the replacement of the data, the log and the history. */
  private void leaveHistory(long sharedBytes) {
    leavingListener.accept(sharedBytes);
    replicas.closeAll();
    waitAofTracker.disk().historyReplaced();
    released.markPresent();
  }

  /** Sets the listener that is called when all released data has returned from the files. */
  public void onDataReloaded(Runnable listener) {
    reloadListener = listener;
  }

  /** Sets the memory that limits a full resync, and the files that restore released data. */
  public void limitFullResyncs(SnapshotMemory memory, ReloadableFiles files) {
    released.connect(memory, files);
    replicaRole.setMemory(memory);
  }

  /**
   * Adds a listener that is called when the data has been {@linkplain #isDataReleased released}.
   */
  public void onDataReleased(Runnable listener) {
    Runnable earlier = releaseListener;
    releaseListener =
        () -> {
          earlier.run();
          listener.run();
        };
  }

  void receivedFromMaster(long bytes) {
    inputListener.accept(bytes);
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
    boolean unchanged = isMaster() && inEpoch == epoch && !restored;
    epoch = inEpoch;
    history.epoch(Math.max(history.epoch(), inEpoch));
    replicaRole.markHistoryValid();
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
    if (!isMaster() || restored) {
      restored = false;
      if (!isMaster()) {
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
    if (isMaster()) {
      log.endTransaction();
      keyspace.expiryPolicy(ExpiryPolicy.HIDE);
    }
    port.logInfo("Replicating from master " + endpoint);
    on(new ReplicationMessage.RoleChanged(Optional.of(endpoint)), nowMs);
    replicaRole.startFollowing(endpoint, nowMs);
  }

  private void onRoleChanged(Optional<Endpoint> master) {
    if (isMaster()) {
      waits.demoted();
      waitAofTracker.waits().demoted();
    }
    replicas.closeAll();
    masterListener.accept(master);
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
    replicas.closeAll();
    keyspace.expiryPolicy(ExpiryPolicy.HIDE);
    restored = true;
    history.epoch(dataEpoch);
    if (from.isKnown()) {
      history.restore(from.id(), from.secondId(), from.secondOffset());
      log.restart(from.offsetBytes());
      log.setSelectedDatabase(from.database());
      replicaRole.onRestored();
    }
  }

  private void restoreReleased(RecoveredState data) {
    restore(data.history(), data.epoch());
    // The copy is still a replica and needs no new role.
    restored = false;
    if (history.id().equals(releasedId) && offset() >= releasedOffset) {
      reloadListener.run();
    }
  }

  /**
   * Sets the source of the slots that an importing shard may copy from here. A replica that wants
   * all slots is always allowed.
   */
  public void setExportedSlots(Supplier<SlotSet> leaving) {
    given = leaving;
  }

  /**
   * Appends what a snapshot of slots does not contain: whether this shard keeps data on disk, and
   * which scripts come from SCRIPT LOAD and must not be evicted.
   */
  private void announceToImporter() {
    if (isMaster()) {
      persistence.announce();
      keyspace.scripts().all().stream()
          .filter(CachedScript::isKept)
          .forEach(script -> log.appendControl(ScriptReplication.of(script)));
    }
  }

  /**
   * Whether these slots may be exported, which means that the stream is prepared for an importer.
   * An empty set stands for an ordinary replica and is always allowed.
   */
  boolean mayExport(SlotSet slots) {
    return slots.isEmpty() || slots.without(given.get()).isEmpty();
  }

  /**
   * Returns the settings for this copy's handshake with a master.
   *
   * @param knownEpoch the epoch that the master must know; 0 accepts any
   * @param slots the slots to replicate; empty for all
   * @param historyPath the histories that this copy's data comes from; empty if it has none
   */
  public HandshakeSettings handshake(long knownEpoch, SlotSet slots, String historyPath) {
    String configured = settings.masterPassword;
    String password = settings.memberPassword.apply(configured);
    return new HandshakeSettings(
        password.equals(configured) ? settings.masterUser : "",
        password,
        settings.announcedPort(),
        settings.announceHost,
        runId,
        settings.node,
        knownEpoch,
        slots,
        historyPath);
  }

  /**
   * Disconnects from the master and deletes all data and its history, so that the next master must
   * do a full resync.
   *
   * @param mayBeUnique whether the shard's other copies may lack some of the data
   */
  public void discardData(boolean mayBeUnique) {
    if (mayBeUnique) {
      replacementListener.beforeReplacement(ReplicationHistory.UNKNOWN, false);
    }
    leaveHistory(ReplicationHistory.UNKNOWN);
    replicaRole.forget();
    clear();
    epoch = 0;
    restored = false;
    port.logInfo("This copy was removed from its shard; deleted all local data");
  }

  /**
   * Frees the data and the log for a snapshot that does not fit beside them.
   *
   * @param reloadBytes the memory that a reload of the files must wait for
   */
  void releaseData(long sharedBytes, long reloadBytes) {
    port.logInfo(
        "Releasing " + keyspace.size() + " keys: the master's snapshot does not fit beside them");
    prepareReplacement(sharedBytes, false);
    releasedId = history.id();
    releasedOffset = offset();
    clear();
    released.release(reloadBytes);
    releaseListener.run();
  }

  private void clear() {
    keyspace.reset();
    history.adopt(ReplicationHistory.newId(random));
    history.epoch(0);
    log.restart(0);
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
  public void holdStream(boolean now) {
    replicaRole.hold(now);
  }

  // ---- state that commands check

  @Override
  public boolean isMaster() {
    return replicaRole.master() == null;
  }

  /** Whether a client's write must be refused because this is a replica. */
  public boolean isReadOnly() {
    return !isMaster() && settings.readOnly;
  }

  /** Whether there are fewer good replicas than {@code min-replicas-to-write} requires. */
  public boolean lacksReplicas() {
    if (!isMaster() || goodReplicas >= settings.minReplicasToWrite) {
      return false;
    }
    // Recount: a replica may have connected, or the setting may have changed.
    goodReplicas = replicas.goodReplicaCount(tickedAtMs);
    return goodReplicas < settings.minReplicasToWrite;
  }

  /** Whether data commands are refused with MASTERDOWN. */
  public boolean refusesStaleReads() {
    return !isMaster() && !settings.serveStaleData && !replicaRole.master().isUp();
  }

  // ---- master side

  /** Returns the handler for requests from current and prospective replicas. */
  public ReplicaRequests requests() {
    return requests;
  }

  private void onAck(ReplicationMessage.ReplicaAck ack, long nowMs) {
    if (!replicas.recordAck(ack, nowMs)) {
      return;
    }
    goodReplicas = settings.minReplicasToWrite > 0 ? replicas.goodReplicaCount(nowMs) : 0;
    waits.answered(ack.offset(), nowMs);
    waitAofTracker.waits().answered(ack.offset(), nowMs);
    acknowledgementListener.run();
  }

  /** Sets the listener that is called for each acknowledgment from a replica. */
  public void onAcknowledgement(Runnable listener) {
    acknowledgementListener = listener;
  }

  /** Returns the time of the last tick. */
  long tickedAtMs() {
    return tickedAtMs;
  }

  /** Asks the replicas to acknowledge their offsets. */
  public void requestAcks() {
    waits.ask();
    replicas.notifyLinks();
  }

  /** Returns the state of the FAILOVER command. */
  public ManualFailover failover() {
    return failover;
  }

  ReplicationPort port() {
    return port;
  }

  private void await(ReplicationMessage.AwaitReplicas wait, long nowMs) {
    int acknowledged = replicas.acknowledged(wait.offset());
    if (acknowledged >= wait.replicas() && wait.replyTo().isHeld(wait.offset())) {
      wait.replyTo().resolved(0, acknowledged);
    } else {
      waits.await(wait.replyTo(), wait.offset(), 0, wait.replicas(), wait.timeoutMs(), nowMs);
    }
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

  /** Applies a changed {@code repl-backlog-size}. */
  public void backlogResized() {
    log.resizeBacklog(settings.backlogBytes);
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

  // ---- accessors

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

  /**
   * Sets the master that this copy will follow after loading its data; empty if there is none or
   * loading has finished.
   */
  public void expectMaster(Optional<Endpoint> endpoint, long nowMs) {
    expected = endpoint.map(master -> new MasterView(master, nowMs));
  }

  /** Returns the master to report to clients: the current one, or else the expected one. */
  Optional<MasterView> reportedMaster() {
    return master().or(() -> expected);
  }

  @Override
  public SnapshotIdentity identity() {
    int database = isMaster() ? Math.max(0, log.selectedDatabase()) : replicaRole.streamDatabase();
    return new SnapshotIdentity(history.id(), log.offset(), database, history.epoch());
  }

  /** Returns the epoch of the current role; 0 if no sentinel assigned the role. */
  public long epoch() {
    return epoch;
  }

  /** Returns the epoch information that is sent to replicas. */
  MasterEpoch masterEpoch() {
    MasterEpoch own = new MasterEpoch(epoch, epochBeganAt, log.offset());
    return isMaster() ? own : replicaRole.masterEpoch(epoch);
  }

  /** Returns the run ID, 40 hexadecimal digits that identify this process. */
  public String runId() {
    return runId;
  }
}
