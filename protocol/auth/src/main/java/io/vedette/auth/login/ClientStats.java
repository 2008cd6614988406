package io.vedette.auth.login;

/**
 * What {@code CLIENT LIST} tells of a client beyond who it is.
 *
 * @param queuedCommands of its transaction; -1 if there is none
 * @param inputBytes received and not executed, but for {@code argumentBytes}
 * @param spareBytes held for more input
 * @param argumentBytes of the arguments that are here of a command that is still arriving
 * @param queuedBytes of the transaction
 * @param outputBytes of replies that it has not taken
 * @param lastCommand with its subcommand; NULL before the first
 * @param redirect who is told of changes to what it read, as {@code CLIENT GETREDIR} says
 */
public record ClientStats(
    int fileDescriptor,
    int db,
    int channels,
    int patterns,
    int shardChannels,
    int queuedCommands,
    long inputBytes,
    long spareBytes,
    long argumentBytes,
    long queuedBytes,
    long outputBytes,
    String lastCommand,
    long redirect) {

  /** What the client takes of the port's memory. */
  long memoryBytes() {
    return inputBytes + spareBytes + argumentBytes + queuedBytes + outputBytes;
  }
}
