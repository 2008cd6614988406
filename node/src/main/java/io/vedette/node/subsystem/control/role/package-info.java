/**
 * The role of a shard copy: epochs, leases, fencing, and the records that outlast a restart. Start
 * with {@code CopyRoleController}.
 */
package io.vedette.node.subsystem.control.role;
