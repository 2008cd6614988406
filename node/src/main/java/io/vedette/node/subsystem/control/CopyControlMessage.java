package io.vedette.node.subsystem.control;

import io.vedette.control.message.ToMember;
import io.vedette.node.engine.runtime.SubsystemMessage;

/** A message for the {@link ControlSubsystem} of a shard copy. */
public sealed interface CopyControlMessage extends SubsystemMessage {
  /** A sentinel or another node has sent a message that concerns this copy. */
  record Received(ToMember message) implements CopyControlMessage {}

  /**
   * The copy has applied a deferred topology at the end of a turn. This message starts another
   * turn, in which the other subsystems react to the new role.
   */
  enum DeferredTopologyApplied implements CopyControlMessage {
    INSTANCE
  }
}
