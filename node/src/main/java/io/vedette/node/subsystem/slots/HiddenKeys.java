package io.vedette.node.subsystem.slots;

import io.vedette.control.message.SlotMoveProgress;
import io.vedette.control.message.SlotMoveProgress.Stage;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.replication.Checkpoint;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.store.keyspace.table.MigratingKeys;
import io.vedette.store.keyspace.table.MigratingKeys.Fate;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the local keys of migrating slots: counts them, hides them from clients while another
 * shard owns them, and has the master delete them when they are no longer needed. Confined to the
 * shard's thread.
 */
final class HiddenKeys {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final ShardCopyContext copy;
  private final BooleanSupplier scriptPaused;
  private final Replication replication;
  private final SlotMigrationState moving;
  private final UnownedKeyCleaner cleaner;
  private final BackgroundScheduler.Job countJob;

  /** Deletes keys of slots that are neither owned nor migrating; null while idle. */
  private UnownedKeyCleaner rest;

  /**
   * Whether the data may contain keys of other shards. A snapshot can be older than the deletion
   * that ended a move, and a promoted replica may not have received that deletion.
   */
  private boolean mayHaveStaleKeys = true;

  /** Whether the loaded data has yet to be checked for keys of other shards that remain visible. */
  private boolean mayHaveMisplacedKeys;

  /** Whether the hidden keys have been logged since {@link #mayHaveStaleKeys} was set. */
  private boolean hasLoggedStaleKeys;

  private long exchanges;
  private boolean wasReplica;

  /**
   * Persists the deletion of imported keys if the database's first slot migration was canceled.
   * Null otherwise.
   */
  private Checkpoint deletion;

  private boolean counting;

  /** The migrations whose leftover keys are being deleted. */
  private List<TopologyVersion> cleaned = List.of();

  private long cleanedEpoch;

  /** The stream offset of the last deletion; -1 until it is known. */
  private long cleanOffset;

  HiddenKeys(
      ShardCopyContext copy,
      SlotMigrationState moving,
      Replication replication,
      BooleanSupplier scriptPaused) {
    this.copy = copy;
    this.scriptPaused = scriptPaused;
    this.replication = replication;
    this.moving = moving;
    this.countJob =
        copy.background().newJob(BackgroundScheduler.Kind.SLOT_SCAN, this::continueCount);
    this.cleaner = new UnownedKeyCleaner(copy, replication, scriptPaused);
  }

  /** Called when the topology or the copy's role changes. */
  void onTopology() {
    checkForStaleData();
    copy.keyspace().migration().set(present());
    List<SlotMove> toClean = replication.isReplica() ? List.of() : moving.toClean();
    List<TopologyVersion> names = toClean.stream().map(SlotMove::since).toList();
    long epoch = moving.shard().map(Shard::epoch).orElse(0L);
    if (names.isEmpty()) {
      cleaner.stop();
      deletion = null;
    } else if (!names.equals(cleaned) || epoch != cleanedEpoch) {
      cleanOffset = -1;
      deletion = null;
      cleaner.begin(toClean.stream().map(SlotMove::slots).reduce(SlotSet.NONE, SlotSet::with));
    }
    cleanStaleKeys(epoch != cleanedEpoch);
    cleaned = names;
    cleanedEpoch = epoch;
    count();
  }

  /** Deletes stale keys, including those left by a removed shard of the same name. */
  private void cleanStaleKeys(boolean isAppointed) {
    SlotSet own = moving.shard().map(Shard::slots).orElse(SlotSet.NONE);
    boolean isMaster = !replication.isReplica() && moving.shard().isPresent();
    boolean begins =
        (isAppointed && own.isEmpty() || mayHaveStaleKeys) && copy.keyspace().size() > 0;
    if (rest != null && (!isMaster || rest.isDone())) {
      stopStaleKeyCleanup();
    }
    if (isMaster && (begins || rest != null)) {
      stopStaleKeyCleanup();
      rest = new UnownedKeyCleaner(copy, replication, scriptPaused);
      rest.begin(SlotSet.even(0, 1).without(own).without(moving.hidden()));
    }
  }

  private void stopStaleKeyCleanup() {
    if (rest == null) {
      return;
    }
    if (rest.keysDeleted() > 0) {
      copy.keyspace()
          .dropped()
          .record("keys in slots that other shards own", rest.keysDeleted() + " in total");
    }
    rest.stop();
    rest = null;
  }

  /** Starts a search for stale keys after a full resynchronization or a promotion. */
  private void checkForStaleData() {
    long current = copy.keyspace().listeners().exchanges();
    mayHaveStaleKeys |= wasReplica && (current != exchanges || !replication.isReplica());
    exchanges = current;
    wasReplica = replication.isReplica();
    // Until slots have moved, the keys of other shards are those that direct clients have stored.
    if (moving.shard().isPresent() && !moving.topology().hasMoved()) {
      mayHaveMisplacedKeys |= mayHaveStaleKeys;
      mayHaveStaleKeys = false;
    }
    // Skip the count of misplaced keys during a migration, which needs the keyspace's only per-slot
    // key counter.
    mayHaveMisplacedKeys =
        mayHaveMisplacedKeys && moving.topology().moves().isEmpty() && !otherSlots().isEmpty();
    hasLoggedStaleKeys &= mayHaveStaleKeys;
  }

  private SlotSet otherSlots() {
    return moving
        .shard()
        .map(shard -> SlotSet.even(0, 1).without(shard.slots()))
        .orElse(SlotSet.NONE);
  }

  private SlotSet hiddenSlots() {
    return (mayHaveStaleKeys || followsMigrations()) && moving.shard().isPresent()
        ? otherSlots()
        : moving.hidden();
  }

  /**
   * Whether the primary's migrations, which a standby's topology lacks, may add keys at any time.
   */
  private boolean followsMigrations() {
    return !moving.topology().site().role().ownsStreams() && moving.topology().hasMoved();
  }

  private MigratingKeys present() {
    KeyPlacement placement = moving.topology().placement();
    SlotSet hidden = hiddenSlots();
    if (!hidden.isEmpty()) {
      boolean arrives = moving.arriving().isPresent();
      Fate leftOver = moving.hidden().isEmpty() ? Fate.STALE : Fate.LEFT;
      return new MigratingKeys(placement, hidden, arrives ? Fate.ARRIVING : leftOver);
    }
    if (mayHaveMisplacedKeys || moving.countsMisplacedKeys()) {
      return new MigratingKeys(placement, otherSlots(), Fate.MISPLACED);
    }
    return moving.leaving().isEmpty()
        ? null
        : new MigratingKeys(placement, moving.leaving(), Fate.LEAVING);
  }

  /** Stops counting the keys that no longer need a count. */
  void updateCountedSlots() {
    copy.keyspace().migration().set(present());
  }

  /** Does periodic work, and recounts the keys if the data has been replaced. */
  void tick() {
    if (rest != null && rest.isDone()) {
      stopStaleKeyCleanup();
    }
    checkForStaleData();
    if ((mayHaveStaleKeys || mayHaveMisplacedKeys) && moving.shard().isPresent()) {
      copy.keyspace().migration().set(present());
      count();
      if (!counting) {
        onForeignKeysCounted(copy.keyspace().migration().keyCount());
        copy.keyspace().migration().set(present());
      }
    }
    if (!moving.hidden().isEmpty() || !moving.leaving().isEmpty() || moving.countsMisplacedKeys()) {
      count();
    }
    if (deletion != null) {
      deletion.tick();
    }
  }

  /** Whether there are no keys to count, hide or delete. */
  boolean isIdle() {
    return rest == null
        && deletion == null
        && !mayHaveStaleKeys
        && !mayHaveMisplacedKeys
        && !moving.countsMisplacedKeys()
        && moving.hidden().isEmpty()
        && moving.leaving().isEmpty();
  }

  private void onForeignKeysCounted(long keys) {
    String shard = moving.shard().orElseThrow().name();
    if (keys > 0 && mayHaveMisplacedKeys) {
      LOG.warn(
          "{} holds {} keys in slots that other shards own. Only direct clients of this shard can"
              + " read them, and they prevent a reshard",
          shard,
          keys);
    } else if (keys > 0 && !hasLoggedStaleKeys) {
      LOG.warn("{} hides {} keys in slots that other shards own", shard, keys);
      hasLoggedStaleKeys = true;
    }
    mayHaveMisplacedKeys = false;
    mayHaveStaleKeys &= keys > 0;
  }

  private void count() {
    if (!counting) {
      continueCount();
    }
  }

  private void continueCount() {
    counting =
        !copy.keyspace()
            .migration()
            .continueCount(copy.clock()::monotonicNs, BackgroundScheduler.SLICE_NS);
    if (counting) {
      countJob.request();
    }
  }

  /** Returns the master's cleanup progress. */
  List<SlotMoveProgress> progress() {
    boolean isClean = checkClean();
    return cleaned.stream()
        .map(move ->
            new SlotMoveProgress(
                move,
                isClean ? Stage.CLEAN : Stage.DELETING,
                copy.keyspace().migration().keyCount(),
                0,
                -1,
                deletion == null ? "" : deletion.problemReason()))
        .toList();
  }

  /**
   * Whether the master and its connected replicas have deleted the keys. A disconnected replica
   * does not delay the move: it deletes the keys itself if it is promoted.
   */
  private boolean checkClean() {
    if (!cleaner.isDone()) {
      return false;
    }
    if (cleanOffset < 0) {
      cleanOffset = replication.writtenOffset();
      // Persist the deletion if no slot has ever moved: after a restart, imported keys could not be
      // distinguished from keys that direct clients stored here.
      boolean hasSlots = moving.shard().filter(shard -> !shard.slots().isEmpty()).isPresent();
      if (hasSlots && !moving.topology().hasMoved()) {
        deletion = new Checkpoint(copy, replication);
      }
    }
    return replication.replicas().offsets().haveAllAcknowledged(cleanOffset)
        && (deletion == null || deletion.isComplete());
  }

  /** Reports the INFO fields of a running slot migration. */
  void report(StatsSink out) {
    if (!moving.hidden().isEmpty() || !moving.leaving().isEmpty()) {
      out.count("moving_slots_hidden", moving.hidden().size())
          .count("moving_slots_leaving", moving.leaving().size())
          .count("moving_keys", copy.keyspace().migration().keyCount())
          .count("moving_keys_deleted", cleaner.keysDeleted());
    }
  }
}
