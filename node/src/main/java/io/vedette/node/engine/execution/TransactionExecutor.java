package io.vedette.node.engine.execution;

import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.propagation.PartialWriteError;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;

/** Queues the commands after MULTI and executes them atomically for EXEC. */
public final class TransactionExecutor {
  private final CommandPreconditions preconditions;
  private final CommandInvoker invoker;
  private final TransactionHooks.Rollback speculation;
  private final WriteStream stream;
  private final CopyStats stats;

  public TransactionExecutor(CommandPipeline pipeline, WriteStream stream, CopyStats stats) {
    this.preconditions = pipeline.preconditions();
    this.invoker = pipeline.invoker();
    this.speculation = pipeline.transactions().rollback();
    this.stream = stream;
    this.stats = stats;
  }

  public static void queue(
      Session session, CommandBatch batch, int command, CommandSpec spec, ReplyBuffer reply) {
    try {
      session.transaction().queue(spec, batch, command);
      if (session.impersonatedUser() != null) {
        session.transaction().setUser(session.impersonatedUser());
      }
      reply.queued();
    } catch (CommandError e) {
      session.transaction().abort();
      reply.error(e.getMessage());
    }
  }

  public void run(Transaction transaction, Execution execution) {
    CommandBatch outerBatch = execution.batch();
    int outerCommand = execution.commandIndex();
    CommandSpec outerSpec = execution.spec();
    Session session = execution.session();
    long nowMs = execution.nowMs();
    CommandBatch queued = transaction.commands();
    speculation.checkMessages(session, transaction, queued);
    long offsetBefore = stream.offset();
    long changesBefore = stats.changes();
    CommandError failure;
    try {
      stream.beginTransaction();
      if (transaction.hasUndeclaredKeys()) {
        speculation.begin(session);
      }
      execution.mayBlock(false);
      execution.reply().array(queued.size());

      if (transaction.user() != null) {
        session.impersonate(transaction.user());
      }
      for (int i = 0; i < queued.size(); i++) {
        Refusal refusal = preconditions.refusalAtExec(transaction.spec(i), session, queued, i);
        if (speculation.isRollbackOnly() || invoker.isAborting()) {
          break;
        }
        if (refusal == null) {
          execution.setTransactionWritten(stats.changes() > changesBefore);
          invoker.call(execution, session, queued, i, transaction.spec(i), nowMs, true);
        } else {
          stats.failed(outerSpec, refusal.reply());
          execution.reply().error(refusal);
        }
      }
      failure = speculation.end(session);
      execution.mayBlock(true);
      execution.setTransactionWritten(false);
      stream.endTransaction();
    } catch (RuntimeException | VirtualMachineError e) {
      // Handler failures become error replies, so this failure comes from the replication log.
      throw PartialWriteError.of(Transaction.EXEC, e);
    }
    if (stream.offset() != offsetBefore) {
      session.lastWriteOffset(stream.offset());
    }
    execution.begin(outerBatch, outerCommand, outerSpec, session, nowMs);
    if (failure != null) {
      throw failure;
    }
  }
}
