package io.vedette.auth.login;

/**
 * The per-connection statistics that {@code CLIENT LIST} reports.
 *
 * @param queuedCommands commands queued in the client's transaction; -1 outside a transaction
 * @param inputBytes bytes received but not yet executed, excluding {@code argumentBytes}
 * @param spareBytes unused capacity of the input buffer
 * @param argumentBytes size of the arguments received so far for an incomplete command
 * @param queuedBytes size of the commands queued in the transaction
 * @param outputBytes size of the replies that the client has not read yet
 * @param lastCommand the last command with its subcommand; NULL before the first command
 * @param redirect the client that receives invalidation messages, as {@code CLIENT GETREDIR}
 *     reports it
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

  /** Returns the total size of the client's buffers. */
  long memoryBytes() {
    return inputBytes + spareBytes + argumentBytes + queuedBytes + outputBytes;
  }
}
