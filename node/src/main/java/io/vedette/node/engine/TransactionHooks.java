package io.vedette.node.engine;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;

/**
 * The points at which the engine calls the code for cross-shard transactions. The engine keeps each
 * hook in a field of its own, because it calls them for every command. Confined to the shard's
 * thread.
 */
public record TransactionHooks(Admission admission, Guard guard, Rollback rollback) {
  /** Keeps a command from starting while a key that it names is locked. */
  public interface Admission {
    /** Whether any key is locked or waited for. If not, every command may start. */
    boolean isNeeded();

    /**
     * Queues a command whose keys are locked, if the client has a connection of its own. Returns
     * whether the command must wait.
     */
    boolean tryQueue(Session session, CommandSpec spec, CommandBatch batch, int command);

    /**
     * Returns the error for a command whose keys are locked, on a connection that a proxy's clients
     * share. Returns null if the command may run.
     */
    Refusal refusal(Session session, CommandSpec spec, CommandBatch batch, int command);

    /** Whether a key that the command needs is locked. */
    boolean isLocked(Session session, CommandSpec spec, CommandBatch batch, int command);
  }

  /** Checks every access to a key while a command runs. */
  public interface Guard {
    /** Whether a command must be guarded. */
    boolean isNeeded(CommandSpec spec);

    /** Guards a client's command until {@link #exit}. */
    void enter(Execution command);

    /** Stops guarding. */
    void exit();
  }

  /** Rolls back a script or transaction that needs a locked key or a key of another shard. */
  public interface Rollback {
    /**
     * Begins a client's script or transaction. The replication log must have an open transaction.
     */
    void begin(Session client);

    /**
     * Throws the client's error if the messages of a transaction's commands need a two-phase
     * commit.
     */
    void checkMessages(Session client, Transaction transaction, CommandBatch commands);

    /** Whether the current script or transaction is certain to be rolled back. */
    boolean isRollbackOnly();

    /** Ends a client's script or transaction. Returns the client's error, or null on success. */
    CommandError end(Session client);

    /**
     * Records that a key or some of its fields expired. The two callbacks run again after a
     * rollback, which discards their first output.
     */
    void onExpired(int database, byte[] key, Runnable toReplicas, Runnable toSubscribers);
  }
}
