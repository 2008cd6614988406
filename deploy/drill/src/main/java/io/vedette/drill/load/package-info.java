/**
 * The clients of a single-fault drill.
 *
 * <p>Start with {@link io.vedette.drill.load.LoadClient}, which records each write and its outcome
 * in a {@link io.vedette.drill.load.WriteLog}. {@link io.vedette.drill.load.RegisterWorkload}
 * records a history of reads and writes, which {@link io.vedette.drill.load.LinearizabilityChecker}
 * verifies.
 */
package io.vedette.drill.load;
