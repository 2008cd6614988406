package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ReloadableFiles;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.engine.execution.ReplicatedCommandExecutor;
import io.vedette.node.engine.propagation.WriteStream.HoldReason;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.common.Downstream;
import io.vedette.node.subsystem.replication.common.HandshakeSettings;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.LocalPersistence;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.PsyncDecision;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.node.subsystem.replication.common.Takeover;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * State machine for a shard copy that is a replica: manages the link to the master, reconnects, and
 * applies the received data.
 *
 * <pre>
 * DISCONNECTED --startFollowing--> LINKED          any --disconnect--> DISCONNECTED
 * LINKED --link lost or snapshot rejected--> RETRYING --delay--> LINKED
 * DISCONNECTED --openFeed--> LINKED (a relay, which never connects by itself)
 * LINKED --postponeResync--> POSTPONED --other copies have loaded--> LINKED
 * </pre>
 *
 * <p>A snapshot is loaded beside the old data while both fit. Otherwise the old data is released.
 *
 * <p>Links are numbered, and events from all but the newest are ignored. The next link requests the
 * ignored data again, from the offset reached. Confined to the shard's thread.
 */
public final class ReplicaRole {
  private enum State implements ProtocolState<State> {
    /** No link, and no retry until {@link ReplicaRole#startFollowing}. */
    DISCONNECTED,
    /** A link exists; {@link MasterView#link} has its progress. */
    LINKED,
    RETRYING,
    /** The retry also waits until no other copy is loading a snapshot. */
    POSTPONED;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (next) {
        case DISCONNECTED, RETRYING -> true;
        case LINKED -> this != LINKED;
        case POSTPONED -> this == DISCONNECTED;
      };
    }
  }

  private static final long MAX_IDLE_MS = 1000;

  private final ReplicationState copy;
  private final ReplicationPort port;
  private final Downstream replicas;
  private final Takeover takeover;
  private final LocalPersistence persistence;
  private final Keyspace keyspace;
  private final DataReplacement replacement;
  private final ReleasedData released;
  private final ResyncMemory memory;
  private final AckSender acks;
  private final StreamApplier applier;
  private final EpochCatchUp catchUp;
  private final ReplicationLog log;
  private final ReplicationHistory history;

  /** The newest link's entry in CLIENT LIST. */
  private Session session;

  private State state = State.DISCONNECTED;
  private int linkNumber;
  private boolean wantsSnapshot;

  /** Whether the link has been told to stop reading. */
  private boolean isPaused;

  /** The shard's reasons to stop reading the master's stream. */
  private final Set<HoldReason> holds = EnumSet.noneOf(HoldReason.class);

  private final ReconnectSchedule retries = new ReconnectSchedule();
  private final LinkErrorLogFilter errorLogFilter = new LinkErrorLogFilter();

  public ReplicaRole(
      ReplicationState copy,
      ReplicationPort port,
      Downstream replicas,
      Takeover takeover,
      LocalPersistence persistence,
      Keyspace keyspace,
      ReplicatedCommandExecutor executor,
      RandomGenerator random) {
    this.copy = copy;
    this.port = port;
    this.replicas = replicas;
    this.takeover = takeover;
    this.persistence = persistence;
    this.keyspace = keyspace;
    this.log = copy.log();
    this.history = copy.history();
    this.applier = new StreamApplier(log, executor);
    this.catchUp = new EpochCatchUp(copy, port, applier);
    this.replacement = new DataReplacement(copy, port, replicas, applier, keyspace, random);
    this.released = replacement.released();
    this.memory = new ResyncMemory(this, keyspace, replacement);
    this.acks = new AckSender(copy, port, persistence);
  }

  /** Sets the memory that limits a full resync, and the files that restore released data. */
  public void limitFullResyncs(SnapshotMemory limit, ReloadableFiles files) {
    released.connect(limit, files);
    memory.setMemory(limit);
  }

  public EpochCatchUp catchUp() {
    return catchUp;
  }

  public ReleasedData released() {
    return released;
  }

  /** Adopts the history of data that was read from files. */
  public void adoptHistory(RecoveredState.History from, long dataEpoch) {
    replacement.adoptHistory(from, dataEpoch);
  }

  /** Disconnects from the master, and deletes the data and its history. */
  public void discardData(boolean mayBeUnique) {
    replacement.prepareDiscard(mayBeUnique);
    disconnect();
    replacement.clear();
  }

  /** Frees the data and the log, after an action whose writes reach no file and no replica. */
  public void releaseData(long sharedBytes, Runnable beforeClear) {
    replacement.releaseData(sharedBytes, memory.reloadBytes(), beforeClear);
  }

  private MasterView master() {
    return copy.master();
  }

  /** The database that the master's stream has selected. */
  public int streamDatabase() {
    return applier.database();
  }

  public boolean alreadyFollows(Endpoint endpoint) {
    return state != State.DISCONNECTED && master().endpoint().equals(endpoint);
  }

  public void startFollowing(MasterView master) {
    if (!copy.isReplica()) {
      copy.setHasHistory(copy.hasHistory() || log.offset() > 0);
      applier.restart(Math.max(0, log.selectedDatabase()));
    } else {
      disconnect();
    }
    wantsSnapshot = false;
    log.keepBacklog();
    retries.onNewMaster();
    memory.resetBackoff();
    errorLogFilter.forget();
    copy.setMaster(master);
    connect();
  }

  /**
   * Replaces the data by a snapshot of the present master. The copy keeps its history until that
   * has arrived, so a failover meanwhile still finds its writes.
   */
  public void forceFullResync() {
    disconnect();
    wantsSnapshot = true;
    connect();
  }

  private boolean offersHistory() {
    return copy.hasHistory() && !wantsSnapshot;
  }

  /** Whether the link leads to a fenced copy instead of a master. */
  public boolean isCatchingUp() {
    return state != State.DISCONNECTED && master().isFenced();
  }

  public void stopFollowing() {
    disconnect();
    copy.setMaster(null);
  }

  /**
   * Starts a link on which a relay receives the archive, in place of the present one. Returns its
   * number; empty while the copy waits for memory.
   */
  public OptionalInt openFeed() {
    if (released.isReloadPending() || state == State.RETRYING || state == State.POSTPONED) {
      return OptionalInt.empty();
    }
    disconnect();
    transitionTo(State.LINKED);
    session = null;
    return OptionalInt.of(linkNumber);
  }

  /** Whether the events of a link are still applied. */
  public boolean isLinked(int number) {
    return state == State.LINKED && number == linkNumber;
  }

  /** Whether the link must not deliver more data for now. */
  public boolean isPaused() {
    return isPaused;
  }

  private void connect() {
    if (copy.isRelay()) {
      // A sentinel opens the next link.
      transitionTo(State.DISCONNECTED);
      return;
    }
    released.cancelReload();
    if (released.isLoading()) {
      // Wait for the reload, which would overwrite whatever a new link had received.
      transitionTo(State.RETRYING);
      retries.scheduleAt(0);
      return;
    }
    transitionTo(State.LINKED);
    isPaused = false;
    acks.reset();
    catchUp.stop();
    linkNumber++;
    port.connectToMaster(
        new MasterTarget(
            linkNumber,
            master().endpoint(),
            handshakeSettings(),
            offersHistory() ? history.id() : PsyncDecision.NO_HISTORY,
            offersHistory() ? log.offset() + 1 : -1,
            takeover.isTakingOver(),
            copy.settings().timeoutMs));
  }

  /** Disconnects from the master, and does not reconnect until told to follow one. */
  public void disconnect() {
    if (!copy.isReplica()) {
      return;
    }
    transitionTo(State.DISCONNECTED);
    linkNumber++;
    acks.reset();
    catchUp.stop();
    applier.dropUnfinished();
    applier.from(null);
    memory.forgetSnapshot();
    master().cut();
    port.disconnectFromMaster();
  }

  /** Reconnects or acknowledges when that is due. */
  public void tick(long nowMs) {
    if (memory.isStalled()) {
      memory.recheckStalled(nowMs);
      updateReading();
      return;
    }
    updateReading();
    if (isRetryDue(nowMs)) {
      connect();
    } else if (master().isUp()) {
      acks.tick(nowMs);
    }
  }

  /** Returns when the next acknowledgment is due, if the link needs nothing else. */
  public long idleUntilMs() {
    return master().isUp() && !isPaused ? acks.nextAckMs() : TickPacer.BUSY;
  }

  /**
   * Returns whether this replica is syncing or has received input recently, or is itself the cause
   * of the master's silence.
   */
  public boolean isReplicating(long nowMs) {
    // A master has nothing to send while its clients wait for this replica's disk.
    boolean isDelaying = isPaused || copy.storedOffset() < log.offset();
    return copy.isReplica()
        && (state == State.POSTPONED
            || master().link() == MasterView.Link.SYNC
            || master().isUp() && (isDelaying || master().idleMs(nowMs) < MAX_IDLE_MS));
  }

  private boolean isRetryDue(long nowMs) {
    return switch (state) {
      case DISCONNECTED, LINKED -> false;
      case RETRYING -> retries.isDue(nowMs);
      case POSTPONED -> retries.isDue(nowMs) && !memory.isAnotherCopyLoading();
    };
  }

  public void hold(HoldReason reason, boolean isHeld) {
    if (isHeld ? holds.add(reason) : holds.remove(reason)) {
      updateReading();
    }
  }

  /**
   * Pauses or resumes reading from the master (backpressure). If this replica lags too far as a
   * result, the master disconnects it.
   */
  private void updateReading() {
    boolean mustPause = !holds.isEmpty() || memory.isStalled() || copy.disk().pausesReplication();
    if (copy.isReplica() && isPaused != mustPause) {
      isPaused = mustPause;
      port.readFromMaster(!isPaused);
    }
  }

  public void onFsynced(long offset, long nowMs) {
    acks.onFsynced(offset, nowMs);
  }

  public void onStored(long nowMs) {
    acks.onStored(nowMs);
  }

  public void onLink(LinkEvent event, long nowMs) {
    if (!copy.isReplica() || event.linkNumber() != linkNumber) {
      if (event instanceof LinkEvent.Stream stream) {
        port.recycle(stream.batch());
      }
      return;
    }
    switch (event) {
      case LinkEvent.Stream stream when stream.batch().size() == 0 -> {
        master().received(nowMs);
        port.recycle(stream.batch());
      }
      case LinkEvent.Stream stream -> applyStream(stream, nowMs);
      case LinkEvent.Connected connected -> session = connected.master();
      case LinkEvent.Changed changed -> master().changed(changed.link(), nowMs);
      case LinkEvent.Receiving receiving -> receiving(receiving, nowMs);
      case LinkEvent.Loaded loaded -> loaded(loaded, nowMs);
      case LinkEvent.Continued continued -> continued(continued, nowMs);
      case LinkEvent.Lost lost -> {
        applier.dropUnfinished();
        applier.from(null);
        memory.forgetSnapshot();
        if (errorLogFilter.tryRecordError(lost.reason(), nowMs)) {
          port.logInfo("Link to master " + master().endpoint() + " down: " + lost.reason());
        }
        if (master().link() == MasterView.Link.SYNC) {
          retries.onFullResyncFailed();
        }
        master().changed(MasterView.Link.CONNECT, nowMs);
        transitionTo(State.RETRYING);
        port.requestTick(retries.scheduleNext(nowMs));
        takeover.onLinkLost();
      }
    }
  }

  private void applyStream(LinkEvent.Stream stream, long nowMs) {
    master().received(nowMs);
    long reachedBefore = log.offset();
    int commands = stream.batch().size();
    ExpiryPolicy before = keyspace.expiryPolicy(ExpiryPolicy.KEEP);
    String unsupported;
    try {
      unsupported = applier.apply(stream.batch());
    } finally {
      keyspace.expiryPolicy(before);
      port.recycle(stream.batch());
    }
    countInput(log.offset() - reachedBefore);
    replicas.notifyLinks();
    catchUp.onApplied();
    boolean isMasterWaiting = acks.answerRequests(applier, nowMs);
    port.onStreamApplied(commands, isMasterWaiting);
    long saveOffset = applier.takeSaveWantedOffset();
    if (saveOffset != StreamApplier.NO_SAVE) {
      persistence.saveUpTo(saveOffset);
    }
    if (unsupported != null) {
      disconnect();
      port.logInfo(
          "Stopped replicating from "
              + master().endpoint()
              + ": it sent the unsupported command '"
              + unsupported
              + "'");
    }
  }

  private void receiving(LinkEvent.Receiving part, long nowMs) {
    countInput(part.totalBytes() - master().receivedSnapshotBytes());
    master().receivedSnapshot(part.totalBytes(), nowMs);
    memory.checkMemory(part, nowMs);
    updateReading();
  }

  private void countInput(long bytes) {
    for (ReplicationListener listener : copy.listeners()) {
      listener.onInputFromMaster(bytes);
    }
  }

  void postponeResync(long nowMs) {
    disconnect();
    transitionTo(State.POSTPONED);
    retries.scheduleAt(nowMs + ReconnectSchedule.RETRY_MS);
    port.logInfo(
        "Full resync from "
            + master().endpoint()
            + " postponed until this node's other shard copies have loaded their snapshots");
    takeover.onLinkLost();
  }

  void rejectSnapshot(long availableBytes, long delayMs, long nowMs) {
    disconnect();
    transitionTo(State.RETRYING);
    retries.scheduleAt(nowMs + delayMs);
    port.logWarning(
        "Full resync from "
            + master().endpoint()
            + " failed: the master's data does not fit in the "
            + (availableBytes >> 20)
            + " MB available to this replica. Restart it with a higher memory limit or"
            + " -Xmx. Retrying in "
            + delayMs / 1000
            + " s");
    released.reload();
    takeover.onLinkLost();
  }

  private void loaded(LinkEvent.Loaded loaded, long nowMs) {
    replacement.prepareReplacement(loaded.origin().sharedBytes(), loaded.data().size() == 0);
    keyspace.adopt(loaded.data());
    wantsSnapshot = false;
    memory.forgetSnapshot();
    updateReading();
    SnapshotIdentity identity = loaded.identity();
    history.adopt(identity.replicationId());
    log.restart(identity.offsetBytes());
    applier.restart(identity.database());
    linkUp(loaded.origin(), nowMs);
    port.logInfo("Loaded " + keyspace.size() + " keys from master, offset " + log.offset());
  }

  private void continued(LinkEvent.Continued continued, long nowMs) {
    String id = continued.replicationId();
    if (id != null && !id.equals(history.id())) {
      history.branch(id, log.offset());
      replicas.closeAll();
      copy.disk().historyChanged();
    }
    linkUp(continued.origin(), nowMs);
    // A relay gets a new link for each cut.
    if (!copy.isRelay()) {
      port.logInfo("Partial resynchronization with master from offset " + log.offset());
    }
  }

  private void linkUp(LinkEvent.Origin origin, long nowMs) {
    copy.setHasHistory(true);
    catchUp.start(origin.epoch());
    retries.onLinkUp();
    memory.resetBackoff();
    errorLogFilter.forget();
    master().upstream(origin.upstream());
    master().changed(MasterView.Link.CONNECTED, nowMs);
    applier.from(session);
    takeover.onLinkUp();
    acks.onLinkUp(nowMs);
  }

  private HandshakeSettings handshakeSettings() {
    HandshakeSettings settings =
        copy.settings()
            .handshake(
                copy.runId(),
                copy.epoch(),
                Optional.empty(),
                offersHistory() ? history.path(log.offset()) : "");
    // The link outlasts later fences, so it must not count as a vote if its source becomes a
    // master.
    return master().isFenced() ? settings.withoutNode() : settings;
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
