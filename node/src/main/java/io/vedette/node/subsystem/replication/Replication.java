package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ReplicatedCommandExecutor;
import io.vedette.node.engine.WriteStream;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.psync.Replconf;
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
 * <p>Call {@link #append} for every write, {@link #afterBatch} after each message, and {@link
 * #tick} at least every 100 ms and whenever it is requested through the {@link ReplicationPort}.
 * Times are monotonic milliseconds. Confined to the shard's thread.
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
  private final ReplicaSet replicas;
  private final ReplicaRole replicaRole;
  private final WaitTracker waits = WaitTracker.untilAcknowledged(this);
  private final ReplicaRequests requests = new ReplicaRequests(this);
  private final ManualFailover failover = new ManualFailover(this);
  private final WaitAofTracker waitAofTracker = new WaitAofTracker(this);
  private final ShardPersistence persistence = new ShardPersistence(this);
  private Consumer<Optional<Endpoint>> masterListener = master -> {};

  /** Epoch of the present role; 0 where no sentinel gave it. */
  private long epoch;

  /** Where the log was when this copy became the master in this epoch. */
  private long epochBeganAt;

  /** The history is a former process's: as a master we must branch off before we write. */
  private boolean restored;

  private Optional<MasterView> expected = Optional.empty();
  private LongConsumer inputListener = bytes -> {};
  private Runnable acknowledgementListener = () -> {};
  private Supplier<SlotSet> given = () -> SlotSet.NONE;
  private LongConsumer leavingListener = sharedBytes -> {};
  private int goodReplicas;
  private long tickedAtMs;
  private long lastPingMs;

  /**
   * Starts as a master with a history of its own, without any epoch.
   *
   * @param executor executes commands of a master's stream against the key space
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
    this.replicas = new ReplicaSet(settings, log, history, port, snapshots, random);
    replicas.onSlotSnapshot(this::announceToImporter);
    this.replicaRole = new ReplicaRole(this, keyspace, new StreamApplier(log, executor));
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

  /** Ends a message's handling: replicas get what is new, and are asked if somebody waits. */
  public void afterBatch() {
    waits.askIfDue();
    waitAofTracker.waits().askIfDue();
    replicas.wakeFeeds();
  }

  /** Does what time asks for. */
  public void tick(long nowMs) {
    tickedAtMs = nowMs;
    replicas.tick(replicaRole.streamDatabase(), isMaster(), nowMs);
    goodReplicas = settings.minReplicasToWrite > 0 ? replicas.goodReplicaCount(nowMs) : 0;
    waits.tick(nowMs);
    waitAofTracker.waits().tick(nowMs);
    failover.tick(nowMs);
    if (!isMaster()) {
      replicaRole.tick(nowMs);
    } else if (nowMs - lastPingMs >= settings.pingPeriodMs) {
      lastPingMs = nowMs;
      if (replicas.isFollowed()) {
        log.appendControl(PING);
        replicas.wakeFeeds();
      }
    }
  }

  /** What is fsynced, and who waits for it. */
  public WaitAofTracker waitAofTracker() {
    return waitAofTracker;
  }

  /** What the shard's copies have on disk. */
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
   * Tells one more listener of each later master, or that there is none because this copy is one.
   */
  public void onMasterChange(Consumer<Optional<Endpoint>> listener) {
    masterListener = masterListener.andThen(listener);
  }

  /** Has somebody count what the link to the master brings. */
  public void onInput(LongConsumer bytes) {
    inputListener = bytes;
  }

  /**
   * Has somebody hear that a master's snapshot is about to replace the data: the log and the files
   * still have what was written here. Told is up to where the master has the same, {@link
   * ReplicationHistory#UNKNOWN} if it does not know.
   */
  public void onLeavingHistory(LongConsumer sharedBytes) {
    leavingListener = sharedBytes;
  }

  void notifyLeavingHistory(long sharedBytes) {
    leavingListener.accept(sharedBytes);
  }

  void receivedFromMaster(long bytes) {
    inputListener.accept(bytes);
  }

  /**
   * Becomes the master, or stays it. Replicas are let go: they come back at once and learn the id
   * and the epoch of what they follow.
   *
   * @param inEpoch of the decision; 0 for an operator's
   */
  public void becomeMaster(long inEpoch) {
    boolean unchanged = isMaster() && inEpoch == epoch && !restored;
    epoch = inEpoch;
    history.epoch(Math.max(history.epoch(), inEpoch));
    replicaRole.markHistoryValid();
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
        masterListener.accept(Optional.empty());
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
   * Becomes a replica of that copy, or follows another one than before. Keeps data and history, and
   * continues from there where the master can.
   *
   * @param inEpoch of the decision; 0 for an operator's. A master of an older one is refused.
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
      waits.demoted();
      waitAofTracker.waits().demoted();
    }
    replicas.closeAll();
    port.logInfo("Replicating from master " + endpoint);
    masterListener.accept(Optional.of(endpoint));
    replicaRole.startFollowing(endpoint, nowMs);
  }

  /** Whether nobody has said yet what becomes of restored data. */
  boolean awaitsRole() {
    return restored;
  }

  /** Without anybody who decides: what was restored, if anything, is served as a master's. */
  public void resumeAsMaster() {
    if (restored) {
      becomeMaster(0);
    }
  }

  /** The key space holds a former process's data; until a role is taken none may change. */
  public void restore(RecoveredState.History from, long dataEpoch) {
    replicas.closeAll();
    keyspace.expiryPolicy(ExpiryPolicy.HIDE);
    restored = true;
    history.epoch(dataEpoch);
    if (from.isKnown()) {
      history.restore(from.id(), from.secondId(), from.secondOffset());
      log.restart(from.offsetBytes());
      log.setSelectedDatabase(from.database());
      replicaRole.markHistoryValid();
    }
  }

  /** Says which slots may be copied from here by those who want no others; none: at any time. */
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

  /** Whether somebody may copy these slots, so that the stream is made plain for that. */
  boolean mayExport(SlotSet slots) {
    return slots.isEmpty() || slots.without(given.get()).isEmpty();
  }

  /**
   * What this copy says to a master whose data it wants.
   *
   * @param knownEpoch that the master must have heard of; 0: any will do
   * @param slots whose keys it wants; empty: all
   * @param historyPath the histories that its data come from; empty if it has none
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
        knownEpoch,
        slots,
        historyPath);
  }

  /**
   * Ends the link to the master and deletes all data, with the history that they came from: whoever
   * is followed next sends everything.
   */
  public void discardData() {
    notifyLeavingHistory(ReplicationHistory.UNKNOWN);
    replicaRole.forget();
    replicas.closeAll();
    waitAofTracker.disk().historyReplaced();
    keyspace.reset();
    history.adopt(ReplicationHistory.newId(random));
    history.epoch(0);
    log.restart(0);
    epoch = 0;
    restored = false;
    port.logInfo("This copy was removed from its shard; deleted all local data");
  }

  /** Ends the link to the master, if any, and does not try again until told to follow. */
  public void cutLink() {
    replicaRole.disconnect();
  }

  @Override
  public void holdStream(boolean now) {
    replicaRole.hold(now);
  }

  /** A message of the link to the master. */
  public void onLink(LinkEvent event, long nowMs) {
    replicaRole.onLink(event, nowMs);
  }

  // ---- what commands must know

  @Override
  public boolean isMaster() {
    return replicaRole.master() == null;
  }

  /** Whether a client's write must be refused because this is a replica. */
  public boolean isReadOnly() {
    return !isMaster() && settings.readOnly;
  }

  /** Whether too few replicas follow closely for a write, {@code min-replicas-to-write}. */
  public boolean lacksReplicas() {
    if (!isMaster() || goodReplicas >= settings.minReplicasToWrite) {
      return false;
    }
    // One may have come since they were counted, or fewer be wanted.
    goodReplicas = replicas.goodReplicaCount(tickedAtMs);
    return goodReplicas < settings.minReplicasToWrite;
  }

  /** Whether commands on data are refused with MASTERDOWN. */
  public boolean refusesStaleReads() {
    return !isMaster() && !settings.serveStaleData && !replicaRole.master().isUp();
  }

  // ---- the master's end

  /** What peers ask that are, or become, replicas. */
  public ReplicaRequests requests() {
    return requests;
  }

  void acknowledged(long sessionId, Replconf.Acknowledge ack, long nowMs) {
    replicas.acknowledged(sessionId, ack, nowMs);
    goodReplicas = settings.minReplicasToWrite > 0 ? replicas.goodReplicaCount(nowMs) : 0;
    waits.answered(ack.appliedBytes(), nowMs);
    waitAofTracker.waits().answered(ack.appliedBytes(), nowMs);
    acknowledgementListener.run();
  }

  /** Has somebody hear of each word of a replica about how far it is. */
  public void onAcknowledgement(Runnable listener) {
    acknowledgementListener = listener;
  }

  /** When time was looked at last. */
  long tickedAtMs() {
    return tickedAtMs;
  }

  /** Has the replicas tell their offsets. */
  public void requestAcks() {
    waits.ask();
    replicas.wakeFeeds();
  }

  /** The coordinated failover of the FAILOVER command. */
  public ManualFailover failover() {
    return failover;
  }

  ReplicationPort port() {
    return port;
  }

  /** Has a client wait for replicas; it is told at once if nothing is left to wait for. */
  public void await(WaitRequest waiting, long offset, int count, long timeoutMs, long nowMs) {
    int acknowledged = replicas.acknowledged(offset);
    if (acknowledged >= count) {
      waiting.resolved(0, acknowledged);
    } else {
      waits.await(waiting, offset, 0, count, timeoutMs, nowMs);
    }
  }

  /** A connection is closed. */
  public void disconnected(long sessionId) {
    replicas.disconnected(sessionId);
    stopWaiting(waiting -> waiting.sessionId() == sessionId);
  }

  /** These wait for replicas and disks no more, and are told nothing. */
  public void stopWaiting(Predicate<WaitRequest> whom) {
    waits.forget(whom);
    waitAofTracker.waits().forget(whom);
  }

  /** A connection takes more bytes again. */
  public void writable(long sessionId) {
    replicas.writable(sessionId);
  }

  /** Puts a new backlog size into force. */
  public void backlogResized() {
    log.resizeBacklog(settings.backlogBytes);
  }

  @Override
  public boolean hasEverHadReplicas() {
    return replicas.partialResyncs() + replicas.fullResyncs() > 0 || !replicas.attached().isEmpty();
  }

  @Override
  public void onDurabilityChanged(long nowMs) {
    waitAofTracker.diskChanged(nowMs);
  }

  @Override
  public void onAofDisabled() {
    waitAofTracker.switchedOff();
  }

  // ---- what others read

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

  public ReplicaSet replicas() {
    return replicas;
  }

  /** The view of the master; empty at a master. */
  public Optional<MasterView> master() {
    return Optional.ofNullable(replicaRole.master());
  }

  /** Says whom it will follow once it has loaded its data; empty: nobody, or that is over. */
  public void expectMaster(Optional<Endpoint> endpoint, long nowMs) {
    expected = endpoint.map(master -> new MasterView(master, nowMs));
  }

  /** The master as everybody is told: one that is still expected counts as well. */
  Optional<MasterView> reportedMaster() {
    return master().or(() -> expected);
  }

  @Override
  public SnapshotIdentity identity() {
    int database = isMaster() ? Math.max(0, log.selectedDatabase()) : replicaRole.streamDatabase();
    return new SnapshotIdentity(history.id(), log.offset(), database, history.epoch());
  }

  /** Epoch of the present role; 0 where no sentinel gave it. */
  public long epoch() {
    return epoch;
  }

  /** What replicas are told of the epoch. */
  MasterEpoch masterEpoch() {
    MasterEpoch own = new MasterEpoch(epoch, epochBeganAt, log.offset());
    return isMaster() ? own : replicaRole.masterEpoch(epoch);
  }

  /** The 40 hexadecimal digits by which this process is known. */
  public String runId() {
    return runId;
  }
}
