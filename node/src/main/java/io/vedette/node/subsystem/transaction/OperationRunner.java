package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Session;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.Operation;
import java.util.ArrayList;
import java.util.List;

/** Performs a participant's operations when their transaction commits. */
final class OperationRunner {
  private static final byte[] NOT_PERFORMED =
      RespArrayBuilder.bytes(
          "-ERR the shard could not execute this command of the transaction\r\n");

  private final TransactionContext context;
  private final Commands commands;

  final ParticipantReplies recorded;
  private final Session session = InternalCommands.newSession(0, "coordinator", "");

  OperationRunner(TransactionContext context) {
    this.context = context;
    this.commands = context.copy.commands();

    this.recorded = new ParticipantReplies(context);
  }

  /** Evicts keys if necessary; returns whether there is still no room for so many new bytes. */
  boolean evictAndCheckFull(long bytes) {
    context.memory.evictIfNeeded();
    context.memory.ensureHeapFor((int) Math.min(bytes, Integer.MAX_VALUE));
    return context.copy.state().lacksMemory();
  }

  /**
   * Releases a lock and performs the operations, as one entry of the replication stream.
   *
   * @param latestMs an upper limit for the Unix time at which the operations run
   * @return the reply to each command of the client
   */
  List<byte[]> commit(Lock lock, PeerMessage.Commit commit, long latestMs) {
    List<byte[]> replies = new ArrayList<>();
    session.protocol(commit.protocol());
    context.commands.run(
        session,
        false,
        () -> {
          context.unlock(lock.id());
          context.runAsOf(
              latestMs,
              () ->
                  Operation.decode(commit.operations())
                      .forEach(operation -> perform(lock, operation, latestMs, replies)));
          recorded.record(commit, replies);
        },
        () -> {});
    return replies;
  }

  private void perform(Lock lock, Operation operation, long latestMs, List<byte[]> replies) {
    int database =
        operation.database() == Operation.DATABASE_OF_LOCK ? lock.database() : operation.database();
    CommandBatch batch = InternalCommands.parse(operation.commands());
    if (CommitAnnotations.tryPerform(operation, batch, context.copy, latestMs)) {
      return;
    }
    for (int i = 0; i < batch.size(); i++) {
      CommandSpec spec =
          operation.isEffect() ? commands.resolve(batch, i) : commands.resolveNamed(batch, i);
      boolean isPossible =
          database < context.copy.keyspace().databases() && isForThisShard(spec, batch, i);
      if (!operation.isEffect()) {
        session.select(isPossible ? database : 0);
        replies.add(isPossible ? context.commands.call(session, batch, i, spec) : NOT_PERFORMED);
      } else if (isPossible) {
        context.commands.applyAndLog(database, batch, i, CommitAnnotations.hasOwnEvents(batch));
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
    return keys.length == 0
        || context.owns(
            RespArrayBuilder.text(
                batch.bytes(), batch.offset(command, keys[0]), batch.length(command, keys[0])));
  }
}
