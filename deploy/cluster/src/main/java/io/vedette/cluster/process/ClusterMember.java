package io.vedette.cluster.process;

import io.vedette.client.Address;
import io.vedette.cluster.ProcessRole;
import java.nio.file.Path;
import java.util.List;

/**
 * One process in a cluster's layout.
 *
 * @param port its RESP port: a proxy's client port, a sentinel's API port, or the port of a node's
 *     copy of shard 0 (its copy of shard {@code k} listens on {@code port + k})
 * @param controlPort its port for control messages between processes
 * @param httpPort its HTTP port; 0 if disabled
 */
public record ClusterMember(
    ProcessRole role, String name, int port, int controlPort, int httpPort) {

  /** Lists the names of the processes for a message. */
  public static String names(List<ClusterMember> members) {
    return String.join(", ", members.stream().map(ClusterMember::name).toList());
  }

  /** Returns the RESP address. */
  public Address address() {
    return Address.local(port);
  }

  public Address controlAddress() {
    return Address.local(controlPort);
  }

  public Path configFile(Path dir) {
    return dir.resolve("config").resolve(name + ".conf");
  }

  public Path dataDir(Path dir) {
    return dir.resolve("data").resolve(name);
  }

  public Path logFile(Path dir) {
    return dir.resolve("log").resolve(name + ".log");
  }
}
