/**
 * Connections between two event loops that share one socket, so that what many shards have to say
 * in one turn leaves in one packet. A {@link io.vedette.transport.mux.Dialer} makes them, {@link
 * io.vedette.transport.mux.MuxPorts} take them; each is a channel like any other to those who speak
 * over it.
 */
package io.vedette.transport.mux;
