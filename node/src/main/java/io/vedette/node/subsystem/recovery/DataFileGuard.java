package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.subsystem.snapshot.KnownSnapshots;
import io.vedette.protocol.rdb.CutFields;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.MigratingKeys;
import io.vedette.store.snapshot.ShardOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node whose data files do not match the slots of their shard, before the copy takes a
 * role. Confined to the shard's thread.
 *
 * <p>Keys of other shards' slots do not prove a mismatch: a copy's own files can predate a slot
 * migration, and direct clients can store any key before the first one. The check therefore depends
 * on who wrote the file:
 *
 * <table>
 *   <caption>Files that are accepted</caption>
 *   <tr><th>Writer</th><th>Condition</th></tr>
 *   <tr><td>a backup with {@link CutFields}</td><td>the same slots</td></tr>
 *   <tr><td>a copy, with a {@link ShardOrigin}</td><td>the same slots, or the same shard before a
 *       slot migration</td></tr>
 *   <tr><td>a copy, with only an epoch</td><td>none; earlier releases write these files</td></tr>
 *   <tr><td>any other, or one with other placement rules</td><td>no key outside the shard's slots</td></tr>
 * </table>
 *
 * <p>{@link KnownSnapshots} refines this for a snapshot. One that the copy saved or admitted is
 * accepted after any migration, and a migration does not excuse one that replaced it. Without that
 * record, and for an append-only file, the table alone applies.
 */
public final class DataFileGuard {
  private enum State implements ProtocolState<State> {
    /** No file is loaded, or the loaded file matches. */
    CLEAR,
    /** A file is loaded, but no topology is recent enough to check it against. */
    PENDING,
    REFUSED;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (next) {
        case PENDING -> true;
        case CLEAR -> this == PENDING;
        case REFUSED -> this == CLEAR;
      };
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final int MAX_RANGES_SHOWN = 8;

  private final String database;
  private final String shardName;
  private final Keyspace keyspace;
  private final Consumer<String> fail;

  private State state = State.CLEAR;
  private Topology topology = Topology.none();
  private Path file;
  private Optional<ShardOrigin> fileOrigin = Optional.empty();
  private String backupSlots;
  private String backupRules;
  private boolean hasEpoch;
  private Optional<String> identity = Optional.empty();
  private List<String> knownIdentities = List.of();

  /**
   * Creates a guard for one shard copy.
   *
   * @param fail stops the process with a message for the operator
   */
  public DataFileGuard(
      String database, String shardName, Keyspace keyspace, Consumer<String> fail) {
    this.database = database;
    this.shardName = shardName;
    this.keyspace = keyspace;
    this.fail = fail;
  }

  /** Checks the data that the key space has adopted at startup. Returns false if it is refused. */
  boolean admit(Path loadedFile, RecoveredState data) {
    file = loadedFile;
    fileOrigin = ShardOrigin.parse(data.fields().getOrDefault(ShardOrigin.FIELD, ""));
    backupSlots = data.fields().get(CutFields.SLOTS);
    backupRules = data.fields().getOrDefault(CutFields.PLACEMENT, "");
    identity = KnownSnapshots.identify(file);
    knownIdentities = identity.isPresent() ? KnownSnapshots.read(file) : List.of();
    hasEpoch = data.epoch() > 0;
    transitionTo(State.PENDING);
    return admit(topology);
  }

  /** Checks the loaded data against a topology. Returns false if the copy must not apply it. */
  public boolean admit(Topology next) {
    if (next.version().isNewerThan(topology.version())) {
      topology = next;
    }
    if (state == State.PENDING) {
      topology.shard(shardName).ifPresent(this::check);
    }
    return state != State.REFUSED;
  }

  /** Returns the origin for new files. Unchecked data keeps the origin that it was loaded with. */
  public Optional<ShardOrigin> origin() {
    return state != State.CLEAR
        ? fileOrigin
        : topology
            .shard(shardName)
            .map(shard ->
                new ShardOrigin(
                    database,
                    shardName,
                    shard.epoch(),
                    topology.handovers(),
                    shard.slots(),
                    topology.placement()));
  }

  private void check(Shard shard) {
    transitionTo(State.CLEAR);
    if (!isKnown() || topology.handovers() == 0) {
      // A standby changes its slots before its data, and checks the data against the archive.
      if (topology.site().role().ownsStreams()) {
        checkSlots(shard);
      }
    } else if (fileOrigin.filter(origin -> isAheadOfTopology(origin, shard)).isPresent()) {
      transitionTo(State.PENDING);
    }
    if (state == State.CLEAR && identity.isPresent()) {
      try {
        KnownSnapshots.admit(file, identity.get());
      } catch (IOException e) {
        LOG.warn("Could not record that {} was loaded: {}", file, e.toString());
      }
    }
  }

  private boolean isKnown() {
    return identity.filter(knownIdentities::contains).isPresent();
  }

  private boolean isSameShard(ShardOrigin origin) {
    return origin.database().equals(database) && origin.shard().equals(shardName);
  }

  /**
   * Whether the file is newer than the topology, which may come from a sentinel that has missed a
   * slot migration.
   */
  private boolean isAheadOfTopology(ShardOrigin origin, Shard shard) {
    return isSameShard(origin)
        && origin.handovers() > topology.handovers()
        && origin.epoch() > shard.epoch();
  }

  private void checkSlots(Shard shard) {
    if (backupSlots != null) {
      if (!backupSlots.equals(shard.slots().toString())) {
        refuse("it is a backup of " + describe(backupSlots), shard);
      } else if (!backupRules.equals(topology.placement().toString())) {
        checkKeys(shard);
      }
    } else if (fileOrigin.isPresent()) {
      checkOrigin(fileOrigin.get(), shard);
    } else if (!hasEpoch) {
      checkKeys(shard);
    }
  }

  private void checkKeys(Shard shard) {
    long foreignKeys = countKeysOutside(shard.slots());
    if (foreignKeys > 0) {
      refuse(foreignKeys + " of its " + keyspace.size() + " keys are in other slots", shard);
    }
  }

  private void checkOrigin(ShardOrigin origin, Shard shard) {
    boolean isSameShard = isSameShard(origin);
    boolean hasSameSlots = origin.slots().equals(shard.slots());
    if (hasSameSlots && origin.placement().equals(topology.placement())
        || isSameShard && knownIdentities.isEmpty() && origin.handovers() < topology.handovers()) {
      return;
    }
    if (isAheadOfTopology(origin, shard)) {
      transitionTo(State.PENDING);
      return;
    }
    if (hasSameSlots) {
      // A shard without slots deletes whatever it has loaded.
      if (!shard.slots().isEmpty()) {
        checkKeys(shard);
      }
      return;
    }
    refuse(
        (isSameShard ? "" : "it belongs to " + origin.shard() + " of '" + origin.database() + "'; ")
            + "it was written for "
            + describe(origin.slots().toString()),
        shard);
  }

  /** Walks all keys in one step. Only a file from outside the cluster needs this. */
  private long countKeysOutside(SlotSet own) {
    SlotSet others = SlotSet.even(0, 1).without(own);
    if (others.isEmpty()) {
      return 0;
    }
    keyspace
        .migration()
        .set(new MigratingKeys(topology.placement(), others, MigratingKeys.Fate.MISPLACED));
    keyspace.migration().continueCount(() -> 0, Long.MAX_VALUE);
    long keys = keyspace.migration().keyCount();
    keyspace.migration().set(null);
    return keys;
  }

  private void refuse(String mismatch, Shard shard) {
    transitionTo(State.REFUSED);
    fail.accept(
        "can't load "
            + file
            + ": "
            + mismatch
            + ", but "
            + shardName
            + " owns "
            + describe(shard.slots().toString())
            + ". Move it out of the node's directory, start the cluster, and load the data with"
            + " 'vedette restore', which sends each key to its shard");
  }

  private static String describe(String slots) {
    String[] ranges = slots.split(",");
    if (ranges.length > MAX_RANGES_SHOWN) {
      return "slots " + ranges[0] + " and " + (ranges.length - 1) + " more ranges";
    }
    return slots.isEmpty() ? "no slots" : "slots " + slots;
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
