/** Tests of a single server's start and configuration. */
package io.vedette.tests.process.server;
