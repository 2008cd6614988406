package io.vedette.control.wire;

import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;

/** Sends control messages through Akka remoting, the fallback for peers of earlier releases. */
@FunctionalInterface
public interface Remoting {
  /** Sends to the actor of that role at a control address; never blocks, never fails. */
  void send(Role to, Endpoint peer, ControlMessage message);
}
