package io.vedette.node.subsystem.control.role;

import io.vedette.control.message.Fence;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import java.util.Optional;

/**
 * Controls the replication link of a fenced copy. During an election, it only carries data from a
 * copy that may not be promoted to one that may. Confined to the shard's thread.
 */
final class FencedLink {
  private final String node;
  private final long incarnation;
  private final CopyReplication replication;
  private final DataCompleteness data;

  FencedLink(String node, long incarnation, CopyReplication replication, DataCompleteness data) {
    this.node = node;
    this.incarnation = incarnation;
    this.replication = replication;
    this.data = data;
  }

  /** Disconnects from the old master, and takes part in the catch-up from the source, if any. */
  void leaveMaster(Optional<Fence.Source> source, Optional<Shard> knownShard) {
    Optional<CopyLocation> location =
        source.flatMap(it -> knownShard.flatMap(shard -> shard.copy(it.node())));
    if (location.isEmpty()) {
      // A full resync can take longer than one election.
      if (!replication.isCatchingUp() || !replication.isReplicating()) {
        replication.cutLink();
      }
    } else if (!location.get().node().equals(node)) {
      if (!replication.isCatchingUp()) {
        data.onCatchUpStarted();
      }
      replication.catchUpFrom(location.get().endpoint());
    } else if (source.get().incarnation() == incarnation) {
      replication.serveCatchUp(knownShard.orElseThrow().masterCopy().endpoint());
    } else {
      replication.cutLink();
    }
  }
}
