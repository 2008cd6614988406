/**
 * Executes the commands of a transaction on private versions of its keys. Nothing here changes the
 * shard's data: a command only returns the effects that the commit applies. Start with {@code
 * PrivateExecutor}.
 */
package io.vedette.node.subsystem.transaction.workspace;
