package io.vedette.node.subsystem.replication;

import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.node.subsystem.aof.backlog.BacklogRange;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Starts an {@link AofCatchUp} for a replica if the append-only file is usable for a partial
 * resync. Confined to the shard's thread.
 */
final class AofCatchUpStarter {
  private static final long REST_MS = 60_000;

  private final ReplicationLog log;
  private final ReplicationPort port;
  private Supplier<Optional<AofLocation>> files = Optional::empty;

  /** After a failure in the middle, replicas get snapshots for a while. */
  private long restUntilMs = Long.MIN_VALUE;

  AofCatchUpStarter(ReplicationLog log, ReplicationPort port) {
    this.log = log;
    this.port = port;
  }

  /** Says where older bytes of the log lie, while they can be trusted to be this log's. */
  void files(Supplier<Optional<AofLocation>> place) {
    files = place;
  }

  /**
   * Looks whether the files hold what a replica has missed; an event tells.
   *
   * @return false if there are no files to be used
   */
  boolean begin(ConnectedReplica member, long from, long nowMs) {
    Optional<AofLocation> place = files.get();
    if (place.isEmpty() || nowMs < restUntilMs) {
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

  /** The files could not be read to the end: the same would happen again. */
  void failed(long nowMs) {
    restUntilMs = nowMs + REST_MS;
  }
}
