/** Counts what everyday usage patterns cost in a simulated cluster. */
package io.vedette.tests.simulation.cost;
