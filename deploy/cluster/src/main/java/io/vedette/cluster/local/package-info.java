/**
 * Runs a cluster of real processes on one machine: layout, configuration files, startup, readiness
 * and shutdown.
 *
 * <p>Start with {@link io.vedette.cluster.local.LocalCluster}. {@link
 * io.vedette.cluster.local.ClusterLayout} assigns ports and generates the configuration, and {@link
 * io.vedette.cluster.local.ClusterStateFile} records the running processes.
 */
package io.vedette.cluster.local;
