/** The messages between coordinators and participants. Start with {@code PeerMessage}. */
package io.vedette.node.subsystem.transaction.message;
