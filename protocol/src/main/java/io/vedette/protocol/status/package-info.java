/** The description of a cluster that a sentinel writes and the tools read. */
package io.vedette.protocol.status;
