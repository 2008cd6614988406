/** Slots that move between shards: what is hidden, copied, given away, deleted. */
package io.vedette.node.subsystem.slots;
