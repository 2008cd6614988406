package io.vedette.tests.simulation.server;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.disk.SimDisk;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * What a node with one shard has after a start on given files, without any peer.
 *
 * @param serves false if the copy refuses its files, and exits or waits for a master's data
 * @param isTrusted whether it claims to have all writes that its predecessor acknowledged
 * @param files the content of its files after the start's cleanup, by path
 */
record RestartedNode(
    boolean serves, List<String> list, boolean isTrusted, Map<String, String> files) {
  static final String LIST = "list";
  private static final long START_MS = 250;

  static RestartedNode start(
      String host, SimClusterLayout layout, Topology topology, SimDisk disk, byte[] crashRecord) {
    Scheduler scheduler = new Scheduler(0);
    SimNetwork network = new SimNetwork(scheduler, 500);
    SimNode node = new SimCluster(network, layout).node(host);
    String shard = topology.shards().getFirst().name();

    node.useRealSnapshotWriter();
    node.disk().restore(disk);
    node.sharedMemory().put(shard, ByteBuffer.wrap(crashRecord.clone()));
    node.start();
    node.onControlMessage(new TopologyUpdate(layout.sentinels().getFirst(), topology));
    try {
      scheduler.runFor(START_MS);
    } catch (IllegalStateException e) {
      if (!e.getMessage().contains("can't load")) {
        throw e;
      }
      return new RestartedNode(false, List.of(), false, node.disk().contents());
    }
    SimCopy copy = node.copy(shard);
    return new RestartedNode(
        !copy.parts().replication().isDataReleased(),
        copy.list(LIST),
        new CopyInspector(copy).progress().predecessor() != ReplicationProgress.NO_PREDECESSOR,
        node.disk().contents());
  }
}
