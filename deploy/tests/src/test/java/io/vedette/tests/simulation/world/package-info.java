/** Virtual time, processes and the network of the simulation. */
package io.vedette.tests.simulation.world;
