package io.vedette.store.command;

/** Executes the commands queued in a transaction. Implemented by the shard's core. */
@FunctionalInterface
public interface TransactionRunner {
  /** Runs all commands in order, with nothing between them, and answers an array of replies. */
  void run(Transaction transaction);
}
