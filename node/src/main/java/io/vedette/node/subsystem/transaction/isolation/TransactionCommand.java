package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.node.subsystem.transaction.message.Call;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.topology.ChannelKeys;
import io.vedette.store.command.Execution;
import io.vedette.store.transaction.DatabaseKey;
import java.util.ArrayList;
import java.util.List;

/** A command of a transaction on its coordinator, which has validated the name and the arity. */
public final class TransactionCommand {
  private final Call call;
  private final CommandSpec spec;
  private final List<String> keys;

  public TransactionCommand(Call call, CommandSpec spec, List<String> keys) {
    this.call = call;
    this.spec = spec;
    this.keys = keys;
  }

  /** Copies a command out of a batch. */
  public static TransactionCommand of(
      int database,
      int protocol,
      boolean isScripted,
      CommandSpec spec,
      CommandBatch batch,
      int command) {
    Call call = Call.of(database, protocol, isScripted, batch, command);
    return new TransactionCommand(call, spec, keysOf(spec, batch, command));
  }

  /** Returns the names by which a command is routed and locked. */
  public static List<String> keysOf(CommandSpec spec, CommandBatch batch, int command) {
    int[] positions = spec.keysIn(batch, command, 0);
    List<String> keys = new ArrayList<>(positions.length);
    for (int position : positions) {
      int offset = batch.offset(command, position);
      int length = batch.length(command, position);
      keys.add(
          spec.isPlainPublish()
              ? ChannelKeys.keyOf(batch.bytes(), offset, length)
              : RespArrayBuilder.text(batch.bytes(), offset, length));
    }
    return keys;
  }

  public Call call() {
    return call;
  }

  public CommandSpec spec() {
    return spec;
  }

  /** Returns the keys that the arguments name. */
  public List<String> keys() {
    return keys;
  }

  public DatabaseKey inDatabase(String key) {
    return new DatabaseKey(call.database(), key);
  }

  /** Returns a context in which the parsers of command handlers can read the arguments. */
  public Execution toExecution() {
    Execution x = new Execution(null, null, new ReplyBuffer(), _ -> {});
    x.begin(call.toBatch(), 0, spec, null, 0);
    return x;
  }
}
