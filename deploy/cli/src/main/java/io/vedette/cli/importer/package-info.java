/**
 * Online import of data from one or more Redis-compatible servers, while clients keep using both
 * sides.
 *
 * <p>Start with {@link io.vedette.cli.importer.Importer}. {@link
 * io.vedette.cli.importer.ReplicationImport} reads the source as a replica; {@link
 * io.vedette.cli.importer.ScanImport} copies key by key when the source does not allow replication.
 * {@link io.vedette.cli.importer.replication.StaleKeys} makes each write take effect exactly once,
 * and {@link io.vedette.cli.importer.source.Cutover} stops the writes on the source.
 */
package io.vedette.cli.importer;
