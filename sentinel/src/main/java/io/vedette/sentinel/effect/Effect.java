package io.vedette.sentinel.effect;

import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.consensus.LedgerEvent;
import java.util.List;

/**
 * An action that the sentinel core asks its actor to execute. A list of effects is executed
 * immediately and in order.
 */
public sealed interface Effect {
  /**
   * @param role which actor of the process to address, see {@link Role#actorName}
   * @param to control address of the process
   */
  record Send(Role role, Endpoint to, ControlMessage message) implements Effect {}

  /**
   * Write and sync these events, and report {@code onPersisted}. No other one comes before that;
   * what must not be heard earlier is held back by {@link WriteAhead}.
   */
  record Persist(List<LedgerEvent> events) implements Effect {}

  /**
   * Keep a TCP connection to this RESP port and report {@code onTripwireOpened}; when it closes,
   * connect again at once (on refusal, every 100 ms) and report what happened.
   */
  record OpenLivenessConnection(Endpoint endpoint) implements Effect {}

  /** Close that connection and forget it. */
  record CloseLivenessConnection(Endpoint endpoint) implements Effect {}

  /** A newer topology is committed; nodes, proxies and sentinels are told by separate sends. */
  record Publish(Topology topology) implements Effect {}

  /** Publish to subscribers and log. */
  record Emit(SentinelEvent event) implements Effect {}

  /** Log only: of use to whoever asks why, not to clients. */
  record Explain(String text) implements Effect {}

  /**
   * The process at this control address is dead for certain: take it out of the cluster membership.
   */
  record DownMember(Endpoint control) implements Effect {}
}
