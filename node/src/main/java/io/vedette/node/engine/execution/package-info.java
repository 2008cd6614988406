/**
 * Calls the command handlers for clients, transactions, blocked clients and the replication stream.
 * Start with {@code CommandInvoker}.
 */
package io.vedette.node.engine.execution;
