/**
 * Saves writes that are lost in a failover. Before a full resync replaces a shard copy's data, the
 * writes that the new master lacks go into a file that an operator can inspect and replay. Start
 * with {@link io.vedette.node.subsystem.lostwrites.LostWritesSubsystem}.
 */
package io.vedette.node.subsystem.lostwrites;
