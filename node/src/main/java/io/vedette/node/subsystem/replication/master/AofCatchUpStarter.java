package io.vedette.node.subsystem.replication.master;

import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.node.subsystem.aof.backlog.BacklogRange;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Starts an {@link AofCatchUp} for a replica if the append-only file is usable for a partial
 * resync. Confined to the shard's thread.
 */
final class AofCatchUpStarter {
  private static final long COOLDOWN_MS = 60_000;

  private final ReplicationLog log;
  private final ReplicationPort port;
  private Supplier<Optional<AofLocation>> files = Optional::empty;

  /** After a failed catch-up, replicas get full resyncs until this time. */
  private long suspendedUntilMs = Long.MIN_VALUE;

  AofCatchUpStarter(ReplicationLog log, ReplicationPort port) {
    this.log = log;
    this.port = port;
  }

  /** Sets the supplier of the AOF's location, which is empty unless the AOF matches the log. */
  void files(Supplier<Optional<AofLocation>> place) {
    files = place;
  }

  /**
   * Starts to check whether the files contain the missing range; an event has the result.
   *
   * @return false if there are no usable files
   */
  boolean begin(ConnectedReplica member, long from, long nowMs) {
    Optional<AofLocation> place = files.get();
    if (place.isEmpty() || nowMs < suspendedUntilMs) {
      return false;
    }
    LogReader behind = log.read(log.firstOffset());
    ReplicationPort.FileFeed feed =
        port.readFiles(
            new BacklogRange(
                member.progress.sessionId(),
                place.get().directory(),
                place.get().fileName(),
                from,
                behind.position()));
    member.catchUp = new AofCatchUp(from, behind, member, feed);
    return true;
  }

  /** Suspends catch-ups after a read error, which would probably recur. */
  void failed(long nowMs) {
    suspendedUntilMs = nowMs + COOLDOWN_MS;
  }
}
