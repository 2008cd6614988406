/**
 * Connections between two event loops that share one socket, so that what many shards have to say
 * in one turn leaves in one packet. A {@link io.vedette.protocol.transport.trunk.Dialer} makes
 * them, {@link io.vedette.protocol.transport.trunk.MuxPorts} take them; each is a channel like any
 * other to those who speak over it.
 */
package io.vedette.protocol.transport.trunk;
