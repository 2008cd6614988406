/** Connections to databases and servers, as a client and as a replica. */
package io.vedette.cli.client;
