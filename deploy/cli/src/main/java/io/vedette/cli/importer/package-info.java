/**
 * Brings the data of another server, or of several, into a database while clients go on using both.
 */
package io.vedette.cli.importer;
