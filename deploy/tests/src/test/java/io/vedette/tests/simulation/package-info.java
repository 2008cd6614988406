/**
 * A deterministic simulation of a whole cluster. Start with {@link
 * io.vedette.tests.simulation.Simulation}, which runs one {@link
 * io.vedette.tests.simulation.Scenario}, injects faults with {@link
 * io.vedette.tests.simulation.SimFaultInjector} and checks the final state.
 */
package io.vedette.tests.simulation;
