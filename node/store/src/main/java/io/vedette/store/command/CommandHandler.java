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
   * @throws CommandError to answer an error; nothing may have been changed by then
   */
  void execute(Execution x);
}
