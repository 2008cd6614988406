package io.vedette.cluster.local;

import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.ProcessRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Updates the cluster size in the sentinels' configuration files, which the next start reads. */
record SentinelFiles(Path dir, ClusterStateFile state) {
  private static final String NODES = "nodes ";
  private static final String REPLICAS = "replicas ";

  /** There are so many nodes from now on. */
  void nodes(int count) throws IOException {
    for (ClusterStateFile.Running sentinel : state.members(ProcessRole.SENTINEL)) {
      Path file = sentinel.member().configFile(dir);
      PrivateFile.write(
          file, Files.readAllLines(file).stream().map(line -> changed(line, count)).toList());
    }
  }

  private static String changed(String line, int nodes) {
    if (line.startsWith(NODES)) {
      return NODES + nodes;
    }
    if (line.startsWith(REPLICAS)) {
      int replicas = Integer.parseInt(line.substring(REPLICAS.length()).strip());
      return REPLICAS + Math.min(replicas, nodes - 1);
    }
    return line;
  }
}
