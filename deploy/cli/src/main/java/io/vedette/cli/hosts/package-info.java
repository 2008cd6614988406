/**
 * Sets up the hosts of a multi-host cluster. For {@code vedette init}, {@link
 * io.vedette.cli.hosts.HostPlan} computes the configuration and {@link
 * io.vedette.cli.hosts.HostWriter} writes it. For {@code vedette join}, start with {@link
 * io.vedette.cli.hosts.HostJoin}.
 */
package io.vedette.cli.hosts;
