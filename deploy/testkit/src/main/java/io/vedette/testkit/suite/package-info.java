/** Implements {@code deploy/vedette test}, which runs the test classes of all modules. */
package io.vedette.testkit.suite;
