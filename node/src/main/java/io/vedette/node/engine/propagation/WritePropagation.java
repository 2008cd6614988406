package io.vedette.node.engine.propagation;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;

/** Appends the changes of an executed command to the replication log. */
public final class WritePropagation {
  private final WriteStream stream;
  private final Commands commands;
  private final MigrationEffects migrationEffects;
  private final ReplyBuffer encoded = new ReplyBuffer();

  public WritePropagation(
      WriteStream stream, Commands commands, MigrationEffects migrationEffects) {
    this.stream = stream;
    this.commands = commands;
    this.migrationEffects = migrationEffects;
  }

  /** Appends the command's effects, or the command itself if it has no explicit effects. */
  public void append(Execution execution) {
    Session session = execution.session();
    if (execution.hasOwnEffects()) {
      boolean binds = execution.effects().needTransaction() && !stream.isReplica();
      boolean began = binds && stream.log().beginMultiCommand();
      append(session.db(), execution.effects().written());
      if (began) {
        stream.log().endTransaction();
      }
      migrationEffects.appendValuesIfNeeded(execution);
      execution.effects().clear();
    } else {
      CommandBatch batch = execution.batch();
      int command = execution.commandIndex();
      int start = batch.rawStart(command);
      int end = batch.rawEnd(command);
      String name = commands.originalName(execution.spec());
      if (end == start || name != null) {
        encode(batch, command, name);
        stream.append(session.db(), encoded.bytes(), 0, encoded.size());
      } else if (batch.hasPages()) {
        batch.visit(start, end, new ChunkedWrite(stream, session.db()));
      } else {
        stream.append(session.db(), batch.bytes(), start, end - start);
      }
      migrationEffects.appendValuesIfNeeded(execution);
    }
    session.lastWriteOffset(stream.offset());
  }

  private void append(int database, ReplyBuffer effects) {
    if (effects.hasLargeValues()) {
      effects.visit(new ChunkedWrite(stream, database));
    } else if (!effects.isEmpty()) {
      stream.append(database, effects.bytes(), 0, effects.size());
    }
  }

  /**
   * Encodes a command as a RESP array, even if it was sent inline.
   *
   * @param name the name to replicate; null for the one that the client sent
   */
  private void encode(CommandBatch batch, int command, String name) {
    encoded.clear();
    int n = batch.argumentCount(command);
    encoded.array(n);
    if (name != null) {
      encoded.bulk(name);
    }
    for (int i = name == null ? 0 : 1; i < n; i++) {
      encoded.bulk(batch, command, i);
    }
  }
}
