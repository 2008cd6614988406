package io.vedette.node.subsystem.aof;

import io.vedette.node.engine.runtime.SubsystemMessage;

/** A message to a shard copy's {@link AofSubsystem}. */
sealed interface AofMessage extends SubsystemMessage permits AofTaskResult, AofMessage.WakeUp {
  /** The time requested with {@link AofDisk#wakeAfter} has passed. */
  enum WakeUp implements AofMessage {
    INSTANCE
  }
}
