/**
 * Load generators for the benchmarks. {@link io.vedette.bench.load.RedisBenchmark} runs {@code
 * redis-benchmark}; {@link io.vedette.bench.load.KeyLoad} and {@link
 * io.vedette.bench.load.CacheLoad} are examples of the built-in clients.
 */
package io.vedette.bench.load;
