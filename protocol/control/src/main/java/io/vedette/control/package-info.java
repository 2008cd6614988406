/**
 * Cluster membership and the Akka setup shared by nodes, proxies and sentinels.
 *
 * <p>Start with {@link io.vedette.control.ControlPlane}, which defines the actor system name, the
 * paths of the well-known actors and the Akka configuration ({@code vedette-control-plane.conf} and
 * {@code vedette-membership.conf}). {@link io.vedette.control.MembershipAdapter} runs Akka Cluster
 * membership as {@link io.vedette.control.JoinPlan} directs, and {@link
 * io.vedette.control.SentinelDiscovery} finds the sentinels at startup.
 *
 * <p>The subpackages contain the control messages ({@code message}), their transport ({@code wire})
 * and the master lease ({@code lease}).
 */
package io.vedette.control;
