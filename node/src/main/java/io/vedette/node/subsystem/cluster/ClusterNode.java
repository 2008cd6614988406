package io.vedette.node.subsystem.cluster;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.store.keyspace.Sha1;
import java.nio.charset.StandardCharsets;

/**
 * A shard copy, presented to Redis Cluster clients as a cluster node.
 *
 * @param id 40 hex digits; stable while the node hosts a copy of this shard
 * @param shard the shard that the copy belongs to
 * @param busPort the port for traffic between cluster members
 */
record ClusterNode(
    String id, Shard shard, String name, Endpoint endpoint, int busPort, boolean isMaster) {

  static ClusterNode of(String database, Shard shard, CopyLocation copy) {
    return new ClusterNode(
        idOf(database, shard.name(), copy.node()),
        shard,
        copy.node(),
        copy.endpoint(),
        copy.control().port(),
        shard.master().equals(copy.node()));
  }

  /** 40 hex digits that these words always give. */
  static String idOf(String... words) {
    byte[] text = String.join("/", words).getBytes(StandardCharsets.UTF_8);
    return Sha1.hex(text, 0, text.length);
  }

  /** The name of its host; null if it is known by an address. */
  String hostName() {
    String host = endpoint.host();
    boolean isAddress = host.indexOf(':') >= 0 || host.matches("[0-9.]+");
    return isAddress ? null : host;
  }
}
