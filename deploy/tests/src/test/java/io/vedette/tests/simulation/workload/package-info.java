/**
 * The clients of the simulation, their history and its checkers. Start with {@link
 * io.vedette.tests.simulation.workload.SimWorkload} and {@link
 * io.vedette.tests.simulation.workload.History}.
 */
package io.vedette.tests.simulation.workload;
