/**
 * Small blocking clients for backups, tools, drills and benchmarks. {@link
 * io.vedette.client.RespClient} sends commands, and {@link io.vedette.client.ReplicaConnection}
 * acts as a replica.
 */
package io.vedette.client;
