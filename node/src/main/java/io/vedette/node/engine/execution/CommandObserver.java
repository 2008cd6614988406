package io.vedette.node.engine.execution;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;

/**
 * Observes the commands that a shard copy executes. Called for every command, so it must be cheap.
 * Confined to the shard's thread.
 */
public interface CommandObserver {
  /** Returns whether to measure the command's duration. */
  boolean shouldTime(CommandSpec spec);

  void recordDuration(
      CommandSpec spec, Session by, CommandBatch batch, int command, long atMs, long tookNs);

  /** Records the sizes of a command and its reply, if they are large. */
  void recordSizes(
      CommandSpec spec, Session by, CommandBatch batch, int command, long atMs, long replyBytes);

  /** Attributes the time and the reply of a timed command to its keys, if HOTKEYS is active. */
  void recordKeys(Execution x, long tookNs, long replyBytes);

  /** Records the duration of an active expiry cycle. */
  void recordExpiryCycle(long atMs, long tookNs);

  /** Whether any client is running MONITOR. */
  boolean isMonitored();

  /**
   * Returns whether to pass the next command to {@link #recordSample}. Call it once per command.
   */
  boolean countDownToSample();

  /** Records a sampled command, which represents many others. */
  void recordSample(CommandSpec spec, CommandBatch batch, int command);

  /** Sends an executed command to MONITOR clients. */
  void feedMonitors(CommandSpec spec, Session by, CommandBatch batch, int command, long nowMicros);

  /** Sends the command that called a script to MONITOR clients. */
  void feedMonitorsWithCaller(Execution x, long nowMicros);
}
