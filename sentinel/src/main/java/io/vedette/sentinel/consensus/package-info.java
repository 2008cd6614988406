/**
 * A sentinel's durable consensus state: its votes and the topologies that it has accepted.
 *
 * <p>Start with {@link io.vedette.sentinel.consensus.VoteLedger}, which implements the Raft-style
 * voting rules. {@link io.vedette.sentinel.consensus.LedgerEvent} and {@link
 * io.vedette.sentinel.consensus.LedgerState} are what is persisted.
 */
package io.vedette.sentinel.consensus;
