package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.message.PeerMessage;

/** An input to the state machine. */
public sealed interface TransactionEvent {
  record Start() implements TransactionEvent {}

  /** The coordinator's request for its own lock was granted, or has to wait. */
  record OwnLockChanged() implements TransactionEvent {}

  record Received(String shard, PeerMessage message) implements TransactionEvent {}

  /** No backup blocks commits any longer. */
  record CutEnded() implements TransactionEvent {}

  /** The commands have yielded the thread, and may continue. */
  record Resumed() implements TransactionEvent {}

  /** SCRIPT KILL or FUNCTION KILL has chosen this script. */
  record Killed(TransactionCommand script) implements TransactionEvent {}

  /** The coordinator's commit record, or the data that it has read, is now durable enough. */
  record Durable() implements TransactionEvent {}

  /** Messages to or from a shard may have been lost. */
  record Unreachable(String shard) implements TransactionEvent {}

  /** A handover waits for running transactions. */
  record Drain() implements TransactionEvent {}

  /** This copy is no longer the master. */
  record Demoted() implements TransactionEvent {}

  record Tick() implements TransactionEvent {}
}
