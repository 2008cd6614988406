/** Finds the masters of the source, and stops their writes for a cutover. */
package io.vedette.cli.importer.source;
