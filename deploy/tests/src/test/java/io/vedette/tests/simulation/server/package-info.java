/** The real sentinel, node and proxy cores, wired to the simulated network and disks. */
package io.vedette.tests.simulation.server;
