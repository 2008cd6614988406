/**
 * The Redis Sentinel protocol for plain Redis or Valkey masters: failure detection, leader election
 * and failover. It interoperates with Redis's own sentinels.
 *
 * <p>Start with {@link io.vedette.sentinel.redis.core.RedisSentinelCore}, then read {@link
 * io.vedette.sentinel.redis.core.MasterMonitor} and {@link
 * io.vedette.sentinel.redis.core.RedisFailover}. The package does no I/O: time, randomness and
 * connection events are inputs, and {@link io.vedette.sentinel.redis.core.RedisSentinelEffect}s are
 * the output. It is confined to one thread. All strings hold one byte per char.
 */
package io.vedette.sentinel.redis.core;
