package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.propagation.KeyRestoreEffect;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.transaction.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the operations for each participant while the coordinator executes a transaction.
 *
 * <p>The effect of a command that accessed one participant's keys goes to that participant as it
 * is. A command that accessed keys of several shards cannot be repeated on any of them, so each
 * gets the new values of its keys instead, unless the command has written one effect per key.
 */
final class EffectRouter implements ShippedKeys, KeyspaceEvents.Filter {
  /**
   * The commands that need only a key's existence and type, so that its value need not be shipped.
   */
  private static final Set<String> NEED_NO_VALUE = Set.of("del", "unlink", "exists", "type");

  private final TransactionContext context;
  private final TransactionSteps steps;
  private final RemoteKeyspace remote;
  private final Set<String> fullShards;
  private final Map<String, List<Operation>> operations = new LinkedHashMap<>();

  /** The memory that the values in each participant's operations take once they are decoded. */
  private final Map<String, Long> decodedBytes = new HashMap<>();

  private final MemoryReservation memory;
  private final long inputBytes;
  private long bytes;

  /** The listed keys that this run has deleted, so that their values no longer matter. */
  private final Set<DatabaseKey> deleted = new HashSet<>();

  /**
   * The databases that this run has flushed. All their keys are known to be absent on other shards.
   */
  private final BitSet flushed = new BitSet();

  // The state of the running command.
  private final Set<String> accessedShards = new LinkedHashSet<>();
  private final Set<DatabaseKey> writtenKeys = new LinkedHashSet<>();
  private Execution running;

  /**
   * Starts with no operations.
   *
   * @param fullShards the participants that are out of memory
   * @param memory grows with the operations
   */
  EffectRouter(
      TransactionContext context,
      TransactionSteps steps,
      RemoteKeyspace remote,
      Set<String> fullShards,
      MemoryReservation memory) {
    this.memory = memory;
    this.inputBytes = ValueShipping.reservationBytes(remote.values());
    this.context = context;
    this.steps = steps;
    this.remote = remote;
    this.fullShards = fullShards;
  }

  /** Returns the operations by participant. */
  Map<String, List<Operation>> operations() {
    return operations;
  }

  /** Returns the size that a participant must reserve for its operations; 0 if it is small. */
  long reservationBytes(String shard) {
    long encoded = 0;
    for (Operation operation : operations.get(shard)) {
      encoded += operation.commands().length;
    }
    long size =
        Math.max(encoded, MemoryReservation.ofDecoded(decodedBytes.getOrDefault(shard, 0L)));
    return memory.isFree(size) ? 0 : size;
  }

  /** Adds a step that its shard executes by itself. */
  void addStep(TransactionStep step) {
    checkMemory(step.shard(), step.spec());
    add(step.shard(), false, step.database(), step.encode());
  }

  @Override
  public boolean contains(DatabaseKey key) {
    return remote.contains(key) || flushed.get(key.database()) && !context.owns(key.name());
  }

  @Override
  public boolean isUsable(DatabaseKey key) {
    if (flushed.get(key.database())) {
      return true;
    }
    return remote.listedOnly().contains(key)
        ? NEED_NO_VALUE.contains(running.spec().name()) || deleted.contains(key)
        : remote.contains(key);
  }

  @Override
  public Set<KeyQuery> queries() {
    return steps.queries();
  }

  @Override
  public boolean isAnswered(KeyQuery query) {
    return flushed.get(query.database()) || steps.queries().contains(query);
  }

  @Override
  public long uncountedKeys(int database) {
    Keyspace keyspace = context.copy.keyspace();
    // DBSIZE leaves out the keys of migrating slots, even if they were shipped here.
    long hidden =
        context.speculation.undo().shippedKeys().stream()
            .filter(key -> key.database() == database)
            .map(DatabaseKey::bytes)
            .filter(key -> keyspace.migration().hides(key, 0, key.length))
            .filter(key -> keyspace.database(database).peek(key, 0, key.length) != null)
            .count();
    return hidden + (flushed.get(database) ? 0 : remote.unshippedCount(database));
  }

  @Override
  public void beginCommand(Execution command) {
    running = command;
    if (command.spec().isWrite()) {
      command.markSpansShards();
    }
    accessedShards.clear();
    writtenKeys.clear();
  }

  @Override
  public void onAccess(DatabaseKey key, boolean isWrite) {
    accessedShards.add(ownerOf(key));
    if (isWrite) {
      writtenKeys.add(key);
      if (remote.listedOnly().contains(key)) {
        deleted.add(key);
      }
    }
  }

  private String ownerOf(DatabaseKey key) {
    return contains(key) ? steps.ownerOf(key.name()) : context.shard();
  }

  @Override
  public boolean forward(Execution x) {
    int database = x.session().db();
    if (x.spec().isForAllKeys()) {
      forwardFlush(x);
      return false;
    }
    String first = accessedShards.isEmpty() ? context.shard() : accessedShards.iterator().next();
    if (accessedShards.size() <= 1 && first.equals(context.shard())) {
      return false;
    }
    writtenKeys.forEach(key -> checkMemory(ownerOf(key), x.spec()));
    if (x.hasEffectsPerKey()) {
      forwardPerKey(x);
      return true;
    }
    // A command can change data without producing a replicated effect, as XREADGROUP does with
    // delivery counts. The keys' new values are sent in that case.
    byte[] effect = accessedShards.size() == 1 ? effectOf(x) : new byte[0];
    if (effect.length > 0) {
      add(first, true, database, effect);
    } else {
      long estimate = ValueShipping.memoryBytes(x.keyspace(), writtenKeys);
      if (!tryReserve(bytes + Math.min(estimate, TransactionErrors.MAX_SHIPPED_BYTES))) {
        return true;
      }
      for (DatabaseKey key : writtenKeys) {
        KeyValue value = KeyRestoreEffect.read(x.keyspace(), key);
        decodedBytes.merge(
            ownerOf(key), ValueShipping.memoryBytes(x.keyspace(), List.of(key)), Long::sum);
        add(ownerOf(key), true, key.database(), value.toCommand());
      }
    }
    return true;
  }

  private void forwardFlush(Execution x) {
    int database = x.session().db();
    if (x.spec().name().equals("flushall")) {
      flushed.set(0, x.keyspace().databases());
    } else {
      flushed.set(database);
    }
    for (String shard : steps.shardsWithSlots()) {
      if (!shard.equals(context.shard())) {
        add(shard, true, database, effectOf(x));
      }
    }
  }

  /** Sends each effect to the owner of its key, which alone knows what events it causes. */
  private void forwardPerKey(Execution x) {
    int database = x.session().db();
    CommandBatch effects = InternalCommands.parse(effectOf(x));
    x.effects().clear();
    for (int i = 0; i < effects.size(); i++) {
      String owner =
          ownerOf(
              new DatabaseKey(
                  database, effects.bytes(), effects.offset(i, 1), effects.length(i, 1)));
      byte[] effect = Arrays.copyOfRange(effects.bytes(), effects.rawStart(i), effects.rawEnd(i));
      add(
          owner,
          true,
          database,
          owner.equals(context.shard()) ? effect : CommitAnnotations.withOwnEvents(effect));
    }
  }

  private byte[] effectOf(Execution x) {
    if (x.hasOwnEffects()) {
      return x.effects().written().toByteArray();
    }
    // The replication stream uses a renamed command's original name.
    String name = context.copy.commands().originalName(x.spec());
    RespArrayBuilder words =
        name == null ? new RespArrayBuilder().add(x.copy(0)) : new RespArrayBuilder().add(name);
    for (int i = 1; i < x.argumentCount(); i++) {
      words.add(x.copy(i));
    }
    return words.toBytes();
  }

  @Override
  public void forwardExpiry(DatabaseKey key, byte[] command) {
    // A read-only transaction holds only shared locks, which do not allow a deletion.
    if (steps.isWrite()) {
      add(ownerOf(key), true, key.database(), command);
    }
  }

  @Override
  public boolean intercepts(EventClass ofClass, String event, int database, byte[] key) {
    DatabaseKey name = new DatabaseKey(database, key, 0, key.length);
    if (!contains(name)) {
      return false;
    }
    if (running != null && running.hasEffectsPerKey()) {
      // The owner publishes the event when it applies the effect.
      return true;
    }
    // A read-only transaction does not delete an expired key on its owner. The owner publishes the
    // event when it deletes the key itself.
    if (steps.isWrite() || ofClass == EventClass.KEY_MISS) {
      operations
          .computeIfAbsent(ownerOf(name), _ -> new ArrayList<>())
          .add(CommitAnnotations.event(event, database, key));
    }
    return true;
  }

  private void checkMemory(String shard, CommandSpec spec) {
    if (fullShards.contains(shard) && spec.has(CommandFlag.DENYOOM)) {
      fail(CommandPreconditions.OOM);
    }
  }

  private void add(String shard, boolean isEffect, int database, byte[] commands) {
    bytes += commands.length;
    if (bytes > TransactionErrors.MAX_SHIPPED_BYTES) {
      fail(TransactionErrors.TOO_LARGE);
      return;
    }
    if (!tryReserve(bytes)) {
      return;
    }
    if (shard.equals(context.shard())) {
      context.stream.append(database, commands, 0, commands.length);
    } else {
      operations
          .computeIfAbsent(shard, _ -> new ArrayList<>())
          .add(new Operation(isEffect, database, commands));
    }
  }

  private boolean tryReserve(long outputBytes) {
    boolean isReserved = memory.tryCover(inputBytes + outputBytes);
    if (!isReserved) {
      fail(MemoryReservation.REFUSAL);
    }
    return isReserved;
  }

  private void fail(String error) {
    context.speculation.fail(error);
  }
}
