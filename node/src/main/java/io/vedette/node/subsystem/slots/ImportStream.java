package io.vedette.node.subsystem.slots;

import io.vedette.node.engine.propagation.SlotStreamFilter;
import io.vedette.node.subsystem.replication.master.SourcePersistence;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.KeySpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyVisitor;
import io.vedette.store.command.Commands;
import io.vedette.store.keyspace.DroppedData;
import io.vedette.store.script.ScriptReplication;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Applies the replication stream of the source shard to the slots of a {@link SlotImport}. */
final class ImportStream {
  private static final String SELECT = "select";
  private static final String REPLCONF = "replconf";
  private static final String FUNCTION = "function";
  private final SlotImport target;
  private final SlotImportContext importContext;
  private final ImportedKeys keys;
  private final Commands commands;
  private final SlotStreamFilter stream;
  private int database;
  private SourcePersistence sourcePersistence = SourcePersistence.UNKNOWN;

  ImportStream(
      SlotImport target, SlotImportContext importContext, ImportedKeys keys, Commands commands) {
    this.target = target;
    this.importContext = importContext;
    this.keys = keys;
    this.commands = commands;
    this.stream = new SlotStreamFilter(keys.placement(), target.move().slots());
  }

  /** Sets the database that is selected where the stream starts. */
  void select(int index) {
    database = index;
  }

  SourcePersistence sourcePersistence() {
    return sourcePersistence;
  }

  /** Applies a command to the imported slots; returns null, or why the copy must restart. */
  String apply(CommandBatch batch, int command) {
    CommandSpec spec = commands.resolve(batch, command);
    if (spec == null) {
      return "unsupported command " + DroppedData.quote(batch.copy(command, 0, Integer.MAX_VALUE));
    }
    if (spec.name().equals(SELECT)) {
      database = number(batch, command, 1);
      return null;
    }
    if (spec.name().equals(REPLCONF)) {
      sourcePersistence = sourcePersistence.after(batch, command);
      keys.takeSubscribedProxies(batch, command);
      // SCRIPT FLUSH is not imported, because the proxy sends it to this shard as well.
      ScriptReplication.scriptOf(batch, command).ifPresent(keys::takeScript);
      return null;
    }
    if (SlotStreamFilter.isWhole(spec)) {
      return applyWithoutKeys(batch, command, spec);
    }
    CommandBatch ours = stream.filter(batch, command, spec);
    if (ours != null) {
      if (!keys.hasDatabase(database)) {
        return "the source wrote to database " + database + ", which exceeds 'databases' here";
      }
      int its = ours == batch ? command : 0;
      if (!target.hasAllKeys()) {
        takeKeysOf(ours, its, spec);
      }
      keys.execute(ours, its, database);
    }
    return null;
  }

  private String applyWithoutKeys(CommandBatch batch, int command, CommandSpec spec) {
    if (spec.name().startsWith(FUNCTION)) {
      if (!importContext.ownsSlots()) {
        keys.execute(batch, command, 0);
      }
      return null;
    }
    int[] databases =
        switch (spec.name()) {
          case "flushdb" -> new int[] {database};
          case "swapdb" -> new int[] {number(batch, command, 1), number(batch, command, 2)};
          default -> IntStream.range(0, target.staged().databases()).toArray();
        };
    if (!Arrays.stream(databases).allMatch(keys::hasDatabase) || !target.tryStage(databases)) {
      return "the source has flushed or swapped a database that is large or missing here";
    }
    if (spec.name().equals("swapdb")) {
      target.staged().swap(databases[0], databases[1]);
    } else {
      Arrays.stream(databases).forEach(index -> target.staged().database(index).clear());
    }
    importContext.requestSlice();
    return null;
  }

  private static int number(CommandBatch batch, int command, int argument) {
    return (int)
        Decimal.parse(
            batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  /** Imports a command's keys from all databases, since COPY and MOVE can target any. */
  private void takeKeysOf(CommandBatch batch, int command, CommandSpec spec) {
    for (KeySpec names : spec.keySpecs()) {
      for (int name : names.place().in(batch, command, 0)) {
        byte[] key = batch.copy(command, name, Integer.MAX_VALUE);
        for (int i = 0; i < target.staged().databases(); i++) {
          target.take(target.staged().database(i), key);
        }
      }
    }
  }

  static long length(CommandBatch batch) {
    long[] sum = new long[1];
    if (batch.size() > 0) {
      batch.visit(
          batch.rawStart(0),
          batch.rawEnd(batch.size() - 1),
          new ReplyVisitor() {
            @Override
            public void bytes(byte[] bytes, int offset, int length) {
              sum[0] += length;
            }

            @Override
            public void pages(PagedBytes pages, int from, int length) {
              sum[0] += length;
            }
          });
    }
    return sum[0];
  }
}
