package io.vedette.control.wire;

import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;

/** The other way for control messages: Akka's remoting, for peers that know nothing else. */
@FunctionalInterface
public interface Remoting {
  /** Sends to the actor of that role at a control address; never blocks, never fails. */
  void send(Role to, Endpoint peer, ControlMessage message);
}
