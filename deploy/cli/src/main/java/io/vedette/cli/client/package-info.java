/**
 * The client connection that command-line tools use. Start with {@link
 * io.vedette.cli.client.DatabaseClient}.
 */
package io.vedette.cli.client;
