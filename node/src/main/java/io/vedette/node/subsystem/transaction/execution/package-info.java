/** Runs the commands of one attempt on the coordinator, and sends each to the shard of its keys. */
package io.vedette.node.subsystem.transaction.execution;
