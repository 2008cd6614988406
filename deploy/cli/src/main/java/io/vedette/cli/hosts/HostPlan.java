package io.vedette.cli.hosts;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.DatabaseName;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Zones;
import io.vedette.runtime.config.ByteStrings;
import io.vedette.runtime.config.ConfigTokenizer;
import io.vedette.transport.ConnectionDirectives;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The plan for a multi-host cluster. Each host has a node and a proxy, and most have a sentinel.
 *
 * @param hosts host names or addresses
 * @param tls whether all connections are encrypted
 * @param password the password that clients need
 * @param installed path of the configuration directory on each host; {@code {host}} is replaced by
 *     the host name
 * @param data path of the data directory, with the same placeholder
 * @param zones the availability zone of each host, in the same order; empty for none
 * @param sentinelDirectives further values for the sentinels, by directive
 */
public record HostPlan(
    List<String> hosts,
    int shards,
    boolean tls,
    String password,
    String installed,
    String data,
    List<String> zones,
    DurabilityPreset durability,
    Map<String, String> sentinelDirectives,
    DatabaseName database,
    KeyPlacement placement) {
  static final int PROXY_PORT = ConnectionDirectives.DEFAULT_PORT;
  static final int REPLICA_PORT = 6390;
  static final int COPY_PORT = 7000;
  static final int SENTINEL_PORT = ConnectionDirectives.DEFAULT_SENTINEL_PORT;

  /** The HTTP port of nodes. Proxies and sentinels use the following ports. */
  static final int HTTP_PORT = 9121;

  /** The offset from a client port to the control port. */
  static final int CONTROL = 10_000;

  static final String SECRET = "control.secret";
  private static final int MAX_SHARDS = 256;
  private static final int MAX_SENTINELS = 5;
  private static final int MAX_REPLICAS = 2;

  public HostPlan {
    hosts = HostNames.parse(hosts);
    if (shards < 1 || shards > MAX_SHARDS) {
      throw new ClusterException("--shards must be 1 to " + MAX_SHARDS + ", not " + shards);
    }
    zones = List.copyOf(zones);
    if (!zones.isEmpty() && (zones.size() != hosts.size() || zones.contains(""))) {
      throw new ClusterException(
          "--zones must name one zone for each of the "
              + hosts.size()
              + " hosts, in the order of --hosts");
    }
  }

  private String zoneOf(String host) {
    return zones.isEmpty() ? "" : zones.get(hosts.indexOf(host));
  }

  /**
   * Returns the hosts that run a sentinel, in alternating zones. Their number is odd, because one
   * more would tolerate no further failure. Three replace five if only three survive a zone loss.
   */
  List<String> sentinelHosts() {
    List<String> ordered = Zones.interleave(hosts, this::zoneOf);
    List<String> most = ordered.subList(0, Math.min(MAX_SENTINELS, (hosts.size() - 1) / 2 * 2 + 1));
    List<String> three = most.subList(0, Math.min(3, most.size()));
    return hasZoneMajority(most) && !hasZoneMajority(three) ? three : most;
  }

  private boolean hasZoneMajority(List<String> group) {
    List<String> used = group.stream().map(this::zoneOf).toList();
    return used.stream().anyMatch(zone -> 2 * Collections.frequency(used, zone) > used.size());
  }

  /** Returns whether the data and the sentinel quorum survive the loss of any one zone. */
  boolean mayZoneFail() {
    return !hasZoneMajority(sentinelHosts());
  }

  int sentinels() {
    return sentinelHosts().size();
  }

  int replicas() {
    return Math.min(MAX_REPLICAS, hosts.size() - 1);
  }

  /** Returns whether the cluster survives the loss of any one host with all its data. */
  boolean toleratesHostFailure() {
    return sentinels() > 2;
  }

  /** Returns the number of nodes that host no shard copy. */
  int idleNodes() {
    int holders = zones.isEmpty() ? shards + replicas() : shards * (replicas() + 1);
    return Math.max(0, hosts.size() - holders);
  }

  boolean hasSentinel(String host) {
    return sentinelHosts().contains(host);
  }

  private int number(String host) {
    return hosts.indexOf(host) + 1;
  }

  List<String> node(String host) {
    List<String> lines = new ArrayList<>();
    lines.add("# A node stores shard copies. The copy of shard k listens on port-base + k.");
    lines.addAll(common("node", host, "announce-host", COPY_PORT, HTTP_PORT));
    if (tls) {
      lines.add("port 0");
    }
    lines.add("port-base " + COPY_PORT);
    lines.add("dir " + quoted(of(data, host).resolve("node")));
    lines.add("# Where a write is stored before the reply. Use the same values on all nodes.");
    durability.settings().forEach(it -> lines.add(it.directive() + " " + it.value()));
    if (durability == DurabilityPreset.SAFE && mayZoneFail()) {
      lines.add(
          "# Zones do not share power. 'always' survives an outage of all, at about half the rate.");
      lines.add("appendfsync everysec");
    }
    lines.add("# Memory limit for data (default: a quarter of the machine's memory).");
    lines.add("# maxmemory 4gb");
    lines.add("# Allow 'vedette drill' to inject faults into this node. For test clusters only.");
    lines.add("# enable-drills yes");
    return lines;
  }

  List<String> proxy(String host) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "# The proxy presents all shards as one Redis server. Clients can use any host's"
            + " proxy.");
    lines.addAll(common("proxy", host, "announce-host", PROXY_PORT, HTTP_PORT + 1));
    lines.addAll(port(PROXY_PORT));
    lines.add("# A read-only port, which the sentinels list as a replica.");
    lines.add("proxy-replica-port " + REPLICA_PORT);
    lines.add("# Reject clients on other machines if the password is ever removed.");
    lines.add("protected-mode yes");
    lines.add("# The proxy remembers the voting sentinels here.");
    lines.add("dir " + quoted(of(data, host).resolve("proxy")));
    return lines;
  }

  List<String> sentinel(String host) {
    List<String> lines = new ArrayList<>();
    lines.add("# A sentinel monitors the nodes. A majority of sentinels decides each failover.");
    lines.addAll(common("sentinel", host, "announce-ip", SENTINEL_PORT, HTTP_PORT + 2));
    lines.addAll(port(SENTINEL_PORT));
    lines.add("dir " + quoted(of(data, host).resolve("sentinel")));
    lines.add("quorum " + (sentinels() / 2 + 1));
    lines.add(
        "# Cluster size. 'shards' applies to the first start only; use 'vedette reshard'"
            + " later.");
    lines.add("nodes " + hosts.size());
    lines.add("shards " + shards);
    if (placement.hasRules()) {
      lines.add("# Placement rules, for the first start only. They exclude 'cluster-clients yes'.");
      lines.add(
          placement.rules().stream()
              .map(HostPlan::quoted)
              .collect(Collectors.joining(" ", "together ", "")));
    }
    lines.add(
        "# Replicas per shard. The value in the files of a majority of the sentinels applies.");
    lines.add("replicas " + replicas());
    sentinelDirectives.forEach((name, value) -> lines.add(name + " " + quoted(value)));
    return lines;
  }

  private List<String> port(int port) {
    return tls ? List.of("port 0", "tls-port " + port) : List.of("port " + port);
  }

  private List<String> common(String role, String host, String announce, int port, int httpPort) {
    List<String> lines = new ArrayList<>();
    lines.add("name " + role + "-" + number(host));
    lines.add("database " + database);
    if (!zones.isEmpty()) {
      lines.add(zoneLine(zoneOf(host)));
    }
    if (HostNames.isAddress(host)) {
      String own = host.indexOf(':') < 0 ? "127.0.0.1" : "::1";
      lines.add("bind " + host + (host.equals(own) ? "" : " " + own));
    } else {
      // A host may resolve its own name to a loopback address.
      lines.add("bind * -::*");
      lines.add(announce + " " + host);
    }
    lines.add("# Monitoring endpoints: /metrics, /health, /ready.");
    lines.add("http-port " + httpPort);
    lines.add("# Cluster-internal traffic, authenticated with the shared secret and encrypted.");
    lines.add("control-port " + (port + CONTROL));
    if (tls) {
      lines.add("include " + quoted(installedOn(host).resolve("closed.conf")));
      lines.add(
          "# Clients need only the password. Set to 'yes' to require client certificates too.");
      lines.add("tls-auth-clients no");
    } else {
      lines.add("control-secret-file " + quoted(installedOn(host).resolve(SECRET)));
    }
    lines.add("sentinels " + sentinelAddresses());
    String bytes =
        new String(password.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    lines.add("requirepass " + ConfigTokenizer.quoteIfNeeded(bytes));
    return lines;
  }

  Path installedOn(String host) {
    return of(installed, host);
  }

  private static Path of(String directory, String host) {
    return Path.of(directory.replace("{host}", host));
  }

  private String sentinelAddresses() {
    return sentinelHosts().stream()
        .map(host -> new Address(host, SENTINEL_PORT + CONTROL).toString())
        .collect(Collectors.joining(" "));
  }

  static String zoneLine(String zone) {
    return ControlDirectives.ZONE.name() + " " + quoted(zone);
  }

  private static String quoted(Path path) {
    return quoted(path.toString());
  }

  /** Configuration files are read as one character per byte. */
  private static String quoted(String text) {
    return ConfigTokenizer.quoteIfNeeded(ByteStrings.encode(text));
  }
}
