package io.vedette.node.warmup;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;

/** Builds the topology of a scratch shard, which no sentinel knows. */
final class ScratchTopology {
  static final String SHARD = "scratch";

  /** The epoch in which the load runs. A scratch failover starts in the one before. */
  static final long EPOCH = 2;

  static final long INCARNATION = 1;

  /** Stands for every control address. Nothing connects to it. */
  static final Endpoint CONTROL = new Endpoint(ScratchTarget.HOST, 1);

  private ScratchTopology() {}

  /** Returns a topology with a copy on each port. The first is the master. */
  static Topology of(List<Integer> ports, long epoch) {
    List<CopyLocation> copies =
        ports.stream()
            .map(port ->
                new CopyLocation(nodeName(port), new Endpoint(ScratchTarget.HOST, port), CONTROL))
            .toList();
    Shard shard =
        new Shard(SHARD, SlotSet.even(0, 1), epoch, copies.getFirst().node(), INCARNATION, copies);
    return new Topology(new TopologyVersion(epoch, 0), List.of(shard))
        .withSentinels(SentinelGroup.NONE.withFeatureLevel(FeatureLevel.SUPPORTED));
  }

  static String nodeName(int port) {
    return "node-" + port;
  }
}
