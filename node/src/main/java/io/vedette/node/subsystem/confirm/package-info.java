/**
 * Write confirmation ({@code confirm-writes}): delays the reply to a write until enough replicas or
 * disks have it, without WAIT in the application. Start with {@link
 * io.vedette.node.subsystem.confirm.ConfirmSubsystem}. {@code ConfirmPolicyResolver} selects a
 * client's policy, and {@code ConfirmedOffset} tracks how much of the replication stream satisfies
 * it.
 */
package io.vedette.node.subsystem.confirm;
