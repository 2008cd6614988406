/**
 * Restores RDB files into a running database. {@link io.vedette.cli.restore.RestoreInput} finds the
 * files. {@link io.vedette.cli.restore.Restore} reads them twice: first to verify them and plan the
 * work, and then to write their keys as an ordinary client, with the importer's writers.
 */
package io.vedette.cli.restore;
