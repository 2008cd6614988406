package io.vedette.node.subsystem.cluster;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.store.keyspace.scripts.Sha1;
import java.nio.charset.StandardCharsets;

/**
 * A shard copy, presented to Redis Cluster clients as a cluster node.
 *
 * @param id 40 hex digits; stable while the node hosts a copy of this shard
 * @param shard the shard that the copy belongs to
 */
record ClusterNode(String id, Shard shard, CopyLocation location, boolean isMaster) {

  static ClusterNode of(String database, Shard shard, CopyLocation copy) {
    return new ClusterNode(
        idOf(database, shard.name(), copy.node()), shard, copy, shard.master().equals(copy.node()));
  }

  /** Returns the name of the Vedette node that hosts the copy. */
  String name() {
    return location.node();
  }

  /** Derives a stable ID of 40 hex digits from the given names. */
  static String idOf(String... words) {
    byte[] text = String.join("/", words).getBytes(StandardCharsets.UTF_8);
    return Sha1.hex(text, 0, text.length);
  }
}
