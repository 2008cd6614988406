package io.vedette.node.subsystem.control;

import io.vedette.control.message.ToSentinel;
import io.vedette.protocol.topology.Endpoint;

/** Sends control plane messages. It never blocks or fails, and delivers a message at most once. */
@FunctionalInterface
public interface ControlOutbox {
  /** Sends to the sentinel at a control address. */
  void send(Endpoint sentinel, ToSentinel message);
}
