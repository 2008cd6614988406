/** Simulates a primary and its standby, which share an archive. */
package io.vedette.tests.simulation.site;
