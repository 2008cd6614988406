package io.vedette.control;

import io.vedette.protocol.topology.Endpoint;

/** A change in the cluster membership, free of Akka types. */
public sealed interface MembershipEvent {
  /**
   * A process has entered a state.
   *
   * @param uid Akka's ID for the member; a process that rejoins gets a new one
   * @param release empty if the process announced its shutdown before it had joined
   */
  record Changed(
      Endpoint control, long uid, MemberAttributes attributes, String release, MemberState state)
      implements MembershipEvent {}

  /**
   * The local process is rejoining. Its view is obsolete, and events for the current members
   * follow.
   */
  record Reset() implements MembershipEvent {}
}
