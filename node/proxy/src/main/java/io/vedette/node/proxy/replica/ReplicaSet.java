package io.vedette.node.proxy.replica;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.link.ReconnectBackoff;
import io.vedette.node.proxy.upstream.link.ShardTarget;
import io.vedette.protocol.reads.ReadFrom;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.runtime.retry.Backoff;
import java.util.ArrayList;
import java.util.List;

/**
 * One event loop's connections to the voting replicas of one shard in one epoch. It chooses the
 * replica for a client and connects in the background, so a read never waits for a connection.
 */
final class ReplicaSet {
  private static final Backoff BACKOFF = new Backoff(50, 2_000);

  /** The successive connections to one replica for one RESP version. */
  private final class Link {
    private final ShardTarget target;
    private final int protocol;
    private final boolean isNear;
    private ReplicaUpstream connection;
    private final ReconnectBackoff backoff = new ReconnectBackoff(BACKOFF);

    Link(CopyLocation replica, int protocol) {
      this.target = new ShardTarget(shard.name(), replica.endpoint(), layout.epoch(), 0);
      this.protocol = protocol;
      this.isNear = pool.isNear(replica);
    }

    void connectIfDue() {
      long nowMs = pool.context().nowMs();
      if ((connection == null || connection.isClosed()) && backoff.isDue(nowMs)) {
        connection = new ReplicaUpstream(pool, shard, target, protocol, backoff);
      }
    }
  }

  private final ReplicaPool pool;
  private final ShardState shard;
  private final Shard layout;
  private final StalenessBound staleness;
  private final List<Link> resp2 = new ArrayList<>();
  private final List<Link> resp3 = new ArrayList<>();
  private final boolean isMasterInLocalZone;
  private final boolean hasNearReplica;

  ReplicaSet(ReplicaPool pool, ShardState shard, Shard layout) {
    this.pool = pool;
    this.shard = shard;
    this.layout = layout;
    this.staleness = new StalenessBound(pool, shard, layout.epoch());
    // A write that only the master and a learner or an excluded replica have is not confirmed.
    List<CopyLocation> voters =
        layout.replicas().stream().filter(copy -> layout.voters().contains(copy.node())).toList();
    for (CopyLocation replica : voters) {
      resp2.add(new Link(replica, 2));
      resp3.add(new Link(replica, 3));
    }
    this.isMasterInLocalZone = pool.isNear(layout.masterCopy());
    this.hasNearReplica = voters.stream().anyMatch(pool::isNear);
  }

  Shard layout() {
    return layout;
  }

  StalenessBound staleness() {
    return staleness;
  }

  /** Whether reads in this mode belong on a replica while all copies are healthy. */
  boolean prefersReplica(ReadFrom mode) {
    return switch (mode) {
      case MASTER -> false;
      case REPLICA -> !resp2.isEmpty();
      case NEAREST -> hasNearReplica || !isMasterInLocalZone && !resp2.isEmpty();
    };
  }

  /**
   * Returns the best connection for a read that requires an offset; null for the master.
   *
   * @param spread distributes the clients over equally good replicas
   */
  ReplicaUpstream choose(ReadFrom mode, int protocol, int spread, long offset) {
    List<Link> links = protocol == 2 ? resp2 : resp3;
    ReplicaUpstream best = null;
    boolean isBestInLocalZone = false;
    for (int i = 0; i < links.size(); i++) {
      Link link = links.get(Math.floorMod(spread + i, links.size()));
      link.connectIfDue();
      boolean isBetter =
          best == null || mode == ReadFrom.NEAREST && link.isNear && !isBestInLocalZone;
      if (isBetter && link.connection.isSuitableFor(offset)) {
        best = link.connection;
        isBestInLocalZone = link.isNear;
      }
    }
    boolean isMasterBetter =
        mode == ReadFrom.NEAREST
            && isMasterInLocalZone
            && !isBestInLocalZone
            && isMasterResponsive();
    return isMasterBetter ? null : best;
  }

  boolean isMasterResponsive() {
    return staleness.isMasterResponsive() && !shard.awaitsMaster();
  }

  /** Applies the timeouts; returns whether it needs another tick. */
  boolean tick() {
    boolean again = false;
    for (ReplicaUpstream connection : connections()) {
      again |= connection.tick(isMasterResponsive());
    }
    return again;
  }

  void close() {
    connections().forEach(ReplicaUpstream::close);
  }

  private List<ReplicaUpstream> connections() {
    List<ReplicaUpstream> connections = new ArrayList<>();
    for (List<Link> links : List.of(resp2, resp3)) {
      for (Link link : links) {
        if (link.connection != null) {
          connections.add(link.connection);
        }
      }
    }
    return connections;
  }
}
