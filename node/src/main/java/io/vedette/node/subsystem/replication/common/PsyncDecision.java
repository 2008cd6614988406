package io.vedette.node.subsystem.replication.common;

import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;

/**
 * Decides whether {@code PSYNC id offset} gets a partial or a full resync. As in Redis, a partial
 * resync requires the same history up to the requested offset, and a backlog that still contains
 * everything from that offset on.
 */
public sealed interface PsyncDecision {
  /** The replication ID sent by a replica that has no history. */
  String NO_HISTORY = "?";

  /** Send the log from here. */
  record Continue(long fromOffset) implements PsyncDecision {}

  /** The offset is no longer in memory, but the append-only file may have it. */
  record FromFiles(long fromOffset, String otherwise) implements PsyncDecision {}

  /** Send a snapshot. */
  record Full(String reason) implements PsyncDecision {}

  /**
   * @param requestedOffset the byte that the replica wants next, counted from 1
   */
  static PsyncDecision decide(
      String requestedReplId,
      long requestedOffset,
      ReplicationHistory history,
      ReplicationLog log) {
    if (requestedReplId.equals(NO_HISTORY)) {
      return new Full("the replica has no replication history");
    }
    if (!history.contains(requestedReplId, requestedOffset)) {
      return new Full(
          requestedReplId.equals(history.secondId())
              ? "the replica is ahead of the shared replication history"
              : "the replica has a different replication history");
    }
    long have = requestedOffset - 1;
    if (have < log.firstOffset()) {
      return new FromFiles(have, "the backlog starts at offset " + log.firstOffset());
    }
    if (have > log.offset()) {
      return new Full("the replica is ahead of this master, which is at offset " + log.offset());
    }
    return new Continue(have);
  }
}
