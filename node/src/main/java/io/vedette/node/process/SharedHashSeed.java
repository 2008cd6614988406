package io.vedette.node.process;

import io.vedette.control.wire.PeerAuthentication;
import io.vedette.node.subsystem.keyspace.ValueDirectives;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.process.MemberContext;
import io.vedette.store.keyspace.layout.HashSeed;

/** Gives all nodes of a database the same {@link HashSeed}, so that scans survive a failover. */
final class SharedHashSeed {
  private SharedHashSeed() {}

  /** Call it before a copy starts. The directive {@code hash-seed} takes precedence. */
  static void apply(ConfigSet config, Topology topology, PeerAuthentication peers) {
    // The ID of an upgraded database is not random, and is assigned after its nodes have started.
    String secret =
        topology.sentinels().createdRedisVersion().isPresent()
            ? Long.toString(topology.databaseId())
            : peers.loginPassword("");
    // Embedded members share their JVM's seed anyway, also with the members of other databases.
    if (config.get(ValueDirectives.HASH_SEED).isEmpty()
        && !secret.isEmpty()
        && !MemberContext.current().isEmbedded()) {
      HashSeed.deriveFrom(secret);
    }
  }
}
