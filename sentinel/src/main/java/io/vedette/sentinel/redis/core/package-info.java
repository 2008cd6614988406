/**
 * Watching over masters that are plain Redis or Valkey, as Redis's own sentinels do and together
 * with them: who is down, who leads, which replica is promoted. Pure: fed with time, randomness and
 * what connections bring; what shall be done comes out as {@link
 * io.vedette.sentinel.redis.core.RedisSentinelEffect}s. One thread's only. All texts hold one byte
 * a char.
 */
package io.vedette.sentinel.redis.core;
