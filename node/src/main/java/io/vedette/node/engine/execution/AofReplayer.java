package io.vedette.node.engine.execution;

import io.vedette.protocol.resp.CommandBatch;

/** Executes the commands of an append-only file against the keyspace that is being loaded. */
public interface AofReplayer {
  /** Executes a write command. Returns false if the command is unknown. */
  boolean executeIfKnown(CommandBatch batch, int command, int database);

  /** Handles stream metadata in the form {@code REPLCONF name value}. */
  default void replconf(CommandBatch batch, int command) {}

  /** Announces upcoming commands, so that their keys can be prefetched. */
  default void lookAhead(CommandBatch batch, int from, int until, int database) {}
}
