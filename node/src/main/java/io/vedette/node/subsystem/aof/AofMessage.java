package io.vedette.node.subsystem.aof;

import io.vedette.node.engine.runtime.SubsystemMessage;

/** A message to a shard copy's {@link AofSubsystem}. */
sealed interface AofMessage extends SubsystemMessage
    permits AofTaskResult, AofMessage.WakeUp, AofMessage.LoopWasBlocked {
  /**
   * A write has blocked the shard's thread, whose ticks could therefore not time it.
   *
   * @param sampledMs the part of the duration in which the process was seen to run
   */
  record LoopWasBlocked(long durationMs, long sampledMs) implements AofMessage {}

  /** The time requested with {@link AofDisk#wakeAfter} has passed. */
  enum WakeUp implements AofMessage {
    INSTANCE
  }
}
