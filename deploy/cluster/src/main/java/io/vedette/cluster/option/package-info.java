/**
 * Command-line options shared by several commands. {@link
 * io.vedette.cluster.option.ClusterSelection} selects the cluster, and {@link
 * io.vedette.cluster.option.ConnectionOptions} supplies credentials and TLS settings.
 */
package io.vedette.cluster.option;
