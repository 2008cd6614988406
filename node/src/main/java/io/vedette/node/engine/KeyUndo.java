package io.vedette.node.engine;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.RdbException;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Entry;
import io.vedette.store.keyspace.Frozen;
import io.vedette.store.keyspace.HashedBytes;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.ObjectEntry;
import io.vedette.store.keyspace.PartlyExpiring;
import io.vedette.store.keyspace.Value;
import io.vedette.store.type.Types;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What keys were before they were written, so that nothing of that need be left. Large values are
 * kept as views that share their content. Shard's thread only.
 */
final class KeyUndo {
  /** They change keys of other databases than their own. */
  private static final Set<String> FAR_REACHING = Set.of("move", "copy");

  /** How much was written at a moment. */
  record Mark(int keys, int sweeps) {}

  /**
   * One key.
   *
   * @param packed a copy of its entry, if that is all there is
   * @param copy of its value, with which it shares what does not change
   * @param frozen its value, if parts of that expire: a copy would take a step for each; all null:
   *     there was no such key
   */
  private record Before(
      Database database, byte[] key, byte[] packed, Value copy, Frozen frozen, long expiresAtMs) {}

  private final Keyspace keyspace;
  private final List<Before> before = new ArrayList<>();
  private final Set<HashedBytes> seen = new HashSet<>();
  private int seenDatabase;

  /** How many commands have changed more than the keys that they name. */
  private int sweeps;

  KeyUndo(Keyspace keyspace) {
    this.keyspace = keyspace;
  }

  /** Whether a command changes more than the keys that it names, which cannot be undone. */
  static boolean isSweeping(CommandSpec spec) {
    return spec.isWrite() && (spec.keySpecs().isEmpty() || FAR_REACHING.contains(spec.name()));
  }

  /** Forgets everything. */
  void clear() {
    sweeps = 0;
    if (!before.isEmpty()) {
      before.clear();
      seen.clear();
    }
  }

  /** What follows can be undone without what came before. */
  Mark mark() {
    seen.clear();
    return new Mark(before.size(), sweeps);
  }

  /** A write is about to be executed. */
  void note(CommandSpec spec, CommandBatch batch, int command, int database) {
    if (isSweeping(spec)) {
      sweeps++;
      return;
    }
    if (database != seenDatabase) {
      // A key may be noted twice then: the older note is put back last.
      seen.clear();
      seenDatabase = database;
    }
    for (int key : spec.keysIn(batch, command, 0)) {
      byte[] name = batch.copy(command, key, Integer.MAX_VALUE);
      if (seen.add(new HashedBytes(name))) {
        before.add(now(keyspace.database(database), name));
      }
    }
  }

  /** Whether everything since then can be undone. */
  boolean canUndo(Mark mark) {
    return sweeps == mark.sweeps;
  }

  private static Before now(Database database, byte[] key) {
    return switch (database.peek(key, 0, key.length)) {
      case null -> new Before(database, key, null, null, null, 0);
      case byte[] packed ->
          new Before(database, key, packed.clone(), null, null, Entry.expiresAtMs(packed));
      case ObjectEntry entry when !(entry.value() instanceof PartlyExpiring) ->
          new Before(database, key, null, entry.value().copy(), null, Entry.expiresAtMs(entry));
      case ObjectEntry entry ->
          new Before(database, key, null, null, entry.value().freeze(), Entry.expiresAtMs(entry));
      case Object other -> throw new IllegalStateException("an entry of " + other.getClass());
    };
  }

  /** Puts everything back as it was then. */
  void undo(Mark mark) {
    List<Before> since = before.subList(mark.keys, before.size());
    for (Before was : since.reversed()) {
      byte[] key = was.key;
      if (was.packed != null) {
        was.database.putMoved(was.packed, key, 0, key.length, was.expiresAtMs);
      } else if (was.copy != null || was.frozen != null) {
        Value value = was.copy != null ? was.copy : thaw(was.frozen);
        was.database.putValue(key, 0, key.length, value, was.expiresAtMs);
      } else {
        was.database.delete(key, 0, key.length);
      }
    }
    since.clear();
    seen.clear();
  }

  private Value thaw(Frozen frozen) {
    byte[] payload =
        DumpPayload.of(
            frozen.rdbType(),
            out -> {
              boolean more = true;
              while (more) {
                more = frozen.writeSome(out, Integer.MAX_VALUE);
              }
            });
    try {
      return (Value)
          DumpPayload.read(
              payload, 0, payload.length, type -> Types.decoder(type, keyspace.limits()));
    } catch (RdbException e) {
      throw new IllegalStateException("a value that was written just now", e);
    }
  }
}
