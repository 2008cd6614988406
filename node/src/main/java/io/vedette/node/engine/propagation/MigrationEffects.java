package io.vedette.node.engine.propagation;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.KeySpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.Keyspace;
import java.nio.charset.StandardCharsets;

/**
 * Keeps the replication stream usable for the target of a slot migration, which has only the
 * migrating slots. After a write that also depends on keys in other slots, it appends the resulting
 * values of the migrating keys. Replicas apply these too, which does not change their data.
 */
public final class MigrationEffects {
  private static final byte[] DEL = "DEL".getBytes(StandardCharsets.US_ASCII);

  private final Keyspace keyspace;
  private final Commands commands;
  private final WriteStream stream;

  /** Null unless slots are migrating away. */
  private SlotStreamFilter slots;

  public MigrationEffects(Keyspace keyspace, Commands commands, WriteStream stream) {
    this.keyspace = keyspace;
    this.commands = commands;
    this.stream = stream;
  }

  /** Sets the slots that are migrating away; empty for none. */
  public void setMigratingSlots(SlotSet leaving) {
    slots = leaving.isEmpty() ? null : new SlotStreamFilter(leaving);
  }

  /** Whether an importing shard reads the stream and needs these additional records. */
  public boolean hasImporter() {
    return slots != null && !stream.isReplica();
  }

  /** Whether a command moves an element between a migrating key and another key. */
  boolean isSplitMove(Execution x) {
    return ElementMove.isMove(x.spec())
        && slots.has(x.batch(), x.commandIndex(), ElementMove.SOURCE)
            != slots.has(x.batch(), x.commandIndex(), ElementMove.DESTINATION);
  }

  /** Logs a removal and an insertion in place of the move, so that no collection is copied. */
  void appendMove(Execution x) {
    ElementMove move = ElementMove.of(x);
    boolean began = stream.log().beginMultiCommand();
    stream.append(x.session().db(), move.remove(), 0, move.remove().length);
    stream.append(x.session().db(), move.add(), 0, move.add().length);
    if (began) {
      stream.log().endTransaction();
    }
  }

  /**
   * Appends the values that the migration target needs after a command.
   *
   * @param effects the replicated effects; null if the command was replicated verbatim
   */
  public void explain(Execution x, ReplyBuffer effects) {
    if (effects == null) {
      explain(x.session().db(), x.batch(), x.commandIndex(), x.spec());
    } else if (x.spec().keysIn(x.batch(), x.commandIndex(), 0).length > 1
        && !effects.hasLargeValues()) {
      CommandBatch written = parse(effects);
      for (int i = 0; i < written.size(); i++) {
        explain(x.session().db(), written, i, commands.resolve(written, i));
      }
    }
  }

  private static CommandBatch parse(ReplyBuffer effects) {
    CommandBatch batch = new CommandBatch();
    batch.append(effects.bytes(), 0, effects.size());
    try {
      new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new IllegalStateException("cannot parse the replicated effects as commands", e);
    }
    return batch;
  }

  /** Appends the values of the migrating keys if the command also uses other slots. */
  public void explain(int database, CommandBatch batch, int command, CommandSpec spec) {
    if (!spec.isWrite() || slots.share(batch, command, spec) != SlotStreamFilter.Share.MIXED) {
      return;
    }
    for (KeySpec keys : spec.keySpecs()) {
      if (!keys.flags().contains("RO")) {
        for (int key : keys.place().in(batch, command, 0)) {
          if (slots.has(batch, command, key)) {
            tell(database(database, batch, command, spec), batch, command, key);
          }
        }
      }
    }
  }

  /** Returns the database that a command writes to, which for COPY need not be the selected one. */
  private static int database(int selected, CommandBatch batch, int command, CommandSpec spec) {
    int database = selected;
    if (spec.name().equals("copy")) {
      for (int i = 3; i + 1 < batch.argumentCount(command); i++) {
        if (new String(batch.copy(command, i, 3), StandardCharsets.US_ASCII)
            .equalsIgnoreCase("DB")) {
          i++;
          int offset = batch.offset(command, i);
          database = (int) Decimal.parse(batch.bytes(), offset, batch.length(command, i));
        }
      }
    }
    return database;
  }

  private void tell(int database, CommandBatch batch, int command, int argument) {
    byte[] key = batch.copy(command, argument, Integer.MAX_VALUE);
    Object entry = keyspace.database(database).peek(key, 0, key.length);
    if (entry == null) {
      stream.appendCommand(database, DEL, key);
      return;
    }
    KeyRestoreEffect.append(stream, database, key, entry);
  }
}
