package io.vedette.node.engine.execution;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;

/**
 * Receives a sample of the executed commands, at almost no cost to the others. Confined to the
 * shard's thread.
 */
@FunctionalInterface
public interface CommandSampler {
  /**
   * @param commands the number of executed commands that this sample represents
   */
  void onSample(CommandSpec spec, CommandBatch batch, int command, int commands);
}
