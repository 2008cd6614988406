/**
 * Connects a shard copy to the sentinels and proxies. Start with {@code ControlSubsystem}, which
 * passes the sentinels' messages to the copy's role and reports the copy's condition.
 */
package io.vedette.node.subsystem.control;
