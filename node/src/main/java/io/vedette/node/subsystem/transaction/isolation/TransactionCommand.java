package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.node.subsystem.transaction.message.Call;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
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
    int[] positions = spec.keysIn(batch, command, 0);
    List<String> keys = new ArrayList<>(positions.length);
    for (int position : positions) {
      keys.add(call.text(position));
    }
    return new TransactionCommand(call, spec, keys);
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
