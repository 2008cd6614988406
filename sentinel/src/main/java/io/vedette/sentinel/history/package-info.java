/**
 * The history of changes. The leader sends their causes with its proposal, and {@link
 * io.vedette.sentinel.history.PendingChanges} holds them until the commit. {@link
 * io.vedette.sentinel.history.HistoryAdapter} then stores and replicates them outside the consensus
 * protocol, so no decision waits for the history or depends on it.
 */
package io.vedette.sentinel.history;
