/**
 * The sentinel process: monitors every shard copy, agrees with the other sentinels on which masters
 * are down, and runs failovers.
 *
 * <p>Start with {@link io.vedette.sentinel.SentinelCore}, the state machine that makes all
 * decisions and does no I/O. {@link io.vedette.sentinel.SentinelActor} feeds it messages and timer
 * ticks, and {@link io.vedette.sentinel.SentinelEffectsAdapter} executes the effects that it
 * returns. {@link io.vedette.sentinel.SentinelMain} is the entry point.
 */
package io.vedette.sentinel;
