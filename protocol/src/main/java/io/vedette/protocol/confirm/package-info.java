/**
 * Write confirmation policies, which define the replicas and disks that must have a write before
 * the client receives the reply. {@link io.vedette.protocol.confirm.ConfirmPolicy} lists the
 * policies, and {@link io.vedette.protocol.confirm.UserPoliciesType} parses per-user settings.
 */
package io.vedette.protocol.confirm;
