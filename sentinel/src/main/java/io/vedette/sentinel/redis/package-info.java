/**
 * The sentinel process that monitors plain Redis masters: its configuration file, connections and
 * notification scripts.
 *
 * <p>Start with {@link io.vedette.sentinel.redis.RedisSentinelMain} and {@link
 * io.vedette.sentinel.redis.RedisSentinelActor}. All decisions are made in {@link
 * io.vedette.sentinel.redis.core}.
 */
package io.vedette.sentinel.redis;
