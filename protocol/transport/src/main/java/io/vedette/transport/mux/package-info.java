/**
 * Multiplexes the connections between two event loops over one socket, so that the output of many
 * shards in one loop iteration can leave in one packet. To its handlers, each stream is an ordinary
 * Netty channel.
 *
 * <p>Start with {@link io.vedette.transport.mux.MuxConnection} and {@link
 * io.vedette.transport.mux.MuxStream}. {@link io.vedette.transport.mux.Dialer} opens streams,
 * {@link io.vedette.transport.mux.MuxPorts} accepts them, and {@link
 * io.vedette.transport.mux.MuxFrame} defines the wire format.
 */
package io.vedette.transport.mux;
