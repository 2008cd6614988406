package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.SubsystemMessage;

/** An event that the loader sends to the shard. {@link Done} and {@link Failed} are final. */
public sealed interface LoadEvent extends SubsystemMessage {
  /** {@link Done} replaces the data set, and the other events must not overtake it. */
  @Override
  default boolean accessesData() {
    return true;
  }

  /** The load begins to read files of this size. */
  record Begun(long totalBytes) implements LoadEvent {}

  /**
   * So much of it is done.
   *
   * @param writerMemoryBytes that the process used which wrote the data; 0 if not known
   */
  record Progress(long loadedBytes, long writerMemoryBytes) implements LoadEvent {}

  /** An operator should read this, though the load goes on. */
  record Warned(String text) implements LoadEvent {}

  /** All is loaded. */
  record Done(RecoveredState recovered) implements LoadEvent {}

  /** The data must not be served; the text says file, place and reason. */
  record Failed(String reason) implements LoadEvent {}
}
