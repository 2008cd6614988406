/**
 * Topology changes: failover, handover, removal of a shard copy and transfer of slot ownership.
 *
 * <p>{@link io.vedette.sentinel.failover.Reconciler} computes the pending work as a {@link
 * io.vedette.sentinel.failover.LeaderPlan}, and the elected {@link
 * io.vedette.sentinel.failover.Leader} executes it. Start there, then read {@link
 * io.vedette.sentinel.failover.FailoverStateMachine}. {@link
 * io.vedette.sentinel.failover.TopologyAcceptor} is the side that votes on the leader's proposals.
 */
package io.vedette.sentinel.failover;
