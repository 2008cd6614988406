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
  boolean shouldTime(CommandSpec spec);

  /** A command whose time was taken has been executed. */
  void recordDuration(
      CommandSpec spec, Session by, CommandBatch batch, int command, long atMs, long tookNs);

  /** Attributes the time and the reply of a timed command to its keys, if HOTKEYS is active. */
  void recordKeys(Execution x, long tookNs, long replyBytes);

  /** Returns how many commands have entered the slow log. */
  long slowCommandCount();

  /** A round of deleting expired keys took so long. */
  void recordExpiryCycle(long atMs, long tookNs);

  /** Whether any client is running MONITOR. */
  boolean isMonitored();

  /** Whether it is the turn of a command to be {@link #recordSample}; to be asked once for each. */
  boolean isNextSampled();

  /** Takes a command that was executed for many others. */
  void recordSample(CommandSpec spec, CommandBatch batch, int command);

  /** Shows a command that was executed to those who watch. */
  void feedMonitors(CommandSpec spec, Session by, CommandBatch batch, int command, long nowMicros);

  /** Shows the command that called a script. */
  void feedMonitorsWithCaller(Execution x, long nowMicros);
}
