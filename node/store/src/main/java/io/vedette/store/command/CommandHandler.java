package io.vedette.store.command;

/**
 * Implements one command: reads the arguments and the keyspace, writes exactly one reply, and
 * reports any changes. It runs on the shard's thread and must not keep anything of the {@link
 * Execution} after it returns.
 */
@FunctionalInterface
public interface CommandHandler {
  /**
   * Executes the command.
   *
   * @throws CommandError to reply with an error; only allowed before any data has changed
   */
  void execute(Execution x);
}
