/**
 * The Redis Sentinel API, which sentinel-aware clients and operators use on the sentinel's RESP
 * port.
 *
 * <p>Start with {@link io.vedette.sentinel.api.SentinelPort}, which accepts clients, and {@link
 * io.vedette.sentinel.api.SentinelCommands}, which dispatches their commands. Commands read and
 * change state on the sentinel's own thread through {@link
 * io.vedette.sentinel.api.SentinelControl}; the client's later commands wait for the reply.
 *
 * <p>Each shard appears as a monitored master. The database name also appears as a master, with the
 * address of a proxy. Reply formats and error texts follow Redis Sentinel 7.0 and 7.2.
 */
package io.vedette.sentinel.api;
