package io.vedette.node.engine.execution;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.Session;

/** Executes the commands that a replica receives in its master's replication stream. */
public interface ReplicatedCommandExecutor {
  /** Whether the command is known here. */
  boolean supports(CommandBatch batch, int command);

  /** Whether this database exists here; the master may have a higher {@code databases}. */
  default boolean hasDatabase(int index) {
    return true;
  }

  /** Executes a replicated command and discards its reply. */
  void execute(CommandBatch batch, int command, int database);

  /** Sets the master that sends the following commands; null if the link has closed. */
  default void setMaster(Session master) {}

  /** Called before the commands of a batch from the master are executed. */
  default void beginBatch() {}

  /** Called after the last command of a batch. */
  default void endBatch() {}

  /** Handles stream metadata in the form {@code REPLCONF name value}. */
  default void replconf(CommandBatch batch, int command) {}
}
