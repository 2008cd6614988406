/**
 * Benchmarks that compare Vedette with the installed {@code redis-server}, alternating between the
 * two within one run.
 *
 * <p>Start with {@link io.vedette.bench.Bench}, the default benchmark. Each other {@code *Bench}
 * class is a separate benchmark.
 */
package io.vedette.bench;
