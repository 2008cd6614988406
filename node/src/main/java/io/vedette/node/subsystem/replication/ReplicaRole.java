package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.Durability;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;

/**
 * State machine for a shard copy that is a replica: manages the link to the master, reconnects, and
 * applies the received data.
 *
 * <pre>
 * (master) --begin--> connecting --Continued or Loaded--> streaming --Lost--> waiting to retry
 * waiting to retry --delay--> connecting            any --cut--> no link until begin
 * any --end--> (master)
 * </pre>
 *
 * <p>A snapshot is loaded beside the old data while both fit. Otherwise the old data is {@linkplain
 * Replication#isDataReleased released}.
 *
 * <p>Links are numbered, and events from all but the newest are ignored. The next link requests the
 * ignored data again, from the offset reached. Confined to the shard's thread.
 */
final class ReplicaRole {
  private static final long NEVER = Long.MAX_VALUE;
  private static final long ACK_PERIOD_MS = 1000;
  private static final long NOT_ASKED = -1;

  /** For how long the master is told of each piece after it asked for that. */
  private static final long EACH_MS = 1000;

  /** Tries that follow each other quickly: a new master may need a moment to know its role. */
  private static final int QUICK_TRIES = 40;

  private static final long QUICK_RETRY_MS = 50;
  private static final long RETRY_MS = 1000;

  /** The delay after a snapshot that is too large. It doubles, because each costs the master. */
  private static final long MIN_BACKOFF_MS = 5_000;

  private static final long MAX_BACKOFF_MS = 160_000;

  /** How long a resync pauses for the heap to shrink before it releases the old data. */
  private static final long MAX_NEAR_LIMIT_MS = 3_000;

  /** How often a resync gives way to those of other copies. The limit rules out a livelock. */
  private static final int MAX_POSTPONEMENTS = 8;

  private final Replication replication;
  private final Keyspace keyspace;
  private final ReleasedData released;
  private final StreamApplier applier;
  private final ReplicationLog log;
  private final ReplicationHistory history;

  /** Null at a master. */
  private MasterView master;

  /** The master as CLIENT knows it, of the newest link. */
  private Session session;

  private int linkNumber;
  private boolean linkCut;

  /** Whether the link has been told to read no further. */
  private boolean paused;

  /** Whether it is to read no further, however well the disk keeps up. */
  private boolean held;

  private boolean hasHistory;

  /** What the master told of its epoch at the handshake, until we have all that it had; or null. */
  private MasterEpoch behind;

  /** Tries since the stream flowed last. */
  private int tries;

  /** Why links were lost since then. */
  private final LinkErrorLogFilter errorLogFilter = new LinkErrorLogFilter();

  private SnapshotMemory memory = SnapshotMemory.UNLIMITED;
  private long backoffMs = MIN_BACKOFF_MS;
  private int postponements;

  /** Whether the next link waits until no other copy is loading a snapshot. */
  private boolean isPostponed;

  /** The last part of a snapshot that is paused near the memory limit; otherwise null. */
  private LinkEvent.Receiving stalledPart;

  private long stalledSinceMs;
  private long retryAtMs = NEVER;
  private long nextAckMs;
  private long eachUntilMs;

  /** The master is told when everything up to here is fsynced; -1: it did not ask. */
  private long fsyncAskedAt = NOT_ASKED;

  /** The last report that was sent on this link. */
  private PersistenceReport reported;

  ReplicaRole(
      Replication replication, Keyspace keyspace, ReleasedData released, StreamApplier applier) {
    this.replication = replication;
    this.keyspace = keyspace;
    this.released = released;
    this.applier = applier;
    this.log = replication.log();
    this.history = replication.history();
  }

  void setMemory(SnapshotMemory limit) {
    memory = limit;
  }

  /** The view of the master; null at a master. */
  MasterView master() {
    return master;
  }

  /** The database that the master's stream has selected. */
  int streamDatabase() {
    return applier.database();
  }

  /** Marks the local data as valid for a partial resync, regardless of which master wrote it. */
  void markHistoryValid() {
    hasHistory = true;
  }

  /** Called when the data and the log's position have been read from files. */
  void onRestored() {
    hasHistory = true;
    applier.restart(Math.max(0, log.selectedDatabase()));
  }

  boolean alreadyFollows(Endpoint endpoint) {
    return master != null && master.endpoint().equals(endpoint) && !linkCut;
  }

  /** Follows a master, in place of the one before or of being one. */
  void startFollowing(Endpoint endpoint, long nowMs) {
    if (master == null) {
      hasHistory |= log.offset() > 0;
      applier.restart(Math.max(0, log.selectedDatabase()));
    } else {
      disconnect();
    }
    log.keepBacklog();
    linkCut = false;
    tries = 0;
    backoffMs = MIN_BACKOFF_MS;
    postponements = 0;
    errorLogFilter.forget();
    master = new MasterView(endpoint, nowMs);
    connect();
  }

  /** Is a master from now on. */
  void stopFollowing() {
    disconnect();
    master = null;
  }

  private void connect() {
    released.cancelReload();
    if (released.isLoading()) {
      // The reloaded data would replace whatever the link has received by then.
      retryAtMs = 0;
      return;
    }
    paused = false;
    retryAtMs = NEVER;
    eachUntilMs = 0;
    fsyncAskedAt = NOT_ASKED;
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

  /** Ends the link, if any, and does not try again until told to follow. */
  void disconnect() {
    if (master == null) {
      return;
    }
    linkCut = true;
    linkNumber++;
    fsyncAskedAt = NOT_ASKED;
    retryAtMs = NEVER;
    stopCatchingUp();
    applier.dropUnfinished();
    applier.from(null);
    isPostponed = false;
    forgetSnapshot();
    master.cut();
    replication.port().disconnectFromMaster();
  }

  /** The same, and there are no data here to continue from. */
  void forget() {
    disconnect();
    hasHistory = false;
  }

  /**
   * Tries again, or tells the master our offset, when it is time. While the disk here does not keep
   * up, the stream is left to the sockets, and at last to the master's limit for replicas that lag.
   */
  void tick(long nowMs) {
    if (stalledPart != null) {
      checkMemory(stalledPart, nowMs);
      return;
    }
    pause();
    if (nowMs >= retryAtMs) {
      isPostponed = isPostponed && memory.reserve(0).otherSnapshotBytes() > 0;
      if (!isPostponed) {
        connect();
      }
    } else if (master.isUp() && !reportIfChanged(nowMs) && nowMs >= nextAckMs) {
      acknowledge(nowMs);
    }
  }

  /** Reads no further for now, or does again unless the disk cannot keep up. */
  void hold(boolean now) {
    if (held != now) {
      held = now;
      pause();
    }
  }

  private void pause() {
    if (master != null
        && paused
            != (held || stalledPart != null || replication.waitAofTracker().disk().holdsWrites())) {
      paused = !paused;
      replication.port().readFromMaster(!paused);
    }
  }

  /** A message of the link to the master. */
  void onLink(LinkEvent event, long nowMs) {
    if (master == null || event.linkNumber() != linkNumber) {
      if (event instanceof LinkEvent.Stream stream) {
        replication.port().recycle(stream.batch());
      }
      return;
    }
    switch (event) {
      case LinkEvent.Stream stream -> applyStream(stream, nowMs);
      case LinkEvent.Connected connected -> session = connected.master();
      case LinkEvent.Changed changed -> master.changed(changed.link(), nowMs);
      case LinkEvent.Receiving receiving -> receiving(receiving, nowMs);
      case LinkEvent.Loaded loaded -> loaded(loaded, nowMs);
      case LinkEvent.Continued continued -> continued(continued, nowMs);
      case LinkEvent.Lost lost -> {
        applier.dropUnfinished();
        applier.from(null);
        forgetSnapshot();
        if (errorLogFilter.isNews(lost.reason(), nowMs)) {
          replication
              .port()
              .logInfo("Link to master " + master.endpoint() + " down: " + lost.reason());
        }
        if (master.link() == MasterView.Link.SYNC) {
          // Each try costs the master a snapshot.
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
    replication.receivedFromMaster(log.offset() - reachedBefore);
    replication.replicas().notifyLinks();
    caughtUp();
    if (applier.takeAckEachRequested()) {
      eachUntilMs = nowMs + EACH_MS;
    }
    boolean wantsAck = applier.takeAcknowledgementWanted() || nowMs < eachUntilMs;
    if (wantsAck) {
      acknowledge(nowMs);
    }
    boolean wantsFsync = applier.takeFsyncWanted();
    if (wantsFsync) {
      fsyncAndAcknowledge(nowMs);
    }
    replication.port().onStreamApplied(commands, wantsAck || wantsFsync);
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

  private void acknowledge(long nowMs) {
    nextAckMs = nowMs + ACK_PERIOD_MS;
    replication.port().acknowledgeToMaster(log.offset(), fsyncedOffset());
  }

  /** Sends an acknowledgement with a persistence report, if that is new; returns whether it did. */
  private boolean reportIfChanged(long nowMs) {
    PersistenceReport report = replication.persistence().report().orElse(null);
    if (report == null || report.equals(reported)) {
      return false;
    }
    reported = report;
    nextAckMs = nowMs + ACK_PERIOD_MS;
    replication.port().reportToMaster(log.offset(), fsyncedOffset(), report);
    return true;
  }

  private long fsyncedOffset() {
    return Math.min(replication.waitAofTracker().durableOffset(), log.offset());
  }

  private void fsyncAndAcknowledge(long nowMs) {
    Durability disk = replication.waitAofTracker().disk();
    if (disk.isEnabled()) {
      // A file that cannot be synced now will cover the offset once it is repaired or replaced.
      fsyncAskedAt = log.offset();
      disk.requestSync(fsyncAskedAt);
    }
    if (!disk.canSync()) {
      // The master learns at least which offset was applied.
      acknowledge(nowMs);
    }
  }

  /**
   * Called when the fsynced offset advances or becomes unknown. Every step is reported until the
   * offset that the master asked for is reached, because with a slow disk the master asks again
   * before the previous request is satisfied.
   */
  void onFsynced(long offset, long nowMs) {
    if (fsyncAskedAt == NOT_ASKED) {
      return;
    }
    if (!replication.waitAofTracker().hasFile() || offset >= fsyncAskedAt) {
      fsyncAskedAt = NOT_ASKED;
    }
    acknowledge(nowMs);
  }

  private void receiving(LinkEvent.Receiving part, long nowMs) {
    replication.receivedFromMaster(part.totalBytes() - master.receivedSnapshotBytes());
    master.receivedSnapshot(part.totalBytes(), nowMs);
    checkMemory(part, nowMs);
  }

  private void checkMemory(LinkEvent.Receiving part, long nowMs) {
    SnapshotMemory.Room room = memory.reserve(part.size().loadedBytes());
    if (stalledPart == null) {
      stalledSinceMs = nowMs;
    }
    stalledPart = null;
    boolean mayWait = postponements < MAX_POSTPONEMENTS;
    switch (SnapshotFit.of(part.size(), room, released.isReleased(), mayWait)) {
      case FITS -> {}
      case NEAR_LIMIT -> {
        if (nowMs - stalledSinceMs < MAX_NEAR_LIMIT_MS) {
          stalledPart = part;
        } else {
          releaseData(part, room);
        }
      }
      case NEEDS_RELEASE -> releaseData(part, room);
      case TOO_LARGE -> rejectSnapshot(room, nowMs);
      case BLOCKED_BY_OTHERS -> postponeResync(nowMs);
    }
    pause();
  }

  private void releaseData(LinkEvent.Receiving part, SnapshotMemory.Room room) {
    // Data that has outgrown the limit must not wait for more memory than its release frees.
    long reloadBytes = Math.min(keyspace.memoryBytes(), room.freeBytes() + room.ownBytes());
    replication.releaseData(part.origin().sharedBytes(), reloadBytes);
    hasHistory = false;
  }

  private void forgetSnapshot() {
    stalledPart = null;
    if (!released.isLoading()) {
      memory.reserve(0);
    }
  }

  private void postponeResync(long nowMs) {
    disconnect();
    linkCut = false;
    isPostponed = true;
    postponements++;
    replication
        .port()
        .logInfo(
            "Full resync from "
                + master.endpoint()
                + " postponed until this node's other shard copies have loaded their snapshots");
    retryAtMs = nowMs + RETRY_MS;
    replication.failover().linkLost();
  }

  private void rejectSnapshot(SnapshotMemory.Room room, long nowMs) {
    disconnect();
    linkCut = false;
    replication
        .port()
        .logWarning(
            "Full resync from "
                + master.endpoint()
                + " failed: the master's data does not fit in the "
                + (Math.max(0, room.freeBytes() + room.ownBytes()) >> 20)
                + " MB available to this replica. Restart it with a higher maxmemory or memory"
                + " limit. Retrying in "
                + backoffMs / 1000
                + " s");
    released.reload();
    retryAtMs = nowMs + backoffMs;
    backoffMs = Math.min(2 * backoffMs, MAX_BACKOFF_MS);
    replication.failover().linkLost();
  }

  private void loaded(LinkEvent.Loaded loaded, long nowMs) {
    replication.prepareReplacement(loaded.origin().sharedBytes(), loaded.data().size() == 0);
    keyspace.adopt(loaded.data());
    forgetSnapshot();
    pause();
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
    backoffMs = MIN_BACKOFF_MS;
    postponements = 0;
    errorLogFilter.forget();
    master.upstream(origin.upstream());
    master.changed(MasterView.Link.CONNECTED, nowMs);
    applier.from(session);
    replication.failover().linkUp();
    reported = null;
    if (!reportIfChanged(nowMs)) {
      acknowledge(nowMs);
    }
  }

  /** Our data belong to the master's epoch once we have what came before it, see there. */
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
   * What this replica's own replicas are told of the epoch. While it lacks something that its
   * master had, they lack it too, and are told what the master said.
   *
   * @param ofRole epoch of the role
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
    return replication.handshake(
        replication.epoch(), SlotSet.NONE, hasHistory ? history.path(log.offset()) : "");
  }
}
