/**
 * HyperLogLog, which estimates the number of distinct elements in at most 12 KB. Start with {@code
 * HyperLogLogCommands} and {@code HyperLogLog}.
 *
 * <p>Values are strings in exactly Redis's format: a 16-byte header and 16384 registers, run-length
 * encoded while the result is short. The format is that of {@code hyperloglog.c} in Redis 7.2. The
 * estimator is from Otmar Ertl, "New cardinality estimation algorithms for HyperLogLog sketches",
 * 2017.
 */
package io.vedette.store.type.hyperloglog;
