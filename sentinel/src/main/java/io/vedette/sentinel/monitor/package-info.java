/**
 * Health checks, failure detection and master leases.
 *
 * <p>Start with {@link io.vedette.sentinel.monitor.HealthMonitor}. {@link
 * io.vedette.sentinel.monitor.CopyFailureDetector} decides whether a copy is subjectively down,
 * {@link io.vedette.sentinel.monitor.DownQuorum} whether a master is objectively down, and {@link
 * io.vedette.sentinel.monitor.LeaseGrants} tracks the granted leases.
 */
package io.vedette.sentinel.monitor;
