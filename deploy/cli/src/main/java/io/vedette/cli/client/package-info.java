/**
 * The connections that command-line tools use: {@link io.vedette.cli.client.DatabaseClient} acts as
 * a client, and {@link io.vedette.cli.client.ReplicaConnection} as a replica.
 */
package io.vedette.cli.client;
