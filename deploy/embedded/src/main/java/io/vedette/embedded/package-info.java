/**
 * A whole cluster in one JVM, for the failover tests of applications and for {@code vedette demo}.
 * Start with {@link io.vedette.embedded.VedetteCluster}.
 */
package io.vedette.embedded;
