/**
 * Checks persistence files and repairs torn ones, with the same output as {@code redis-check-aof}
 * and {@code redis-check-rdb}. Also verifies the checksums and offsets that only Vedette's files
 * have. Start with {@link io.vedette.cli.check.AofCheck} and {@link
 * io.vedette.cli.check.RdbFileCheck}.
 */
package io.vedette.cli.check;
