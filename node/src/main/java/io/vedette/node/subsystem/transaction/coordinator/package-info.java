/** The coordinator of two-phase commit: batching, the decision, and its delivery. */
package io.vedette.node.subsystem.transaction.coordinator;
