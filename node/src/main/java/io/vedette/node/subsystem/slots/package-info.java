/**
 * Slot ownership and slot migration on a shard copy. Start with {@link
 * io.vedette.node.subsystem.slots.SlotsSubsystem}. {@code SlotImport} copies slots from the source
 * shard, {@code HiddenKeys} hides and deletes keys that belong to another shard, and {@code
 * SlotOwnership} redirects clients.
 */
package io.vedette.node.subsystem.slots;
