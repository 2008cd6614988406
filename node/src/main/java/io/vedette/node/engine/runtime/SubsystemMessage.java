package io.vedette.node.engine.runtime;

/**
 * A message for one subsystem of a shard copy. Each subsystem declares its protocol as a sealed
 * interface that extends this one, and registers a handler for it in {@link MessageRouter}.
 */
public non-sealed interface SubsystemMessage extends ShardMessage {
  /**
   * Returns whether the message reads or changes the data set. Such a message waits while a script
   * is paused, because it must not see the script's partial changes.
   */
  default boolean accessesData() {
    return false;
  }

  /** Returns how many bytes of the master's stream the message holds while it waits. */
  default long streamBytes() {
    return 0;
  }
}
