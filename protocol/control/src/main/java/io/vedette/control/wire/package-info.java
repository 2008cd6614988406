/**
 * How control messages cross from process to process: over TCP connections of their own, which are
 * given up and made anew as soon as the other end stops answering. {@link
 * io.vedette.control.wire.ControlTransport} is the door; {@link io.vedette.control.wire.PeerState}
 * decides.
 *
 * <p>The control port is shared with Akka's remoting, which carries the cluster's membership, and
 * the messages of processes that know no other way: connections that begin as Akka's are relayed to
 * it.
 */
package io.vedette.control.wire;
