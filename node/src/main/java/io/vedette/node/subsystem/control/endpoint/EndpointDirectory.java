package io.vedette.node.subsystem.control.endpoint;

import io.vedette.control.message.AnnouncedAddress;
import io.vedette.control.message.ClusterStatus;
import io.vedette.control.message.ClusterStatus.CopyStatus;
import io.vedette.node.subsystem.control.endpoint.ClusterDirectives.EndpointType;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.store.command.Session;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds what a node reports to Redis Cluster clients in addition to the topology: the announced
 * address of every node, and the sync state and offset of every shard copy. The values come from
 * the sentinels' {@link ClusterStatus} messages. The node's actor writes, and all its copies read.
 */
public final class EndpointDirectory {
  private record CopyId(String shard, String node) {}

  private static final String PLACEMENT_CONFLICT =
      "'cluster-clients yes' cannot be combined with placement rules, because Redis Cluster clients"
          + " compute slots without them. Set it to 'no', or remove the rules with 'vedette reshard"
          + " --shards 1 --clear-rules'";

  private final String ownNode;
  private final ConfigSet config;
  private final Map<String, AnnouncedAddress> addresses = new ConcurrentHashMap<>();
  private final Map<CopyId, CopyStatus> copies = new ConcurrentHashMap<>();
  private volatile boolean hasStatus;
  private volatile boolean hasPlacementRules;

  public EndpointDirectory(String ownNode, ConfigSet config) {
    this.ownNode = ownNode;
    this.config = config;
    config.onApply(List.of(ClusterDirectives.CLUSTER_CLIENTS), this::checkPlacement);
  }

  private void checkPlacement() throws InvalidValueException {
    if (conflictsWithPlacement()) {
      throw new InvalidValueException(PLACEMENT_CONFLICT);
    }
  }

  private boolean conflictsWithPlacement() {
    return hasPlacementRules && config.get(ClusterDirectives.CLUSTER_CLIENTS);
  }

  /**
   * Returns the warnings for the cluster's status. A configuration file bypasses the check of
   * CONFIG SET.
   */
  public List<String> warnings() {
    return conflictsWithPlacement() ? List.of(PLACEMENT_CONFLICT) : List.of();
  }

  /** Returns the address for this node's heartbeats; empty while {@code cluster-clients} is off. */
  public Optional<AnnouncedAddress> ownAddress() {
    return config.get(ClusterDirectives.CLUSTER_CLIENTS)
        ? Optional.of(ClusterDirectives.address(config))
        : Optional.empty();
  }

  /** Runs the listener, on any thread, whenever {@link #ownAddress} may have changed. */
  public void onOwnAddressChange(Runnable listener) {
    config.onChange(ClusterDirectives.CLUSTER_CLIENTS, _ -> listener.run());
    ClusterDirectives.ADDRESS.forEach(directive -> config.onChange(directive, _ -> listener.run()));
  }

  /** Explains why this node's configured address does not fully apply; empty if it does. */
  public String ownAddressWarning(Topology topology) {
    if (conflictsWithPlacement()) {
      return PLACEMENT_CONFLICT;
    }
    AnnouncedAddress address = ClusterDirectives.address(config);
    if (!address.equals(AnnouncedAddress.NONE) && ownAddress().isEmpty()) {
      return "cluster-announce-* has no effect until cluster-clients is yes";
    }
    for (Shard shard : topology.shards()) {
      if (shard.copy(ownNode).filter(copy -> isAmbiguous(shard, copy)).isPresent()) {
        return "Another node announces the same address, so clients get the internal addresses;"
            + " give each node its own cluster-announce-ip or cluster-announce-port";
      }
    }
    int base = Math.max(address.portBase(), address.tlsPortBase());
    return base + topology.shards().size() - 1 <= ClusterDirectives.MAX_PORT
        ? ""
        : "The announced port "
            + base
            + " is too high for "
            + topology.shards().size()
            + " shards, so clients get the listening ports of the last ones;"
            + " lower cluster-announce-port or cluster-announce-tls-port";
  }

  public void onStatus(ClusterStatus status) {
    status.nodes().forEach(node -> addresses.put(node.node(), node.address()));
    status.copies().forEach(copy -> copies.put(new CopyId(copy.shard(), copy.node()), copy));
    hasStatus = true;
  }

  /** Forgets removed copies, because they are empty if they are added again. */
  public void onTopology(Topology topology) {
    hasPlacementRules = topology.placement().hasRules();
    Set<CopyId> present = new HashSet<>();
    for (Shard shard : topology.shards()) {
      shard.copies().forEach(copy -> present.add(new CopyId(shard.name(), copy.node())));
    }
    copies.keySet().retainAll(present);
  }

  /**
   * Whether a copy has received its shard's data since its process started. Sentinels of earlier
   * releases do not report this. With them, every copy counts as synced, and one that is not
   * redirects its readers.
   */
  public boolean hasSynced(String shard, String node) {
    CopyStatus status = copies.get(new CopyId(shard, node));
    return status == null ? !hasStatus : status.hasSynced();
  }

  /** Returns a copy's last reported replication offset; 0 if there is none. */
  public long offsetBytes(String shard, String node) {
    CopyStatus status = copies.get(new CopyId(shard, node));
    return status == null ? 0 : status.offsetBytes();
  }

  /** Returns the address at which this client reaches a copy of one of the topology's shards. */
  public ClientEndpoint endpoint(
      Topology topology, Shard shard, CopyLocation copy, Session client) {
    AnnouncedAddress announced =
        isAmbiguous(shard, copy) ? AnnouncedAddress.NONE : announcedBy(copy);
    boolean usesIpv6 = !announced.ipv6().isEmpty() && client.remoteAddress().startsWith("[");
    String ip = usesIpv6 ? announced.ipv6() : announced.ip();
    String hostname = announced.hostname();
    if (ip.isEmpty()) {
      ip = copy.endpoint().host();
      hostname = hostname.isEmpty() && !isIpAddress(ip) ? ip : hostname;
    }
    EndpointType type = config.get(ClusterDirectives.ENDPOINT_TYPE);
    int plainPort = port(announced.portBase(), topology, shard, copy.endpoint().port());
    // A copy accepts both kinds of connection on one port.
    int tlsPort = port(announced.tlsPortBase(), topology, shard, plainPort);
    return new ClientEndpoint(
        type == EndpointType.HOSTNAME && hostname.isEmpty() ? EndpointType.IP : type,
        ip,
        hostname,
        client.socket().isEncrypted() ? tlsPort : plainPort,
        plainPort,
        tlsPort,
        announced.busPort() == 0 ? copy.control().port() : announced.busPort());
  }

  private AnnouncedAddress announcedBy(CopyLocation copy) {
    return copy.node().equals(ownNode)
        ? ClusterDirectives.address(config)
        : addresses.getOrDefault(copy.node(), AnnouncedAddress.NONE);
  }

  /**
   * Whether another copy of the shard announces the same host and port. A replica would then
   * redirect clients to itself.
   */
  private boolean isAmbiguous(Shard shard, CopyLocation copy) {
    AnnouncedAddress address = announcedBy(copy);
    if (address.ip().isEmpty() && address.hostname().isEmpty()) {
      return false;
    }
    for (CopyLocation other : shard.copies()) {
      if (!other.node().equals(copy.node())
          && announcedBy(other).equals(address)
          && (address.portBase() != 0 || other.endpoint().port() == copy.endpoint().port())) {
        return true;
      }
    }
    return false;
  }

  private static int port(int base, Topology topology, Shard shard, int fallback) {
    List<Shard> shards = topology.shards();
    for (int k = 0; base != 0 && k < shards.size() && base + k <= ClusterDirectives.MAX_PORT; k++) {
      if (shards.get(k).name().equals(shard.name())) {
        return base + k;
      }
    }
    return fallback;
  }

  private static boolean isIpAddress(String host) {
    return host.indexOf(':') >= 0 || host.chars().allMatch(c -> c == '.' || Character.isDigit(c));
  }
}
