package io.vedette.node.subsystem.transaction;

/** An input to the state machine. */
sealed interface TransactionEvent {
  record Start() implements TransactionEvent {}

  /** The coordinator holds its own lock for this attempt. */
  record OwnLockGranted(String id) implements TransactionEvent {}

  record Received(String shard, PeerMessage message) implements TransactionEvent {}

  /** No backup blocks commits any longer. */
  record CutEnded() implements TransactionEvent {}

  /** The local steps have run, and the commit record is logged if there is one. */
  record Executed() implements TransactionEvent {}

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
