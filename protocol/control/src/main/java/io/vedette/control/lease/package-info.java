/**
 * The master lease, which prevents split brain: a master may acknowledge writes only while a
 * majority of sentinels keeps renewing its lease.
 *
 * <p>Start with {@link io.vedette.control.lease.Lease}. {@link
 * io.vedette.control.lease.HeartbeatResponder} answers health checks for a shard copy, and {@link
 * io.vedette.control.lease.SuspendAwareClock} makes leases expire while the machine is suspended.
 */
package io.vedette.control.lease;
