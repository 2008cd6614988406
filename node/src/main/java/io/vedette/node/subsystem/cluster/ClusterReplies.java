package io.vedette.node.subsystem.cluster;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats CLUSTER replies as Redis 7.2 does. */
final class ClusterReplies {
  /** What a copy knows of itself and others beside the topology. */
  interface Knowledge {
    /** Whether it is the copy that answers. */
    boolean isSelf(ClusterNode node);

    /** Whether most sentinels find it down. */
    boolean isDown(ClusterNode node);

    /** Its place in the replication stream; negative: it is not known here. */
    long offset(ClusterNode node);

    /** Whether copies take unencrypted connections at their ports. */
    boolean isPlain();

    /** Whether they take encrypted ones there. */
    boolean isEncrypted();
  }

  private final ClusterMap map;
  private final Knowledge knowledge;

  ClusterReplies(ClusterMap map, Knowledge knowledge) {
    this.map = map;
    this.knowledge = knowledge;
  }

  /** CLUSTER SLOTS: ranges in their order, with the nodes that serve them. */
  void slots(ReplyBuffer reply) {
    reply.array(map.ranges().size());
    for (ClusterMap.Range range : map.ranges()) {
      List<ClusterNode> nodes =
          map.nodesOf(range.shard()).stream()
              .filter(node -> node.isMaster() || !knowledge.isDown(node))
              .toList();
      reply.array(2 + nodes.size());
      reply.integer(range.slots().first());
      reply.integer(range.slots().last());
      for (ClusterNode node : nodes) {
        reply.array(4);
        reply.bulk(node.endpoint().host());
        reply.integer(node.endpoint().port());
        reply.bulk(node.id());
        String name = node.hostName();
        reply.map(name == null ? 0 : 1);
        if (name != null) {
          reply.bulk("hostname");
          reply.bulk(name);
        }
      }
    }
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
      nodes.forEach(node -> describe(reply, node));
    }
  }

  private void describe(ReplyBuffer reply, ClusterNode node) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", node.id());
    if (knowledge.isPlain()) {
      fields.put("port", node.endpoint().port());
    }
    if (knowledge.isEncrypted()) {
      fields.put("tls-port", node.endpoint().port());
    }
    fields.put("ip", node.endpoint().host());
    fields.put("endpoint", node.endpoint().host());
    if (node.hostName() != null) {
      fields.put("hostname", node.hostName());
    }
    fields.put("role", node.isMaster() ? "master" : "replica");
    long offset = knowledge.offset(node);
    if (offset >= 0) {
      fields.put("replication-offset", offset);
    }
    fields.put("health", health(node, offset));
    reply.map(fields.size());
    fields.forEach(
        (name, value) -> {
          reply.bulk(name);
          if (value instanceof Number number) {
            reply.integer(number.longValue());
          } else {
            reply.bulk((String) value);
          }
        });
  }

  private String health(ClusterNode node, long offset) {
    if (knowledge.isDown(node)) {
      return "fail";
    }
    return !node.isMaster() && offset == 0 ? "loading" : "online";
  }

  /** CLUSTER NODES: a line for each node. */
  String nodes(long nowMs) {
    StringBuilder text = new StringBuilder();
    map.nodes().forEach(node -> text.append(line(node, nowMs)).append('\n'));
    return text.toString();
  }

  /** What CLUSTER NODES says of one. */
  String line(ClusterNode node, long nowMs) {
    boolean isSelf = knowledge.isSelf(node);
    boolean isDown = knowledge.isDown(node);
    ClusterNode master = map.nodesOf(node.shard()).getFirst();
    String name = node.hostName();
    StringBuilder line = new StringBuilder(node.id());
    line.append(' ').append(node.endpoint().host()).append(':').append(node.endpoint().port());
    line.append('@').append(node.busPort()).append(name == null ? "" : "," + name);
    line.append(isSelf ? " myself," : " ").append(node.isMaster() ? "master" : "slave");
    line.append(isDown ? ",fail " : " ").append(node.isMaster() ? "-" : master.id());
    line.append(" 0 ").append(isSelf || isDown ? 0 : nowMs);
    line.append(' ').append(node.shard().epoch());
    line.append(isDown ? " disconnected" : " connected");
    if (node.isMaster()) {
      for (SlotRange range : node.shard().slots().ranges()) {
        line.append(' ').append(range.first());
        line.append(range.first() == range.last() ? "" : "-" + range.last());
      }
    }
    return line.toString();
  }
}
