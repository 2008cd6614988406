package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.engine.propagation.WriteStream.HoldReason;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.util.EnumSet;
import java.util.Set;

/**
 * State machine for a shard copy that is a replica: manages the link to the master, reconnects, and
 * applies the received data.
 *
 * <pre>
 * DISCONNECTED --startFollowing--> LINKED          any --disconnect--> DISCONNECTED
 * LINKED --link lost or snapshot rejected--> RETRYING --delay--> LINKED
 * LINKED --postponeResync--> POSTPONED --other copies have loaded--> LINKED
 * </pre>
 *
 * <p>A snapshot is loaded beside the old data while both fit. Otherwise the old data is {@linkplain
 * Replication#isDataReleased released}.
 *
 * <p>Links are numbered, and events from all but the newest are ignored. The next link requests the
 * ignored data again, from the offset reached. Confined to the shard's thread.
 */
final class ReplicaRole {
  private enum State {
    /** No link, and no retry until {@link ReplicaRole#startFollowing}. */
    DISCONNECTED,
    /** A link exists; {@link MasterView#link} has its progress. */
    LINKED,
    RETRYING,
    /** The retry also waits until no other copy is loading a snapshot. */
    POSTPONED
  }

  /** The first retries are quick, because a new master may not know its role yet. */
  private static final int QUICK_TRIES = 40;

  private static final long QUICK_RETRY_MS = 50;
  private static final long RETRY_MS = 1000;
  private static final long MAX_IDLE_MS = 1000;

  private final Replication replication;
  private final Keyspace keyspace;
  private final DataReplacement replacement;
  private final ReleasedData released;
  private final ResyncMemory memory;
  private final AckSender acks;
  private final StreamApplier applier;
  private final ReplicationLog log;
  private final ReplicationHistory history;

  private MasterView master;

  /** The newest link's entry in CLIENT LIST. */
  private Session session;

  private State state = State.DISCONNECTED;
  private int linkNumber;

  /** Whether the link has been told to stop reading. */
  private boolean isPaused;

  /** Whether the shard has asked to stop reading, regardless of disk and memory. */
  private final Set<HoldReason> holds = EnumSet.noneOf(HoldReason.class);

  private boolean hasHistory;

  /** The master's epoch at the handshake; null once this replica has caught up with it. */
  private MasterEpoch behind;

  /** The connection attempts since the link was last up. */
  private int tries;

  private final LinkErrorLogFilter errorLogFilter = new LinkErrorLogFilter();

  private long retryAtMs;

  ReplicaRole(
      Replication replication,
      Keyspace keyspace,
      DataReplacement replacement,
      StreamApplier applier) {
    this.replication = replication;
    this.keyspace = keyspace;
    this.replacement = replacement;
    this.released = replacement.released();
    this.memory = new ResyncMemory(this, keyspace, replacement);
    this.acks = new AckSender(replication);
    this.applier = applier;
    this.log = replication.log();
    this.history = replication.history();
  }

  void setMemory(SnapshotMemory limit) {
    memory.setMemory(limit);
  }

  /** Sets whether the local data is valid for a partial resync, whichever master wrote it. */
  void setHasHistory(boolean isValid) {
    hasHistory = isValid;
  }

  /** Returns null unless this copy is a replica. */
  MasterView master() {
    return master;
  }

  /** The database that the master's stream has selected. */
  int streamDatabase() {
    return applier.database();
  }

  /** Called when the data and the log's position have been read from files. */
  void onRestored() {
    hasHistory = true;
    applier.restart(Math.max(0, log.selectedDatabase()));
  }

  boolean alreadyFollows(Endpoint endpoint) {
    return state != State.DISCONNECTED && master.endpoint().equals(endpoint);
  }

  void startFollowing(Endpoint endpoint, long nowMs) {
    if (master == null) {
      hasHistory |= log.offset() > 0;
      applier.restart(Math.max(0, log.selectedDatabase()));
    } else {
      disconnect();
    }
    log.keepBacklog();

    tries = 0;
    memory.resetBackoff();
    errorLogFilter.forget();
    master = new MasterView(endpoint, nowMs);
    connect();
  }

  void stopFollowing() {
    disconnect();
    master = null;
  }

  private void connect() {
    released.cancelReload();
    if (released.isLoading()) {
      // Wait for the reload, which would overwrite whatever a new link had received.
      state = State.RETRYING;
      retryAtMs = 0;
      return;
    }
    state = State.LINKED;
    isPaused = false;
    acks.reset();
    stopCatchingUp();
    linkNumber++;
    replication
        .port()
        .connectToMaster(
            new MasterTarget(
                linkNumber,
                master.endpoint(),
                handshakeSettings(),
                hasHistory ? history.id() : PsyncDecision.NO_HISTORY,
                hasHistory ? log.offset() + 1 : -1,
                replication.failover().isTakingOver(),
                replication.settings().timeoutMs));
  }

  /** Disconnects from the master, and does not reconnect until told to follow one. */
  void disconnect() {
    if (master == null) {
      return;
    }
    state = State.DISCONNECTED;
    linkNumber++;
    acks.reset();
    stopCatchingUp();
    applier.dropUnfinished();
    applier.from(null);

    memory.forgetSnapshot();
    master.cut();
    replication.port().disconnectFromMaster();
  }

  /** Reconnects or acknowledges when that is due. */
  void tick(long nowMs) {
    if (memory.isStalled()) {
      memory.recheckStalled(nowMs);
      updateReading();
      return;
    }
    updateReading();
    if (isRetryDue(nowMs)) {
      connect();
    } else if (master.isUp()) {
      acks.tick(nowMs);
    }
  }

  /** Returns when the next acknowledgment is due, if the link needs nothing else. */
  long idleUntilMs() {
    return master.isUp() && !isPaused ? acks.nextAckMs() : TickPacer.BUSY;
  }

  /** Returns whether input arrives, or this replica has a reason of its own to receive none. */
  boolean isReplicating(long nowMs) {
    return master != null
        && (state == State.POSTPONED
            || master.link() == MasterView.Link.SYNC
            || master.isUp() && (isPaused || master.idleMs(nowMs) < MAX_IDLE_MS));
  }

  private boolean isRetryDue(long nowMs) {
    return switch (state) {
      case DISCONNECTED, LINKED -> false;
      case RETRYING -> nowMs >= retryAtMs;
      case POSTPONED -> nowMs >= retryAtMs && !memory.isAnotherCopyLoading();
    };
  }

  void hold(HoldReason reason, boolean isHeld) {
    if (isHeld ? holds.add(reason) : holds.remove(reason)) {
      updateReading();
    }
  }

  /**
   * Pauses or resumes reading from the master (backpressure). If this replica lags too far as a
   * result, the master disconnects it.
   */
  private void updateReading() {
    boolean mustPause =
        !holds.isEmpty() || memory.isStalled() || replication.waitAofTracker().disk().holdsWrites();
    if (master != null && isPaused != mustPause) {
      isPaused = mustPause;
      replication.port().readFromMaster(!isPaused);
    }
  }

  void onFsynced(long offset, long nowMs) {
    acks.onFsynced(offset, nowMs);
  }

  void onLink(LinkEvent event, long nowMs) {
    if (master == null || event.linkNumber() != linkNumber) {
      if (event instanceof LinkEvent.Stream stream) {
        replication.port().recycle(stream.batch());
      }
      return;
    }
    switch (event) {
      case LinkEvent.Stream stream when stream.batch().size() == 0 -> {
        master.received(nowMs);
        replication.port().recycle(stream.batch());
      }
      case LinkEvent.Stream stream -> applyStream(stream, nowMs);
      case LinkEvent.Connected connected -> session = connected.master();
      case LinkEvent.Changed changed -> master.changed(changed.link(), nowMs);
      case LinkEvent.Receiving receiving -> receiving(receiving, nowMs);
      case LinkEvent.Loaded loaded -> loaded(loaded, nowMs);
      case LinkEvent.Continued continued -> continued(continued, nowMs);
      case LinkEvent.Lost lost -> {
        applier.dropUnfinished();
        applier.from(null);
        memory.forgetSnapshot();
        if (errorLogFilter.isNews(lost.reason(), nowMs)) {
          replication
              .port()
              .logInfo("Link to master " + master.endpoint() + " down: " + lost.reason());
        }
        if (master.link() == MasterView.Link.SYNC) {
          // Skip the quick retries, because each attempt makes the master produce a snapshot.
          tries = Math.max(tries, QUICK_TRIES);
        }
        master.changed(MasterView.Link.CONNECT, nowMs);
        retryLater(nowMs);
        replication.failover().linkLost();
      }
    }
  }

  private void retryLater(long nowMs) {
    long delayMs = tries++ < QUICK_TRIES ? QUICK_RETRY_MS : RETRY_MS;
    state = State.RETRYING;
    retryAtMs = nowMs + delayMs;
    replication.port().requestTick(delayMs);
  }

  private void applyStream(LinkEvent.Stream stream, long nowMs) {
    master.received(nowMs);
    long reachedBefore = log.offset();
    int commands = stream.batch().size();
    ExpiryPolicy before = keyspace.expiryPolicy(ExpiryPolicy.KEEP);
    String unsupported;
    try {
      unsupported = applier.apply(stream.batch());
    } finally {
      keyspace.expiryPolicy(before);
      replication.port().recycle(stream.batch());
    }
    countInput(log.offset() - reachedBefore);
    replication.replicas().notifyLinks();
    caughtUp();
    boolean isMasterWaiting = acks.answerRequests(applier, nowMs);
    replication.port().onStreamApplied(commands, isMasterWaiting);
    long saveOffset = applier.takeSaveWantedOffset();
    if (saveOffset != StreamApplier.NO_SAVE) {
      replication.persistence().saveUpTo(saveOffset);
    }
    if (unsupported != null) {
      disconnect();
      replication
          .port()
          .logInfo(
              "Stopped replicating from "
                  + master.endpoint()
                  + ": it sent the unsupported command '"
                  + unsupported
                  + "'");
    }
  }

  private void receiving(LinkEvent.Receiving part, long nowMs) {
    countInput(part.totalBytes() - master.receivedSnapshotBytes());
    master.receivedSnapshot(part.totalBytes(), nowMs);
    memory.checkMemory(part, nowMs);
    updateReading();
  }

  private void countInput(long bytes) {
    for (ReplicationListener listener : replication.listeners()) {
      listener.onInputFromMaster(bytes);
    }
  }

  void postponeResync(long nowMs) {
    disconnect();
    state = State.POSTPONED;
    retryAtMs = nowMs + RETRY_MS;
    replication
        .port()
        .logInfo(
            "Full resync from "
                + master.endpoint()
                + " postponed until this node's other shard copies have loaded their snapshots");
    replication.failover().linkLost();
  }

  void rejectSnapshot(long availableBytes, long delayMs, long nowMs) {
    disconnect();
    state = State.RETRYING;
    retryAtMs = nowMs + delayMs;
    replication
        .port()
        .logWarning(
            "Full resync from "
                + master.endpoint()
                + " failed: the master's data does not fit in the "
                + (availableBytes >> 20)
                + " MB available to this replica. Restart it with a higher maxmemory or memory"
                + " limit. Retrying in "
                + delayMs / 1000
                + " s");
    released.reload();
    replication.failover().linkLost();
  }

  private void loaded(LinkEvent.Loaded loaded, long nowMs) {
    replacement.prepareReplacement(loaded.origin().sharedBytes(), loaded.data().size() == 0);
    keyspace.adopt(loaded.data());
    memory.forgetSnapshot();
    updateReading();
    SnapshotIdentity identity = loaded.identity();
    history.adopt(identity.replicationId());
    log.restart(identity.offsetBytes());
    applier.restart(identity.database());
    linkUp(loaded.origin(), nowMs);
    replication
        .port()
        .logInfo("Loaded " + keyspace.size() + " keys from master, offset " + log.offset());
  }

  private void continued(LinkEvent.Continued continued, long nowMs) {
    String id = continued.replicationId();
    if (id != null && !id.equals(history.id())) {
      history.branch(id, log.offset());
      replication.replicas().closeAll();
      replication.waitAofTracker().disk().historyChanged();
    }
    linkUp(continued.origin(), nowMs);
    replication.port().logInfo("Partial resynchronization with master from offset " + log.offset());
  }

  private void linkUp(LinkEvent.Origin origin, long nowMs) {
    hasHistory = true;
    catchUp(origin.epoch());
    tries = 0;
    memory.resetBackoff();
    errorLogFilter.forget();
    master.upstream(origin.upstream());
    master.changed(MasterView.Link.CONNECTED, nowMs);
    applier.from(session);
    replication.failover().linkUp();
    acks.onLinkUp(nowMs);
  }

  /**
   * Starts to catch up with a master. The data counts as belonging to the master's epoch once this
   * replica reaches the offset at which that epoch began.
   */
  private void catchUp(MasterEpoch epoch) {
    behind = epoch;
    if (epoch.epoch() > history.epoch()) {
      applier.whenReached(epoch.sinceBytes(), () -> enter(epoch.epoch()));
    }
    caughtUp();
  }

  private void enter(long epoch) {
    history.epoch(epoch);
    replication.waitAofTracker().disk().historyChanged();
  }

  private void caughtUp() {
    if (behind != null && log.offset() >= behind.reachedBytes()) {
      behind = null;
      replication.port().synced();
    }
  }

  /**
   * Returns the epoch information for sub-replicas. Until this replica has caught up, they lack the
   * same data, and get its master's information.
   */
  MasterEpoch masterEpoch(long ofRole) {
    return behind != null
        ? behind
        : new MasterEpoch(Math.min(ofRole, history.epoch()), log.offset(), log.offset());
  }

  private void stopCatchingUp() {
    behind = null;
    applier.forgetMilestone();
  }

  private HandshakeSettings handshakeSettings() {
    return replication
        .settings()
        .handshake(
            replication.runId(),
            replication.epoch(),
            SlotSet.NONE,
            hasHistory ? history.path(log.offset()) : "");
  }
}
