/**
 * Forwards the Pub/Sub messages of single-shard transactions and scripts to the shard of their
 * channels, after the commit.
 */
package io.vedette.node.subsystem.transaction.forwarding;
