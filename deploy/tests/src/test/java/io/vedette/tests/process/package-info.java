/**
 * Integration tests with real processes: clusters started as a user would start them, real client
 * libraries and the installed Redis tools. Each test stops the processes that it starts; logs
 * remain in {@code target/process-tests}.
 *
 * <p>The subpackages group the tests by subject. This package has their shared fixtures, mainly
 * {@link io.vedette.tests.process.TestServer} for one server and {@link
 * io.vedette.tests.process.TestDeployment} for a cluster.
 */
package io.vedette.tests.process;
