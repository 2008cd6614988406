package io.vedette.node.engine.propagation;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.listener.ChangeListener;
import io.vedette.store.transaction.DatabaseKey;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Keeps the replication stream usable for the target of a slot migration, which has only the
 * migrating slots. The target skips an entry that also has keys in other slots, so such an entry is
 * followed by the values of the migrating keys that it has written. Replicas apply these too, which
 * does not change their data.
 */
public final class MigrationEffects implements ChangeListener {
  private static final byte[] DEL = "DEL".getBytes(StandardCharsets.US_ASCII);

  private final Keyspace keyspace;
  private final Commands commands;
  private final WriteStream stream;

  /** The migrating keys that the last recorded command has written. */
  private final Set<DatabaseKey> writtenKeys = new LinkedHashSet<>();

  /** Null unless slots are migrating away. */
  private SlotStreamFilter slots;

  public MigrationEffects(Keyspace keyspace, Commands commands, WriteStream stream) {
    this.keyspace = keyspace;
    this.commands = commands;
    this.stream = stream;
  }

  /** Sets the slots that are migrating away; empty for none. */
  public void setMigratingSlots(SlotSet leaving) {
    slots = leaving.isEmpty() ? null : new SlotStreamFilter(keyspace.placement(), leaving);
    writtenKeys.clear();
  }

  /**
   * Starts to record the written keys if a write has keys both inside and outside the migrating
   * slots. If it returns true, the caller must call {@link #stopRecording} after the command.
   */
  public boolean tryRecord(CommandBatch batch, int command, CommandSpec spec) {
    if (slots == null) {
      return false;
    }
    writtenKeys.clear();
    if (stream.isReplica() || !isMixed(batch, command, spec)) {
      return false;
    }
    keyspace.listeners().addChangeListener(this);
    return true;
  }

  public void stopRecording() {
    keyspace.listeners().removeChangeListener(this);
  }

  @Override
  public void onChange(int database, byte[] bytes, int offset, int length) {
    if (slots.has(bytes, offset, length)) {
      writtenKeys.add(new DatabaseKey(database, bytes, offset, length));
    }
  }

  @Override
  public void onExchange() {
    // A command with keys does not replace a database.
  }

  /** Appends the values of the recorded keys, unless the target can apply the command's effects. */
  void appendValuesIfNeeded(Execution x) {
    if (x.spansShards()
        && !writtenKeys.isEmpty()
        && (!x.hasOwnEffects() || hasMixedCommand(x.effects().written()))) {
      appendValues();
    }
  }

  /** Appends the values of the recorded keys. */
  public void appendValues() {
    for (DatabaseKey written : writtenKeys) {
      byte[] key = written.bytes();
      Object entry = keyspace.database(written.database()).peek(key, 0, key.length);
      if (entry == null) {
        stream.appendCommand(written.database(), DEL, key);
      } else {
        KeyRestoreEffect.append(stream, written.database(), key, entry);
      }
    }
  }

  private boolean isMixed(CommandBatch batch, int command, CommandSpec spec) {
    return slots.share(batch, command, spec) == SlotStreamFilter.Share.MIXED;
  }

  private boolean hasMixedCommand(ReplyBuffer effects) {
    CommandBatch batch = parse(effects.toByteArray());
    return IntStream.range(0, batch.size())
        .anyMatch(i -> isMixed(batch, i, commands.resolve(batch, i)));
  }

  private static CommandBatch parse(byte[] effects) {
    CommandBatch batch = new CommandBatch();
    batch.append(effects, 0, effects.length);
    try {
      new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new IllegalStateException("cannot parse the replicated effects as commands", e);
    }
    return batch;
  }
}
