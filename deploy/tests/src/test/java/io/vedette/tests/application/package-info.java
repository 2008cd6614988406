/**
 * End-to-end tests with small but complete applications, each using a client library of a different
 * language or style. They run against a single server, through the proxy, and while the master that
 * holds their data is killed. Each application records the replies that it gets and finally
 * compares them with the database.
 *
 * <p>Start with {@link io.vedette.tests.application.ApplicationsIT} and {@link
 * io.vedette.tests.application.Application}.
 */
package io.vedette.tests.application;
