package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.admission.ClientPause;
import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;

/**
 * Decides whether a command must wait: during a foreground save, a handover or CLIENT PAUSE, or
 * while its keys are locked.
 */
record PostponePolicy(
    CopyState copy,
    ClientPause pause,
    ScriptScheduler scriptScheduler,
    CommandPreconditions preconditions,
    TransactionHooks.Admission locks) {

  boolean appliesTo(Session session, CommandSpec spec, CommandBatch batch, int command) {
    if (locks.isNeeded() && locks.tryQueue(session, spec, batch, command)) {
      return true;
    }
    boolean awaitsSuccessor = copy.awaitsSuccessor() && session.proxy() == null;
    if (awaitsSuccessor
        && CommandPreconditions.mayReadKeys(spec)
        && copy.fencedReadRefusal(session) != null) {
      return true;
    }
    boolean holdsWrites = copy.holdsWrites() || awaitsSuccessor;
    return isHeld(session, spec, copy.holdsCommands(), holdsWrites)
            && !isWriteOnReplica(session, spec)
        // A command that will be rejected anyway need not wait for the pause to end.
        || isHeld(session, spec, pause.holdsAll(), pause.holdsWrites())
            && (pause.holdsAll() || !onlyReads(session, spec, batch, command))
            && preconditions.refusal(spec, session, batch, command) == null;
  }

  /** Returns whether a command that may write calls only scripts declared as read-only. */
  private boolean onlyReads(Session session, CommandSpec spec, CommandBatch batch, int command) {
    Transaction executed = session.transaction();
    if (executed == null || !spec.name().equals(Transaction.EXEC)) {
      return scriptScheduler.isReadOnlyCall(spec, batch, command);
    }
    CommandBatch queued = executed.commands();
    for (int i = 0; i < queued.size(); i++) {
      if (executed.spec(i).mayReplicate()
          && !scriptScheduler.isReadOnlyCall(executed.spec(i), queued, i)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether this is a write that a replica must reject. It is rejected without waiting, so that a
   * proxy can retry on the new master even if this process is about to exit.
   */
  private boolean isWriteOnReplica(Session session, CommandSpec spec) {
    return copy.isReplica()
        && CommandPreconditions.mayReplicate(session, spec)
        && copy.writeRefusal(session) != null;
  }

  /**
   * Whether a pause of all commands or of writes applies to this command. Replicas are exempt from
   * the former, because they must acknowledge their offsets or time out.
   */
  private static boolean isHeld(Session session, CommandSpec spec, boolean all, boolean writes) {
    return all && session.kind() != ClientKind.REPLICA
        || (all || writes) && CommandPreconditions.mayReplicate(session, spec);
  }
}
