/**
 * A simulation that checks that the cluster heals itself after failures, and that slowness costs it
 * no replica. Start with {@link io.vedette.tests.simulation.healing.HealingSimulation}.
 */
package io.vedette.tests.simulation.healing;
