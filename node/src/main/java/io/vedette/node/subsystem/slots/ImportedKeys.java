package io.vedette.node.subsystem.slots;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.node.engine.propagation.ChunkedWrite;
import io.vedette.node.engine.propagation.KeyRestoreEffect;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.log.MigrationMark;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.script.ScriptReplication;
import io.vedette.store.type.string.StringBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Applies keys and writes from the source of a slot migration to this shard's keyspace and
 * replication stream, so that they are replicated and persisted. Clients are not notified, and keys
 * do not expire by the local clock during these writes. Confined to the shard's thread.
 */
final class ImportedKeys {
  /**
   * The most keys that {@link #tryPutBack} may scan at first, which limits how long it blocks the
   * shard.
   */
  static final int MAX_SCANNED_KEYS = 100_000;

  private static final byte[] UNLINK = ascii("UNLINK");
  private static final byte[] SET = ascii("SET");
  private static final byte[] PXAT = ascii("PXAT");

  private final Keyspace keyspace;
  private final WriteStream stream;
  private final ReplicationStreamExecutor executor;

  /** Imported writes count as changes, so that save points apply to them. */
  private final CopyStats stats;

  private long scanLimit = MAX_SCANNED_KEYS;

  ImportedKeys(ShardCopyContext copy, WriteStream stream) {
    this.keyspace = copy.keyspace();
    this.stats = copy.stats();
    this.stream = stream;
    this.executor =
        new ReplicationStreamExecutor(keyspace, copy.commands(), copy.server(), copy.clock());
  }

  private static byte[] ascii(String word) {
    return word.getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Moves a key from the source's loaded snapshot into this shard's keyspace. Returns false if the
   * snapshot does not hold the key.
   */
  boolean take(Database from, byte[] key) {
    Object entry = from.remove(key, 0, key.length);
    if (entry == null) {
      return false;
    }
    long expiresAtMs = Entry.expiresAtMs(entry);
    int database = from.index();
    if (StringBytes.isString(entry)) {
      StringBytes bytes = StringBytes.of(entry);
      byte[] value =
          Arrays.copyOfRange(bytes.array(), bytes.offset(), bytes.offset() + bytes.length());
      if (expiresAtMs == Database.NO_EXPIRY) {
        stream.appendCommand(database, SET, key, value);
      } else {
        stream.appendCommand(database, SET, key, value, PXAT, decimal(expiresAtMs));
      }
    } else {
      KeyRestoreEffect.append(stream, database, key, entry);
    }
    keyspace.database(database).putMoved(entry, key, 0, key.length, expiresAtMs);
    stats.recordChanges(1);
    return true;
  }

  private static byte[] decimal(long number) {
    return ascii(Long.toString(number));
  }

  /** Runs a step of the import and marks its writes, which a replay of lost writes must skip. */
  void runMarked(Runnable step) {
    long startOffset = stream.offset();
    step.run();
    MigrationMark.append(stream.log(), startOffset);
  }

  boolean hasDatabase(int index) {
    return executor.hasDatabase(index);
  }

  /** Executes a command of the source's stream and appends it to this shard's stream. */
  void execute(CommandBatch batch, int command, int database) {
    executor.executeWithoutExpiry(batch, command, database);
    stats.recordChanges(1);
    int start = batch.rawStart(command);
    int end = batch.rawEnd(command);
    if (start == end) {
      ReplyBuffer encoded = new ReplyBuffer();
      encoded.array(batch.argumentCount(command));
      for (int i = 0; i < batch.argumentCount(command); i++) {
        encoded.bulk(batch, command, i);
      }
      stream.append(database, encoded.bytes(), 0, encoded.size());
    } else {
      batch.visit(start, end, new ChunkedWrite(stream, database));
    }
  }

  /** Adds a script of the other shard to the script cache, and passes it to replicas and files. */
  void takeScript(CachedScript script) {
    if (ScriptReplication.learn(keyspace.scripts(), script)) {
      byte[] scriptUpdate = ScriptReplication.of(script);
      stream.log().appendRaw(scriptUpdate, 0, scriptUpdate.length);
    }
  }

  void takeSubscribedProxies(CommandBatch batch, int command) {
    keyspace.subscribedProxies().apply(batch, command);
  }

  /** Replaces this shard's function libraries. */
  void takeLibraries(Keyspace from) {
    if (keyspace.libraries().size() > 0) {
      execute(List.of(ascii("FUNCTION"), ascii("FLUSH")));
    }
    for (String name : from.libraries().names()) {
      execute(List.of(ascii("FUNCTION"), ascii("LOAD"), from.libraries().source(name)));
    }
  }

  void execute(List<byte[]> words) {
    CommandBatch command = new CommandBatch();
    command.addCommand(words);
    execute(command, 0, 0);
  }

  /**
   * Undoes {@link #take} for all keys of the slots in the given databases. Returns false, without a
   * change, if that would take too long.
   */
  boolean tryPutBack(SlotSet slots, int[] databases, Keyspace to) {
    List<Database> affected =
        Arrays.stream(databases).mapToObj(keyspace::existing).filter(Objects::nonNull).toList();
    if (affected.stream().mapToLong(Database::size).sum() > scanLimit) {
      // The import restarts now. Raise the limit, or periodic flushes would restart the import
      // forever.
      scanLimit *= 2;
      return false;
    }
    ExpiryPolicy policy = keyspace.expiryPolicy(ExpiryPolicy.KEEP);
    for (Database database : affected) {
      List<byte[]> keys = new ArrayList<>();
      database.forEach(entry -> keys.add(Entry.copyKey(entry)));
      keys.removeIf(key -> !slots.contains(placement().slotOf(key)));
      for (byte[] key : keys) {
        Object entry = database.remove(key, 0, key.length);
        to.database(database.index()).putMoved(entry, key, 0, key.length, Entry.expiresAtMs(entry));
        stream.appendCommand(database.index(), UNLINK, key);
      }
    }
    keyspace.expiryPolicy(policy);
    return true;
  }

  KeyPlacement placement() {
    return keyspace.placement();
  }
}
