package io.vedette.node.engine.propagation;

import io.vedette.protocol.command.CommandSpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signals that a write command failed midway because of a bug or lack of memory. Its partial
 * changes are neither replicated nor persisted, so the shard copy must stop.
 */
public final class PartialWriteError extends Error {
  private static final long serialVersionUID = 1L;
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final PartialWriteError WITHOUT_MEMORY = new PartialWriteError("a command", null);

  private PartialWriteError(String command, Throwable cause) {
    super(command + " may have been only partially executed", cause);
  }

  /** Creates the error, or returns a preallocated one if memory is exhausted. */
  public static PartialWriteError of(String command, Throwable cause) {
    try {
      return new PartialWriteError(command, cause);
    } catch (OutOfMemoryError e) {
      return WITHOUT_MEMORY;
    }
  }

  /**
   * Returns the error reply for a command that failed unexpectedly.
   *
   * @throws PartialWriteError if it may have changed data
   */
  public static String answerTo(CommandSpec spec, Throwable failure) {
    if (spec.isWrite()) {
      throw of(spec.name(), failure);
    }
    if (failure instanceof OutOfMemoryError) {
      return "OOM not enough memory to execute '" + spec.name() + "'";
    }
    LOG.error("{} failed", spec.name(), failure);
    return "ERR '" + spec.name() + "' failed with an internal error; check the server log";
  }
}
