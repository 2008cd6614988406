/** A deterministic simulation of a whole cluster: scenarios, fault injection and final checks. */
package io.vedette.tests.simulation;
