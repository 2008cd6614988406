/**
 * A simulation of recovery from overlapping faults, including lost and rolled-back directories.
 * Start with {@link io.vedette.tests.simulation.recovery.RecoverySimulation}. {@link
 * io.vedette.tests.simulation.recovery.DurabilityChecker} defines which writes must survive.
 */
package io.vedette.tests.simulation.recovery;
