package io.vedette.sentinel.view;

import io.vedette.protocol.topology.SlotMove;

/**
 * A slot migration and its progress, as last reported by the masters.
 *
 * @param keys keys copied so far, or keys still to be deleted
 * @param expectedKeys total number of keys to copy, as far as known
 * @param problemReason why the migration is stalled; empty if it is not
 */
public record MoveView(SlotMove move, long keys, long expectedKeys, String problemReason) {}
