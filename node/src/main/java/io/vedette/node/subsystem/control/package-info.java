/**
 * Connects a shard copy to the sentinels and proxies. Start with {@link
 * io.vedette.node.subsystem.control.CopyRoleController}, the state machine for roles, epochs,
 * leases and fencing. {@link io.vedette.node.subsystem.control.ControlSubsystem} passes the
 * sentinels' messages to it, and {@link io.vedette.node.subsystem.control.ProxyHandlers} implements
 * the commands that proxies send.
 */
package io.vedette.node.subsystem.control;
