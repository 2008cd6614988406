/**
 * The versioned cluster layout: which shard owns each slot, where the shard's copies run, and which
 * copy is the master. Sentinels create these immutable values, and nodes and proxies follow them.
 *
 * <p>Start with {@link io.vedette.protocol.topology.Topology} and {@link
 * io.vedette.protocol.topology.Shard}. {@link io.vedette.protocol.topology.SlotMove} describes a
 * slot migration.
 */
package io.vedette.protocol.topology;
