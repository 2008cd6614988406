package io.vedette.node.engine;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;

/**
 * Observes the commands that a shard copy executes. Called for every command, so it must be cheap.
 * Confined to the shard's thread.
 */
public interface CommandObserver {
  /** Whether the command's time is to be taken. */
  boolean times(CommandSpec spec);

  /** A command whose time was taken has been executed. */
  void took(CommandSpec spec, Session by, CommandBatch batch, int command, long atMs, long tookNs);

  /** A round of deleting expired keys took so long. */
  void expiryTook(long atMs, long tookNs);

  /** Whether somebody watches every command. */
  boolean isMonitored();

  /** Whether it is the turn of a command to be {@link #sampled}; to be asked once for each. */
  boolean isNextSampled();

  /** Takes a command that was executed for many others. */
  void sampled(CommandSpec spec, CommandBatch batch, int command);

  /** Shows a command that was executed to those who watch. */
  void show(CommandSpec spec, Session by, CommandBatch batch, int command, long nowMicros);

  /** Shows the command that called a script. */
  void showCaller(Execution x, long nowMicros);
}
