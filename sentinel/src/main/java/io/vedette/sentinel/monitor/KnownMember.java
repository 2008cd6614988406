package io.vedette.sentinel.monitor;

import io.vedette.control.MemberAttributes;
import io.vedette.control.MemberState;
import io.vedette.control.message.Announce;
import io.vedette.protocol.topology.Endpoint;

/**
 * The latest member event for one control address.
 *
 * @param uid Akka's ID for the member, which changes each time the process joins
 * @param sinceMs when the process entered this state, on the sentinel's monotonic clock
 */
public record KnownMember(
    Endpoint control,
    long uid,
    MemberAttributes attributes,
    String release,
    MemberState state,
    long sinceMs) {

  /** Returns whether the heartbeat comes from this process, not another at the same address. */
  boolean matches(Announce heartbeat) {
    return control.equals(heartbeat.from()) && attributes.incarnation() == heartbeat.incarnation();
  }

  KnownMember withState(MemberState next, long nowMs) {
    return next == state ? this : new KnownMember(control, uid, attributes, release, next, nowMs);
  }
}
