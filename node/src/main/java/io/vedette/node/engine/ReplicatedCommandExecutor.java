package io.vedette.node.engine;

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

  /** Executes a command of the master in a database; nobody is answered. */
  void execute(CommandBatch batch, int command, int database);

  /** The commands that follow come from this master; null: the link to it has ended. */
  default void setMaster(Session master) {}

  /** Called before the commands of a batch from the master are executed. */
  default void beginBatch() {}

  /** All commands that came together are executed. */
  default void endBatch() {}

  /** Takes in what the master tells beside data, by a REPLCONF of three words. */
  default void replconf(CommandBatch batch, int command) {}
}
