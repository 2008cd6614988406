package io.vedette.cluster.local;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Adds the configuration for one more node to a local cluster: a copy of the last node's, with its
 * own name, ports and zone. Also updates the node count in the sentinels' files, which the next
 * {@code up} reads.
 */
record NodeAddition(Path dir, ClusterStateFile state) {
  ClusterMember write(FreePorts ports) throws IOException {
    ClusterMember last =
        state.members(ProcessRole.NODE).stream()
            .map(ClusterStateFile.Running::member)
            .max(Comparator.comparingInt(NodeAddition::number))
            .orElseThrow(
                () ->
                    new ClusterException("the cluster has no node to copy the configuration from"));
    ClusterMember added =
        new ClusterMember(
            ProcessRole.NODE,
            "node-" + (number(last) + 1),
            ports.block(Math.max(state.shards(), ClusterLayout.COPIES_OF_A_NODE)),
            ports.block(1),
            ports.block(1));
    Files.createDirectories(added.dataDir(dir));
    int zones = PreviousCluster.in(dir).map(PreviousCluster::zones).orElse(0);
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(last.configFile(dir))) {
      lines.add(
          switch (line.split(" ", 2)[0]) {
            case "name" -> "name " + added.name();
            case "port-base" -> "port-base " + added.port();
            case "control-port" -> "control-port " + added.controlPort();
            case "http-port" -> "http-port " + added.httpPort();
            case "dir" -> line.replace(last.dataDir(dir).toString(), added.dataDir(dir).toString());
            case "availability-zone" -> zones == 0 ? line : LocalZones.line(added, zones);
            default -> line;
          });
    }
    PrivateFile.write(added.configFile(dir), lines);
    new SentinelFiles(dir, state).nodes(state.members(ProcessRole.NODE).size() + 1);
    return added;
  }

  private static int number(ClusterMember node) {
    return Integer.parseInt(node.name().substring("node-".length()));
  }
}
