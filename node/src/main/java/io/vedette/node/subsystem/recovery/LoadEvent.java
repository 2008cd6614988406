package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.runtime.SubsystemMessage;

/** An event that the loader sends to the shard. {@link Done} and {@link Failed} are final. */
public sealed interface LoadEvent extends SubsystemMessage {
  /** Always true: {@link Done} replaces the data set, and the other events must not overtake it. */
  @Override
  default boolean accessesData() {
    return true;
  }

  /** The load begins to read files of this size. */
  record Begun(long totalBytes) implements LoadEvent {}

  /**
   * The progress of the load.
   *
   * @param writerMemoryBytes the memory use of the process that wrote the data; 0 if unknown
   */
  record Progress(long loadedBytes, long writerMemoryBytes) implements LoadEvent {}

  /** Reports a warning for the operator. The load continues. */
  record Warned(String text) implements LoadEvent {}

  /** The load has completed. */
  record Done(RecoveredState recovered) implements LoadEvent {}

  /** The load has failed. The reason includes the file and position. */
  record Failed(String reason, boolean isDamage) implements LoadEvent {
    public Failed(String reason) {
      this(reason, false);
    }
  }
}
