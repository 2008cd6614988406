package io.vedette.control.message;

/**
 * A control message for a node ({@code /user/node}) or, for topology updates only, a proxy ({@code
 * /user/proxy}). Sentinels send those up to {@link ClusterStatus}, and nodes send the others.
 */
public sealed interface ToMember extends ControlMessage
    permits Heartbeat,
        HealthCheck,
        Fence,
        CatchUp,
        TopologyUpdate,
        ClusterStatus,
        Published,
        OverdueScript,
        LeaseRequest,
        LeaseGrant,
        VerifyReport {}
