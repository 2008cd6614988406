package io.vedette.cluster.local;

import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.ProcessRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Updates the configuration files of a local cluster after a process has joined or left. */
record MemberFiles(Path dir, ClusterStateFile state) {
  void update() throws IOException {
    for (ClusterStateFile.Running process : state.processes()) {
      Path file = process.member().configFile(dir);
      List<String> lines = Files.readAllLines(file);
      List<String> updated = lines.stream().map(this::updated).toList();
      if (!updated.equals(lines)) {
        PrivateFile.write(file, updated);
      }
    }
  }

  private String updated(String line) {
    int nodes = state.members(ProcessRole.NODE).size();
    List<String> sentinels =
        state.members(ProcessRole.SENTINEL).stream()
            .map(it -> it.member().controlAddress().toString())
            .toList();
    String[] words = line.split(" ", 2);
    return switch (words[0]) {
      case "nodes" -> "nodes " + nodes;
      case "replicas" -> "replicas " + Math.min(Integer.parseInt(words[1].strip()), nodes - 1);
      case "sentinels" -> "sentinels " + String.join(" ", sentinels);
      case "quorum" -> "quorum " + (sentinels.size() / 2 + 1);
      default -> line;
    };
  }
}
