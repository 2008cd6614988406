package io.vedette.store.type.dump;

import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.command.WorkingMemory;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.DroppedData;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.table.AccessClock;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.keyspace.value.ValueType;

/** Implements RESTORE, which sets a key from a DUMP payload of Vedette or Redis. */
final class RestoreCommand {
  private static final int KEY = 1;
  private static final int TTL = 2;
  private static final int PAYLOAD = 3;
  private static final int FIRST_OPTION = 4;
  private static final int MAX_FREQUENCY = 255;

  /** Payloads up to this size are not worth recompressing. */
  private static final int MAX_PLAIN_BYTES = 64 * 1024;

  private static final String BAD_DATA = "ERR Bad data format";

  /** Looks up the decoder for an RDB type. */
  @FunctionalInterface
  interface Decoders {
    /** Null for a type that cannot be read. */
    RdbDecoder of(int type, PackedLimits limits);
  }

  private record Options(boolean replace, boolean absolute, long idleSeconds, long frequency) {}

  private final Decoders decoders;

  RestoreCommand(Decoders decoders) {
    this.decoders = decoders;
  }

  void restore(Execution x) {
    Options options = options(x);
    Database db = x.db();
    if (!options.replace && db.peek(x.bytes(), x.offset(KEY), x.length(KEY)) != null) {
      throw new CommandError("BUSYKEY Target key name already exists.");
    }
    long ttl = x.integer(TTL);
    if (ttl < 0) {
      throw new CommandError("ERR Invalid TTL value, must be >= 0");
    }
    Object value = value(x);
    ValueType before = x.typeBeforeReplacing(db, KEY);
    boolean deleted = options.replace && db.delete(x.bytes(), x.offset(KEY), x.length(KEY));
    long expiresAtMs = ttl > 0 && !options.absolute ? ttl + x.nowMs() : ttl;
    boolean over = ttl > 0 && expiresAtMs <= x.nowMs();
    if (over && x.keyspace().expiryPolicy() == ExpiryPolicy.DELETE) {
      if (deleted) {
        x.markChanged();
        x.effects().deletion(x, KEY, x.keyspace().lazyFree().byServer);
        x.notify(EventClass.GENERIC, "del", KEY);
      }
    } else {
      byte[] older = inOlderVersion(x, value);
      put(x, value, ttl > 0 ? expiresAtMs : Database.NO_EXPIRY, options);
      if (older != null || ttl > 0 && !options.absolute) {
        replicate(x, expiresAtMs, older);
      }
      x.notify(EventClass.GENERIC, "restore", KEY);
      x.notifyReplaced(
          before, value instanceof Value typed ? typed.type() : ValueType.STRING, db, KEY);
    }
    x.reply().ok();
  }

  private static Options options(Execution x) {
    boolean replace = false;
    boolean absolute = false;
    long idleSeconds = -1;
    long frequency = -1;
    for (int i = FIRST_OPTION; i < x.argumentCount(); i++) {
      boolean hasValue = i + 1 < x.argumentCount();
      if (x.is(i, "REPLACE")) {
        replace = true;
      } else if (x.is(i, "ABSTTL")) {
        absolute = true;
      } else if (x.is(i, "IDLETIME") && hasValue && frequency < 0) {
        idleSeconds = x.integer(++i);
        if (idleSeconds < 0) {
          throw new CommandError("ERR Invalid IDLETIME value, must be >= 0");
        }
      } else if (x.is(i, "FREQ") && hasValue && idleSeconds < 0) {
        frequency = x.integer(++i);
        if (frequency < 0 || frequency > MAX_FREQUENCY) {
          throw new CommandError("ERR Invalid FREQ value, must be >= 0 and <= 255");
        }
      } else {
        throw CommandError.SYNTAX;
      }
    }
    return new Options(replace, absolute, idleSeconds, frequency);
  }

  private Object value(Execution x) {
    int offset = x.offset(PAYLOAD);
    int length = x.length(PAYLOAD);
    if (!DumpPayload.isIntact(x.bytes(), offset, length)) {
      throw new CommandError("ERR DUMP payload version or checksum are wrong");
    }
    try {
      Object value =
          DumpPayload.read(
              x.bytes(),
              offset,
              length,
              type ->
                  type == RdbFormat.TYPE_STRING ? RdbInput::string : decoders.of(type, x.limits()),
              what -> x.keyspace().dropped().recordKey(what, x.db().index(), x.copy(KEY)),
              new WorkingMemory(x)::add);
      if (value instanceof Value collection && collection.isVoid()) {
        throw new CommandError(BAD_DATA);
      }
      return value;
    } catch (RdbException e) {
      String reason = "key " + DroppedData.quote(x.copy(KEY)) + ": " + e.getMessage();
      throw new CommandError(DumpPayload.errorText(BAD_DATA, reason, x.bytes(), offset, length));
    }
  }

  private static void put(Execution x, Object value, long expiresAtMs, Options options) {
    Database db = x.db();
    int offset = x.offset(KEY);
    int length = x.length(KEY);
    if (value instanceof Value collection) {
      db.putValue(x.bytes(), offset, length, collection, expiresAtMs);
    } else {
      byte[] text = (byte[]) value;
      db.putString(x.bytes(), offset, length, text, 0, text.length, expiresAtMs);
    }
    AccessClock clock = x.keyspace().accessClock();
    if ((clock.usesLfu() ? options.frequency : options.idleSeconds) >= 0) {
      Object entry = db.findForWrite(x.bytes(), offset, length);
      if (entry != null && clock.usesLfu()) {
        clock.setFrequency(entry, (int) options.frequency);
      } else if (entry != null) {
        clock.setIdleSeconds(entry, options.idleSeconds);
      }
      db.changedSilently(entry);
    }
    x.markChanged();
  }

  /**
   * Re-encodes a payload of a newer RDB version, which replicas may reject. Returns null if the
   * payload can be replicated unchanged.
   */
  private static byte[] inOlderVersion(Execution x, Object value) {
    int offset = x.offset(PAYLOAD);
    int version = DumpPayload.version(x.bytes(), offset, x.length(PAYLOAD));
    if (version == RdbFormat.writtenVersion(x.bytes()[offset])
        || version < RdbFormat.WRITTEN_VERSION) {
      return null;
    }
    if (value instanceof byte[] text) {
      return DumpPayload.of(
          RdbFormat.TYPE_STRING, false, out -> out.writeString(text, 0, text.length));
    }
    return DumpCommand.payload((Value) value, x.length(PAYLOAD) > MAX_PLAIN_BYTES);
  }

  /**
   * Replicates the command with an absolute expiry time.
   *
   * @param payload the replacement payload; null to keep the original
   */
  private static void replicate(Execution x, long expiresAtMs, byte[] payload) {
    Effects effects = x.effects().command(x.argumentCount() + 1);
    for (int i = 0; i < x.argumentCount(); i++) {
      if (i == TTL) {
        effects.arg(expiresAtMs);
      } else if (i == PAYLOAD && payload != null) {
        effects.arg(payload);
      } else {
        effects.arg(x.bytes(), x.offset(i), x.length(i));
      }
    }
    effects.arg("ABSTTL");
  }
}
