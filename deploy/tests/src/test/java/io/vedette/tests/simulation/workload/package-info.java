/** The clients of the simulation, their history and its checkers. */
package io.vedette.tests.simulation.workload;
