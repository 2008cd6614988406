package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;

/**
 * Forwards {@code SENTINEL RESHARD CANCEL} to the other sentinels, because one of them may win
 * every election until the reshard ends.
 *
 * @param plannedEpoch the epoch in which the migrations were planned, so that a late message does
 *     not cancel a later reshard
 */
public record CancelMigrations(Endpoint from, long plannedEpoch) implements ToSentinel {}
