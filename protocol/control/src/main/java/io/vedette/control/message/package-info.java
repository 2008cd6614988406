/**
 * The control plane messages between nodes, proxies and sentinels, and their compact, versioned
 * binary encoding. Messages are sent to a control address and carry the sender's address, so a
 * reply needs neither an actor reference nor cluster membership.
 *
 * <p>Start with {@link io.vedette.control.message.ControlMessage} and {@link
 * io.vedette.control.message.MessageCodec}. The main exchanges are:
 *
 * <ul>
 *   <li>heartbeats and leases: {@link io.vedette.control.message.Announce}, {@link
 *       io.vedette.control.message.Heartbeat}, {@link io.vedette.control.message.HeartbeatReply},
 *       {@link io.vedette.control.message.HealthCheck}, {@link
 *       io.vedette.control.message.HealthReport} and {@link io.vedette.control.message.DownVotes};
 *   <li>Raft-style leader election: {@link io.vedette.control.message.RequestVote} and {@link
 *       io.vedette.control.message.Vote};
 *   <li>topology changes: {@link io.vedette.control.message.Propose}, {@link
 *       io.vedette.control.message.Accepted} and {@link io.vedette.control.message.TopologyUpdate};
 *   <li>fencing: {@link io.vedette.control.message.Fence} and {@link
 *       io.vedette.control.message.FenceAck};
 *   <li>slot migration: {@link io.vedette.control.message.CatchUp} and {@link
 *       io.vedette.control.message.CaughtUp}.
 * </ul>
 */
package io.vedette.control.message;
