/**
 * Utilities shared by the cluster management tools, including {@link
 * io.vedette.cluster.ClusterException} for user-facing errors, {@link io.vedette.cluster.Timeout}
 * and {@link io.vedette.cluster.ProcessRole}.
 */
package io.vedette.cluster;
