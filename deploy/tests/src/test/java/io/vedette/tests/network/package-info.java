/**
 * Multi-host tests that use network namespaces on one machine, each with its own address and a link
 * that can be disconnected. They require root. Start with {@link
 * io.vedette.tests.network.TestHosts}.
 */
package io.vedette.tests.network;
