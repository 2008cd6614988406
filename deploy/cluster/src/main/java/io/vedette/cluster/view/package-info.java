/**
 * Inspects and administers a running cluster, local or remote.
 *
 * <p>Start with {@link io.vedette.cluster.view.ClusterInventory}, which lists the processes, and
 * {@link io.vedette.cluster.view.ClusterView}, a snapshot of their state. {@link
 * io.vedette.cluster.view.NodeHandover}, {@link io.vedette.cluster.view.NodeLeave} and {@link
 * io.vedette.cluster.view.ReshardClient} request changes and wait for them.
 */
package io.vedette.cluster.view;
