/**
 * Maps keys to the 16384 hash slots, as Redis Cluster does; see {@link
 * io.vedette.protocol.slot.Slots}.
 */
package io.vedette.protocol.slot;
