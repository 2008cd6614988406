/**
 * The simulation's virtual time ({@link io.vedette.tests.simulation.world.Scheduler}), processes
 * ({@link io.vedette.tests.simulation.world.SimProcess}) and network ({@link
 * io.vedette.tests.simulation.world.SimNetwork}).
 */
package io.vedette.tests.simulation.world;
