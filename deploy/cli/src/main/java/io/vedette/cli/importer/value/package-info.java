/** Reads, compares and rebuilds the value of one key. */
package io.vedette.cli.importer.value;
