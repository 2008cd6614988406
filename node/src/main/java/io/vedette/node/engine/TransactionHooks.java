package io.vedette.node.engine;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;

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

    /** Queues a command that must wait in place; returns false if it need not. */
    boolean tryQueue(Session session, CommandSpec spec, CommandBatch batch, int command);

    /** Returns the error for a command on a shared connection, or null if it may run. */
    String refusal(Session session, CommandSpec spec, CommandBatch batch, int command);

    /** Whether a key that the command needs is locked. */
    boolean isLocked(Session session, CommandSpec spec, CommandBatch batch, int command);
  }

  /** Checks every access to a key while a command runs. */
  public interface Guard {
    /** Whether a command must be guarded. */
    boolean isNeeded(CommandSpec spec);

    /** Guards a client's command until {@link #exit}. */
    void enter(Session client, CommandSpec spec);

    /** Stops guarding. */
    void exit();
  }

  /** Rolls back a run of commands that needs a key which is locked or belongs to another shard. */
  public interface Rollback {
    /** Begins a client's script or transaction, inside a transaction of the stream. */
    void begin(Session client);

    /** Whether everything will be rolled back. */
    boolean isDoomed();

    /** Counts a command of a doomed run; returns whether it may still reveal missing keys. */
    boolean tryContinue(CommandSpec spec);

    /** Ends a client's run; returns the error for the client, or null if the run is complete. */
    CommandError end(Session client);

    /** Takes over a command's effect if it involves shipped keys; returns whether it did. */
    boolean tryForward(Execution executed);

    /** Passes a deletion by expiry to the owner if the key was shipped; returns whether it did. */
    boolean tryForwardExpiry(int database, byte[] key, byte[][] command);

    /** Notes that a key, or fields of one, expired. A rollback repeats the two notifications. */
    void onExpired(int database, byte[] key, Runnable toReplicas, Runnable toSubscribers);
  }
}
