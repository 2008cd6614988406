/**
 * The transport for control messages: dedicated TCP connections between processes, which are closed
 * and reopened as soon as the peer stops responding.
 *
 * <p>Start with {@link io.vedette.control.wire.ControlTransport}, the entry point. {@link
 * io.vedette.control.wire.PeerState} is the state machine of a connection, {@link
 * io.vedette.control.wire.ControlFrames} defines the wire format, and {@link
 * io.vedette.control.wire.MemberTls} authenticates and encrypts connections. The same connections
 * carry the replication of users and settings ({@link io.vedette.control.wire.SettingsReplication})
 * and status queries ({@link io.vedette.control.wire.PeerQueries}).
 *
 * <p>The control port is shared with Akka remoting, which carries cluster membership. {@link
 * io.vedette.control.wire.ControlPort} recognizes Akka connections by their first bytes and relays
 * them.
 */
package io.vedette.control.wire;
