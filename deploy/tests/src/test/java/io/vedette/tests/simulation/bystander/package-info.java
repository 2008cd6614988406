/** Checks that a fault does not affect the clients that depend on nothing that has failed. */
package io.vedette.tests.simulation.bystander;
