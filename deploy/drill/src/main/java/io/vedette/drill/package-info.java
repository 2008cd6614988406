/**
 * Drills: inject faults into a cluster under load and verify that its guarantees hold.
 *
 * <p>{@link io.vedette.drill.Drill} injects one fault. Its clients record each write in a {@link
 * io.vedette.drill.load.WriteLog} before sending it and add the outcome afterward; the report's
 * write counts come from these logs. {@link io.vedette.drill.ChaosDrill} injects a seeded sequence
 * of faults under a transactional workload.
 */
package io.vedette.drill;
