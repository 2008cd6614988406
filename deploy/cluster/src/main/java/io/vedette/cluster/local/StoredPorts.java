package io.vedette.cluster.local;

import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.control.message.MalformedMessageException;
import io.vedette.control.message.MessageCodec;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Recovers the ports of a cluster that has lost its configuration files. Its data names the members
 * by these ports, so it would not start on others.
 */
final class StoredPorts {
  private StoredPorts() {}

  /** Returns the members in the newest topology that a node has stored. An unknown port is 0. */
  static Map<String, ClusterMember> in(Path dir, int nodes) {
    return IntStream.rangeClosed(1, nodes)
        .mapToObj(i -> read(dir.resolve("data/node-" + i + "/topology")))
        .reduce((a, b) -> b.version().isNewerThan(a.version()) ? b : a)
        .map(StoredPorts::membersOf)
        .orElse(Map.of());
  }

  private static Topology read(Path file) {
    try {
      byte[] bytes = Base64.getDecoder().decode(String.join("", Files.readAllLines(file)));
      return MessageCodec.decode(bytes) instanceof TopologyUpdate update
          ? update.topology()
          : Topology.none();
    } catch (IOException | MalformedMessageException | IllegalArgumentException _) {
      return Topology.none();
    }
  }

  private static Map<String, ClusterMember> membersOf(Topology topology) {
    Map<String, ClusterMember> members = new HashMap<>();
    for (SentinelGroup.Member it : topology.sentinels().members()) {
      members.put(
          it.name(), new ClusterMember(ProcessRole.SENTINEL, it.name(), 0, it.control().port(), 0));
    }
    for (int shard = 0; shard < topology.shards().size(); shard++) {
      for (CopyLocation it : topology.shards().get(shard).copies()) {
        int firstPort = it.endpoint().port() - shard;
        members.putIfAbsent(
            it.node(),
            new ClusterMember(ProcessRole.NODE, it.node(), firstPort, it.control().port(), 0));
      }
    }
    return members;
  }
}
