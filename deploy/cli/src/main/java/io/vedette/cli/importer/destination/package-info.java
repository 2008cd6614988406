/** Writes to the target in batches. */
package io.vedette.cli.importer.destination;
