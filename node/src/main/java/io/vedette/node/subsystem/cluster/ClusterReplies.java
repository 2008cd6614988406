package io.vedette.node.subsystem.cluster;

import io.vedette.node.subsystem.control.endpoint.ClientEndpoint;
import io.vedette.node.subsystem.control.endpoint.ClusterDirectives.EndpointType;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Formats CLUSTER replies as Redis 7.2 does. */
final class ClusterReplies {
  /** Provides the cluster state that the topology does not contain, as this copy sees it. */
  interface Knowledge {
    /** Whether the node is the copy that answers. */
    boolean isSelf(ClusterNode node);

    /** Whether a majority of sentinels considers the node down. */
    boolean isDown(ClusterNode node);

    /** Whether the node has received its shard's data since its process started. */
    boolean hasSynced(ClusterNode node);

    /** Returns the node's last known replication offset; 0 if none is known. */
    long offset(ClusterNode node);

    /** Whether copies accept unencrypted connections. */
    boolean isPlain();

    /** Whether copies accept TLS connections. */
    boolean isEncrypted();
  }

  private final ClusterMap map;
  private final Knowledge clusterState;
  private final Function<ClusterNode, ClientEndpoint> endpoints;

  /**
   * @param endpoints returns a node's address for the client that asks
   */
  ClusterReplies(
      ClusterMap map, Knowledge clusterState, Function<ClusterNode, ClientEndpoint> endpoints) {
    this.map = map;
    this.clusterState = clusterState;
    this.endpoints = endpoints;
  }

  /** CLUSTER SLOTS: the ranges in order, each with its master and its usable replicas. */
  void slots(ReplyBuffer reply) {
    reply.array(map.ranges().size());
    for (ClusterMap.Range range : map.ranges()) {
      List<ClusterNode> nodes =
          map.nodesOf(range.shard()).stream()
              .filter(node -> node.isMaster() || isOnline(node))
              .toList();
      reply.array(2 + nodes.size());
      reply.integer(range.slots().first());
      reply.integer(range.slots().last());
      nodes.forEach(node -> describeInSlots(reply, node));
    }
  }

  /** The metadata map holds the names that are not the preferred endpoint. */
  private void describeInSlots(ReplyBuffer reply, ClusterNode node) {
    ClientEndpoint endpoint = endpoints.apply(node);
    reply.array(4);
    if (endpoint.type() == EndpointType.UNKNOWN_ENDPOINT) {
      reply.nullBulk();
    } else {
      reply.bulk(endpoint.host());
    }
    reply.integer(endpoint.port());
    reply.bulk(node.id());
    Map<String, Object> metadata = new LinkedHashMap<>();
    if (endpoint.type() != EndpointType.IP) {
      metadata.put("ip", endpoint.ip());
    }
    if (endpoint.type() != EndpointType.HOSTNAME && !endpoint.hostname().isEmpty()) {
      metadata.put("hostname", endpoint.hostname());
    }
    putZone(metadata, node);
    write(reply, metadata);
  }

  /** CLUSTER SHARDS: the shards with all their nodes. */
  void shards(ReplyBuffer reply) {
    List<Shard> shards = map.topology().shards();
    reply.array(shards.size());
    for (Shard shard : shards) {
      reply.map(2);
      reply.bulk("slots");
      List<SlotRange> ranges = shard.slots().ranges();
      reply.array(2 * ranges.size());
      for (SlotRange range : ranges) {
        reply.integer(range.first());
        reply.integer(range.last());
      }
      reply.bulk("nodes");
      List<ClusterNode> nodes = map.nodesOf(shard);
      reply.array(nodes.size());
      nodes.forEach(node -> describeInShards(reply, node));
    }
  }

  private void describeInShards(ReplyBuffer reply, ClusterNode node) {
    ClientEndpoint endpoint = endpoints.apply(node);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", node.id());
    if (clusterState.isPlain()) {
      fields.put("port", endpoint.plainPort());
    }
    if (clusterState.isEncrypted()) {
      fields.put("tls-port", endpoint.tlsPort());
    }
    fields.put("ip", endpoint.ip());
    fields.put("endpoint", endpoint.host());
    if (!endpoint.hostname().isEmpty()) {
      fields.put("hostname", endpoint.hostname());
    }
    fields.put("role", node.isMaster() ? "master" : "replica");
    fields.put("replication-offset", clusterState.offset(node));
    fields.put(
        "health", isOnline(node) ? "online" : clusterState.isDown(node) ? "fail" : "loading");
    putZone(fields, node);
    write(reply, fields);
  }

  /** Adds the field with which Valkey 9.1 reports a node's zone, if it has one. */
  private static void putZone(Map<String, Object> fields, ClusterNode node) {
    if (!node.location().zone().isEmpty()) {
      fields.put("availability-zone", node.location().zone());
    }
  }

  private static void write(ReplyBuffer reply, Map<String, Object> fields) {
    reply.map(fields.size());
    fields.forEach((name, value) -> {
      reply.bulk(name);
      if (value instanceof Number number) {
        reply.integer(number.longValue());
      } else {
        reply.bulk((String) value);
      }
    });
  }

  private boolean isOnline(ClusterNode node) {
    return !clusterState.isDown(node) && (node.isMaster() || clusterState.hasSynced(node));
  }

  /** CLUSTER NODES: a line for each node. */
  String nodes(long nowMs) {
    StringBuilder text = new StringBuilder();
    map.nodes().forEach(node -> text.append(line(node, nowMs)).append('\n'));
    return text.toString();
  }

  /**
   * Returns a node's line. The format has no loading state, so an unsynced replica is disconnected.
   */
  String line(ClusterNode node, long nowMs) {
    boolean isSelf = clusterState.isSelf(node);
    boolean isDown = clusterState.isDown(node);
    ClusterNode master = map.nodesOf(node.shard()).getFirst();
    ClientEndpoint endpoint = endpoints.apply(node);
    StringBuilder line = new StringBuilder(node.id());
    line.append(' ').append(endpoint.ip()).append(':').append(endpoint.port());
    line.append('@').append(endpoint.busPort());
    line.append(endpoint.hostname().isEmpty() ? "" : "," + endpoint.hostname());
    line.append(isSelf ? " myself," : " ").append(node.isMaster() ? "master" : "slave");
    line.append(isDown ? ",fail " : " ").append(node.isMaster() ? "-" : master.id());
    line.append(" 0 ").append(isSelf || isDown ? 0 : nowMs);
    line.append(' ').append(node.shard().epoch());
    line.append(isOnline(node) ? " connected" : " disconnected");
    if (node.isMaster()) {
      for (SlotRange range : node.shard().slots().ranges()) {
        line.append(' ').append(range.first());
        line.append(range.first() == range.last() ? "" : "-" + range.last());
      }
    }
    return line.toString();
  }
}
