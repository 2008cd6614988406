package io.vedette.store.command;

/** Executes the commands queued in a transaction. Implemented by the shard's core. */
@FunctionalInterface
public interface TransactionRunner {
  /** Runs all commands atomically and in order, and replies with an array of their replies. */
  void run(Transaction transaction);
}
