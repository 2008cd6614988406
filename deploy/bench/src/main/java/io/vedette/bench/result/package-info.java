/**
 * Benchmark results: medians, rounds, tables and plots. Start with {@link
 * io.vedette.bench.result.ResultTable} and {@link io.vedette.bench.result.BenchReport}.
 */
package io.vedette.bench.result;
