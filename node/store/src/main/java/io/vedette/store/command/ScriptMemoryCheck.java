package io.vedette.store.command;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;

/** Predicts whether a script or function refuses to start above {@code maxmemory}. */
@FunctionalInterface
public interface ScriptMemoryCheck {
  boolean needsMemory(CommandSpec spec, CommandBatch batch, int command);
}
