package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;

/**
 * Forwards {@code SENTINEL RESHARD CANCEL} to the other sentinels, because one of them may win
 * every election until the reshard ends.
 *
 * @param moves identifies the migrations, so that a late message does not cancel a later reshard
 */
public record CancelMigrations(Endpoint from, List<TopologyVersion> moves) implements ToSentinel {}
