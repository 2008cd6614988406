/** Samples the keys of transactions and scripts, from which {@code reshard} suggests rules. */
package io.vedette.node.proxy.sample;
