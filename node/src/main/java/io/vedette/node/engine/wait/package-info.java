/**
 * The interfaces through which subsystems wait until a shard's copies have reached a replication
 * offset. Replication implements them.
 */
package io.vedette.node.engine.wait;
