package io.vedette.control.message;

/**
 * A message to a process that obeys: to {@code /user/node}, or (topologies only) to {@code
 * /user/proxy}. Sentinels send all but {@link Published}.
 */
public sealed interface ToMember extends ControlMessage
    permits HealthCheck, Fence, CatchUp, TopologyUpdate, Published {}
