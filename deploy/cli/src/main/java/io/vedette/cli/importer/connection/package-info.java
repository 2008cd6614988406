/** Connections to the source and the target, which retry after temporary errors. */
package io.vedette.cli.importer.connection;
