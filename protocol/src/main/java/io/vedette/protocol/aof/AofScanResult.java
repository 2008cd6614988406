package io.vedette.protocol.aof;

/** The result of scanning an incremental AOF file: complete, torn by a crash, or corrupt. */
public sealed interface AofScanResult {
  /** Returns the replication offset at the end of the intact part. */
  long streamOffset();

  /**
   * The file is intact, and all of its commands were delivered.
   *
   * @param fileBytes the file size without preallocated space
   * @param streamOffset the replication offset at the end of the file
   */
  record Complete(long fileBytes, long streamOffset) implements AofScanResult {}

  /**
   * The writer crashed during a write. The intact prefix was delivered, and the rest was never
   * reported as durable.
   *
   * <p>To repair the file, write {@code closingLine} at {@code keepBytes}, sync, and truncate after
   * it. This order is crash-safe.
   *
   * @param keepBytes the size of the intact prefix
   * @param closingLine the checksum line that must end the prefix; empty if none is needed
   * @param streamOffset the replication offset at the end of the prefix
   * @param reason a clause that explains why the file is torn
   */
  record Torn(long keepBytes, byte[] closingLine, long streamOffset, String reason)
      implements AofScanResult {}

  /**
   * The file has corruption that a crash cannot explain, and must not be used unrepaired.
   *
   * @param position where the corruption was detected
   * @param intactBytes the size of the intact prefix, which was delivered
   * @param closingLine the checksum line that must end the prefix; empty if none is needed
   * @param streamOffset the replication offset at the end of the prefix
   * @param reason a clause that describes the corruption
   */
  record Damaged(
      long position, long intactBytes, byte[] closingLine, long streamOffset, String reason)
      implements AofScanResult {}
}
