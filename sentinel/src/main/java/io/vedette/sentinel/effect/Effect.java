package io.vedette.sentinel.effect;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.history.HistoryEntry;
import java.util.List;

/**
 * An action that the sentinel core asks its actor to execute. A list of effects is executed
 * immediately and in order.
 */
public sealed interface Effect {
  /**
   * @param role the actor to address in the target process; see {@link Role#actorName}
   * @param to the control address of the target process
   */
  record Send(Role role, Endpoint to, ControlMessage message) implements Effect {}

  /**
   * Writes and fsyncs these events, then calls {@code onPersisted}. Only one write is in flight at
   * a time. {@link WriteAhead} holds back the messages that depend on it.
   */
  record Persist(List<LedgerEvent> events) implements Effect {}

  /**
   * Keeps a TCP connection to this RESP port open and calls {@code onLivenessConnectionOpened}.
   * When it closes, reconnects immediately (every 100 ms while refused) and reports the outcome.
   */
  record OpenLivenessConnection(Endpoint endpoint) implements Effect {}

  /** Closes the liveness connection and stops reconnecting. */
  record CloseLivenessConnection(Endpoint endpoint) implements Effect {}

  /** Announces a newly committed topology. Other processes are notified by separate sends. */
  record Publish(Topology topology) implements Effect {}

  /** Adds committed changes to the history. Nothing waits for that. */
  record RecordChanges(List<ClusterChange> changes, boolean isLeader) implements Effect {}

  /** Adds outages to the history. */
  record RecordOutages(List<HistoryEntry> entries) implements Effect {}

  /** Publishes an event to subscribers and logs it. */
  record Emit(SentinelEvent event) implements Effect {}

  /** Logs a diagnostic message without publishing it to clients. */
  record Explain(String text) implements Effect {}

  /** Removes the process at this control address, known to be dead, from the cluster membership. */
  record DownMember(Endpoint control) implements Effect {}

  /** Stops the process, because this sentinel was removed from the voters. */
  record Stop() implements Effect {}

  /** Logs the reason, and ends the process with status 1. */
  record Fail(String reason) implements Effect {}

  /** Asks the process at this control address to join the cluster membership without delay. */
  record InviteMember(Endpoint control) implements Effect {}
}
