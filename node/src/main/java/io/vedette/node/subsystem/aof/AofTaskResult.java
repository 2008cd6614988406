package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofManifest;

/**
 * The result of an {@link AofTask}.
 *
 * @param chain the number that {@link AppendOnlyFile} gave to the task's chain of files
 * @param failure the operating system's error message, or null on success
 * @param syncFailed whether an fsync of the open incremental file failed, which leaves its content
 *     unknown
 * @param filesChanged whether the failure is that files were deleted, renamed or replaced
 * @param syncNs the time spent in fsyncs of the open incremental file; 0 if there was none
 * @param fileBytes the size of the open incremental file
 * @param usedSequences has the highest sequence numbers in the directory, after {@link
 *     AofTask.Prepare} and {@link AofTask.Reopen}; otherwise null
 * @param spaceShortage the error that keeps space from being reserved for further writes, or null
 */
public record AofTaskResult(
    long chain,
    AofTask task,
    String failure,
    boolean syncFailed,
    boolean filesChanged,
    long syncNs,
    long fileBytes,
    AofManifest usedSequences,
    String spaceShortage)
    implements AofMessage {
  boolean succeeded() {
    return failure == null;
  }

  /** Whether the shard must receive this result. */
  public boolean isReported() {
    return filesChanged || !(task instanceof AofTask.Check check) || check.isAwaited();
  }

  /** Returns the fsync that the disk thread runs next, or null. */
  public AofTask.Sync separateSync() {
    return succeeded()
            && task instanceof AofTask.Write write
            && write.fsync() == AofTask.Fsync.SEPARATE
        ? new AofTask.Sync(write.endOffset())
        : null;
  }
}
