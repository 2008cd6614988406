/**
 * The real sentinel, node and proxy cores, wired to the simulated network and disks. Start with
 * {@link io.vedette.tests.simulation.server.SimCluster}.
 */
package io.vedette.tests.simulation.server;
