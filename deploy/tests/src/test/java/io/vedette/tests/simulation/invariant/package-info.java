/** Checks the state of a simulated cluster at each protocol event, before any client is harmed. */
package io.vedette.tests.simulation.invariant;
