package io.vedette.protocol.aof;

/**
 * Receives what an {@link AofScanner} has verified, in the order of the file. Arrays are valid
 * during the call only.
 */
public interface AofVisitor {
  /**
   * Receives the next bytes of the commands, without annotations. A command or transaction is
   * delivered only if it is complete, but it may span consecutive calls.
   *
   * @param filePosition the file position of the first byte
   * @param streamOffset the replication offset of the first byte
   * @throws AofException if the commands cannot be executed; this stops the scan
   */
  void onCommands(byte[] bytes, int offset, int length, long filePosition, long streamOffset)
      throws AofException;

  /** Receives the replication history of the following commands. */
  void onHistory(AofAnnotation.History onHistory) throws AofException;

  /**
   * Receives a Redis timestamp annotation. Later commands were written at or after this time.
   *
   * @param filePosition the position of the annotation
   */
  default void onTimestamp(long unixSeconds, long filePosition) throws AofException {}
}
