package io.vedette.backup.archive.catalog;

import io.vedette.protocol.slot.KeyPlacement;

/**
 * The properties of a shard that stay the same over many cuts.
 *
 * @param slots the slot ranges that the shard owns
 * @param hidesOtherSlots whether keys of other slots are leftovers of a migration
 * @param streamStart the offset from which the stream was archived without a gap
 * @param isRestoring whether the shard has the marker of an unfinished restore
 * @param placement maps the keys to the slots
 */
public record ArchivedShard(
    String name,
    String history,
    String slots,
    boolean hidesOtherSlots,
    long streamStart,
    boolean isRestoring,
    KeyPlacement placement) {}
