package io.vedette.tests.simulation.server;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The size and configuration with which a simulated cluster starts.
 *
 * @param directives names and values of the nodes' configuration, alternating
 * @param maxDiskLatencyUs the longest time that an fsync takes
 */
public record SimClusterLayout(
    int nodes,
    int shards,
    int replicas,
    List<String> directives,
    int maxDiskLatencyUs,
    SimSentinelSettings sentinelSettings,
    boolean isStandby) {
  static final String DATABASE = "sim";

  static final int PROXIES = 2;

  private static final int SENTINELS = 3;

  /** Creates the layout of a primary. */
  public SimClusterLayout(
      int nodes,
      int shards,
      int replicas,
      List<String> directives,
      int maxDiskLatencyUs,
      SimSentinelSettings sentinelSettings) {
    this(nodes, shards, replicas, directives, maxDiskLatencyUs, sentinelSettings, false);
  }

  /** Creates a layout whose sentinels have short timeouts. */
  public SimClusterLayout(
      int nodes, int shards, int replicas, List<String> directives, int maxDiskLatencyUs) {
    this(nodes, shards, replicas, directives, maxDiskLatencyUs, SimSentinelSettings.SHORT_TIMEOUTS);
  }

  /** Creates a layout with three copies of each shard. */
  public SimClusterLayout(int nodes, int shards, List<String> directives, int maxDiskLatencyUs) {
    this(nodes, shards, 2, directives, maxDiskLatencyUs);
  }

  /** Assigns the processes of each role to three zones, by the numbers in their host names. */
  public static String zoneOf(String host) {
    int number = Integer.parseInt(host.substring(host.lastIndexOf('-') + 1));
    return "zone-" + ((number - 1) % SENTINELS + 1);
  }

  /** The control addresses of the sentinels. */
  List<Endpoint> sentinels() {
    return IntStream.rangeClosed(1, SENTINELS)
        .mapToObj(i -> new Endpoint(host("sentinel", i), 1))
        .toList();
  }

  /** The name of a machine, which differs between a primary and its standby. */
  String host(String role, int number) {
    return (isStandby ? "standby-" : "") + role + "-" + number;
  }
}
