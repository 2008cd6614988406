package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofManifest;

/**
 * How a task ended.
 *
 * @param chain the chain that the task was for, as counted by {@link AppendOnlyFile}
 * @param failure the system's text, or null
 * @param syncFailed whether it was an fsync of the open increment that failed, so that nothing is
 *     known of its bytes any more
 * @param syncNs what its fsyncs of the open increment took; 0 without one
 * @param fileBytes size of the open increment
 * @param inForce the folder's manifest, after {@link AofTask.Prepare}; else null
 */
public record AofTaskResult(
    long chain,
    AofTask task,
    String failure,
    boolean syncFailed,
    long syncNs,
    long fileBytes,
    AofManifest inForce) {
  /** Whether it did all that it should. */
  boolean succeeded() {
    return failure == null;
  }
}
