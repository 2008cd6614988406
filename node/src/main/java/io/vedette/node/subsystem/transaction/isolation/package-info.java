/** Keeps ordinary commands and scripts away from keys that are locked or on another shard. */
package io.vedette.node.subsystem.transaction.isolation;
