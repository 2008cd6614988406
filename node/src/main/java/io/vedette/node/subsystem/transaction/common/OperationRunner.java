package io.vedette.node.subsystem.transaction.common;

import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.workspace.CommitAnnotations;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Session;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.Operation;
import java.util.List;

/** Performs a shard's operations when their transaction commits. */
public final class OperationRunner {

  private final TransactionContext context;
  private final Commands commands;

  private final Session session = InternalCommands.newSession(0, "coordinator", "");

  public OperationRunner(TransactionContext context) {
    this.context = context;
    this.commands = context.copy.commands();
  }

  /** Evicts keys if necessary; returns whether there is still no room for so many new bytes. */
  public boolean evictAndCheckFull(long bytes) {
    context.memory.evictIfNeeded();
    context.memory.evictBeforeWrite();
    context.memory.ensureHeapFor((int) Math.min(bytes, Integer.MAX_VALUE));
    return context.copy.state().lacksMemory();
  }

  /**
   * Releases a participant's lock and performs the operations, as one entry of the replication
   * stream.
   */
  public void commit(Lock lock, PeerMessage.Commit commit) {
    context.commands.run(
        session,
        () -> {
          context.unlock(lock.id());
          perform(Operation.decode(commit.operations()), lock.database());
        },
        () -> {});
  }

  /** Executes the PUBLISH commands that another shard has forwarded. */
  public void publish(byte[] publishCommands) {
    long dataOffset = context.stream.log().dataOffset();
    context.commands.run(
        session,
        () -> perform(new Operation(false, 0, publishCommands), 0),
        () -> context.stream.log().markMessagesSince(dataOffset));
  }

  public void perform(List<Operation> operations, int lockDatabase) {
    long nowMs = context.copy.keyspace().nowMs();
    operations.forEach(operation -> perform(operation, lockDatabase));
    context.copy.keyspace().advanceTo(nowMs);
  }

  private void perform(Operation operation, int lockDatabase) {

    int database =
        operation.database() == Operation.DATABASE_OF_LOCK ? lockDatabase : operation.database();
    CommandBatch batch = InternalCommands.parse(operation.commands());
    if (CommitAnnotations.tryPerform(operation, batch, context.copy)) {
      return;
    }
    for (int i = 0; i < batch.size(); i++) {
      CommandSpec spec =
          operation.isEffect() ? commands.resolve(batch, i) : commands.resolveNamed(batch, i);
      if (database >= context.copy.keyspace().databases() || !isForThisShard(spec, batch, i)) {
        continue;
      }
      if (operation.isEffect()) {
        context.commands.applyAndLog(database, batch, i, CommitAnnotations.hasOwnEvents(batch));
      } else {
        // Commit records of data format 9 and earlier can hold commands.
        session.select(database);
        context.commands.call(session, batch, i, spec);
      }
    }
  }

  /**
   * Whether a command of a commit applies to this shard. A commit record of an earlier release
   * (format 3) is sent to every shard and contains the keys of all of them.
   */
  private boolean isForThisShard(CommandSpec spec, CommandBatch batch, int command) {
    if (spec == null || commands.handler(spec) == null) {
      return false;
    }
    int[] keys = spec.keysIn(batch, command, 0);
    // The coordinator has chosen a message's shard, possibly before a raise of the feature level.
    return keys.length == 0
        || spec.isPlainPublish()
        || context.owns(
            RespArrayBuilder.text(
                batch.bytes(), batch.offset(command, keys[0]), batch.length(command, keys[0])));
  }
}
