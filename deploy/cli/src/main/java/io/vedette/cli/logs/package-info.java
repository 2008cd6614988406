/** Reads the logs of a local cluster for {@code vedette logs}. */
package io.vedette.cli.logs;
