package io.vedette.cli.importer;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.destination.ParallelKeyWriter;
import io.vedette.cli.importer.value.DumpedKey;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbPayloadVisitor;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.check.RdbValueType;
import io.vedette.protocol.rdb.error.RdbException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Writes the content of an RDB snapshot to the target. */
public final class SnapshotImport implements RdbPayloadVisitor {
  /** Thrown if the rest of a snapshot cannot be parsed, as after a value of an unknown type. */
  static final class UnreadableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnreadableException(RdbException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** Selects the parts of a snapshot that are written. */
  public interface Filter {
    Filter ALL = (_, _) -> true;

    boolean acceptsKey(int database, Slice key);

    /** Returns whether to write a function library or a cached script. */
    default boolean acceptsCode(String source) {
      return true;
    }
  }

  private final ParallelKeyWriter writer;
  private final Filter filter;
  private final ModuleData modules;
  private final ImportProgress progress;
  private final Consumer<String> log;
  private final Set<String> reportedOmissions = new HashSet<>();
  private final RdbReader reader = new RdbReader(this);
  private int database;
  private int streamDatabase;
  private long copiedKeys;
  private long skippedKeys;

  SnapshotImport(ParallelKeyWriter writer, ImportContext context) {
    this(writer, Filter.ALL, context.modules(), context.progress(), context.log());
  }

  public SnapshotImport(
      ParallelKeyWriter writer,
      Filter filter,
      ModuleData modules,
      ImportProgress progress,
      Consumer<String> log) {
    this.writer = writer;
    this.filter = filter;
    this.modules = modules;
    this.progress = progress;
    this.log = log;
  }

  /** Takes the next bytes, and returns how many of them belong to the snapshot. */
  int take(byte[] bytes, int length) {
    try {
      return reader.feed(bytes, 0, length);
    } catch (RdbException e) {
      throw new UnreadableException(e);
    }
  }

  boolean isComplete() {
    return reader.isComplete();
  }

  /** Returns the database that the stream after this snapshot has selected. */
  int streamDatabase() {
    return streamDatabase;
  }

  /** Removes this snapshot's keys from the progress, because another snapshot replaces it. */
  void discardCounts() {
    progress.copied(-copiedKeys);
    progress.skipped(-skippedKeys);
  }

  @Override
  public void aux(String name, String value) {
    if (name.equals("repl-stream-db") && value.matches("\\d{1,9}")) {
      streamDatabase = Integer.parseInt(value);
    } else if (name.equals(RdbFormat.SCRIPT) && filter.acceptsCode(value)) {
      writer.executeIdempotent(0, Latin1.command(List.of("SCRIPT", "LOAD", value)));
    }
  }

  @Override
  public void selectDatabase(int index) {
    database = index;
  }

  @Override
  public void sizes(long entries, long expiringEntries) {
    // The source has already reported its number of keys.
  }

  @Override
  public void string(Slice key, Slice value, long expireAtMs) {
    if (filter.acceptsKey(database, key)) {
      write(key, new DumpedKey.Text(value.toByteArray()), expireAtMs);
    }
  }

  @Override
  public RdbDecoder decoder(int type) {
    RdbValueType known = RdbValueType.of(type);
    return known == null ? null : known.check();
  }

  @Override
  public void payload(Slice key, byte[] payload, long expireAtMs) {
    if (!filter.acceptsKey(database, key)) {
      return;
    }
    if (modules.skipsValue(key.toByteArray(), payload)) {
      skippedKeys++;
      progress.skipped(1);
    } else {
      write(key, new DumpedKey.Payload(payload), expireAtMs);
    }
  }

  private void write(Slice key, DumpedKey.Content content, long expireAtMs) {
    String name = Latin1.text(key.bytes(), key.offset(), key.length());
    writer.write(database, new DumpedKey(name, content, new DumpedKey.Expiry(expireAtMs, true)));
    copiedKeys++;
    progress.copied(1);
  }

  @Override
  public void function(Slice code) {
    String source = Latin1.text(code.toByteArray());
    if (filter.acceptsCode(source)) {
      writer.executeIdempotent(0, Latin1.command(List.of("FUNCTION", "LOAD", "REPLACE", source)));
    }
  }

  @Override
  public void keyMetadata(Slice key, String module) {
    if (filter.acceptsKey(database, key)) {
      modules.checkSkipped("key '" + key + "' has data of module '" + module + "'");
    }
  }

  /** Warns once about each kind of data that Vedette does not keep. */
  @Override
  public void skipped(Slice key, String what) {
    if (reportedOmissions.add(what)) {
      log.accept("warning: Vedette does not keep " + what + ", first found in key '" + key + "'");
    }
  }

  @Override
  public void moduleAux(String module) {
    // Redis 8 can write this even if no module is in use, so it is no reason to stop.
    if (reportedOmissions.add(module)) {
      log.accept(
          "warning: skipped what module '"
              + module
              + "' stores outside keys: its settings, and any search indexes");
    }
  }
}
