/** Receives a source master's replication stream, and applies each write exactly once. */
package io.vedette.cli.importer.replication;
