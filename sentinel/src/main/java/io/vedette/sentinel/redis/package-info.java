/**
 * The process that watches plain Redis masters: its configuration file, its connections, the
 * programs that it runs. What it decides is {@link io.vedette.sentinel.redis.core}'s.
 */
package io.vedette.sentinel.redis;
