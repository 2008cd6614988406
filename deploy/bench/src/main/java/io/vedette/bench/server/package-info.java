/**
 * Starts and stops the servers under test. {@link io.vedette.bench.server.BenchServer} is one
 * server, and {@link io.vedette.bench.server.BenchDirectory} holds their files.
 */
package io.vedette.bench.server;
