/**
 * Finds the compiled tests and runs them in worker JVMs, for the test suite and for exploration.
 */
package io.vedette.testkit.worker;
