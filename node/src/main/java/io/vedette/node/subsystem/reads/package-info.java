/**
 * The shard copy's side of reads from replicas through a proxy. The proxy's side is in {@code
 * io.vedette.node.proxy.replica}.
 */
package io.vedette.node.subsystem.reads;
