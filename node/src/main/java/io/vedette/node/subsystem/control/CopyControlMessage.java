package io.vedette.node.subsystem.control;

import io.vedette.control.message.ToMember;
import io.vedette.node.engine.runtime.SubsystemMessage;

/** A message for the {@link ControlSubsystem} of a shard copy. */
public sealed interface CopyControlMessage extends SubsystemMessage {
  /** A sentinel or another node has sent a message that concerns this copy. */
  record Received(ToMember message) implements CopyControlMessage {}

  /**
   * Sent after the copy has applied a deferred topology. It triggers the hooks that run after each
   * message, so that the other subsystems react to the new role.
   */
  enum DeferredTopologyApplied implements CopyControlMessage {
    INSTANCE
  }
}
