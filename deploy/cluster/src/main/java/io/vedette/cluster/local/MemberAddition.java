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
 * Writes the configuration for one more node or sentinel of a local cluster: a copy of the last
 * one's, with its own name, ports and zone.
 */
record MemberAddition(Path dir, ClusterStateFile state) {
  ClusterMember write(ProcessRole role, FreePorts ports) throws IOException {
    ClusterMember last =
        state.members(role).stream()
            .map(ClusterStateFile.Running::member)
            .max(Comparator.comparingInt(MemberAddition::number))
            .orElseThrow(() ->
                new ClusterException(
                    "the cluster has no " + role.command() + " to copy the configuration from"));
    String name = role.command() + "-" + (number(last) + 1);
    ClusterMember added =
        role == ProcessRole.NODE
            ? ClusterLayout.newNode(ports, name, state.shards())
            : new ClusterMember(
                role, name, ports.near(last.port() + 1), ports.block(1), ports.block(1));
    Files.createDirectories(added.dataDir(dir));
    int zones = PreviousCluster.in(dir).map(PreviousCluster::zones).orElse(0);
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(last.configFile(dir))) {
      String directive = line.split(" ", 2)[0];
      lines.add(
          switch (directive) {
            case "name" -> "name " + added.name();
            case "port-base", "port", "tls-port" ->
                line.equals(directive + " " + last.port()) ? directive + " " + added.port() : line;
            case "control-port" -> "control-port " + added.controlPort();
            case "http-port" -> "http-port " + added.httpPort();
            case "dir" -> line.replace(last.dataDir(dir).toString(), added.dataDir(dir).toString());
            case "availability-zone" -> zones == 0 ? line : LocalZones.line(added, zones);
            default -> line;
          });
    }
    PrivateFile.write(added.configFile(dir), lines);
    new MemberFiles(dir, state.withAdded(added)).update();
    return added;
  }

  private static int number(ClusterMember member) {
    return Integer.parseInt(member.name().substring(member.name().indexOf('-') + 1));
  }
}
