/**
 * Keeps cross-shard transactions working during a rolling upgrade from release 0.5, whose masters
 * lock keys and ship whole values, but do not execute commands before the commit. It translates
 * messages, so the rest of the code has one protocol.
 *
 * <p>The next release can delete this package, {@code PeerMessage.Legacy}, and the uses of {@code
 * PeerLinks.isLegacy} and {@code hasLegacyPeer}.
 */
package io.vedette.node.subsystem.transaction.legacy;
