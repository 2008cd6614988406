package io.vedette.node.engine;

import io.vedette.protocol.resp.CommandBatch;

/** Executes the commands of an append-only file against the keyspace that is being loaded. */
public interface AofReplayer {
  /**
   * Executes a command that changes data.
   *
   * @return false if it is not known here
   */
  boolean executeIfKnown(CommandBatch batch, int command, int database);

  /** Takes in what the stream tells beside data, by a REPLCONF of three words. */
  default void replconf(CommandBatch batch, int command) {}

  /** Says that these commands are about to be executed. */
  default void lookAhead(CommandBatch batch, int from, int until, int database) {}
}
