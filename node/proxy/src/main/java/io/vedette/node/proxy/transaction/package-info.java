/**
 * The proxy's side of cross-shard transactions. It forwards the commands to a shard master, which
 * acts as the coordinator of the two-phase commit, and retries them if they were not executed.
 * {@code TransactionForwarder} is the entry point, and {@code ForwardedTransaction} is the state
 * machine.
 */
package io.vedette.node.proxy.transaction;
