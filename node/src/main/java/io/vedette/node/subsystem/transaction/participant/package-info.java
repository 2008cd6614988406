/** The participant of two-phase commit, and the proxies that wait for its locks. */
package io.vedette.node.subsystem.transaction.participant;
