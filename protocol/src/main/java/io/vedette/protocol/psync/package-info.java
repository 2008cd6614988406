/**
 * The messages of the replication handshake: {@code PSYNC} and its replies ({@link
 * io.vedette.protocol.psync.PsyncReply}), {@code REPLCONF} ({@link
 * io.vedette.protocol.psync.Replconf}) and the header of the snapshot payload ({@link
 * io.vedette.protocol.psync.PayloadHeader}).
 *
 * <p>The protocol is PSYNC version 2 as in Redis 4 to 7, plus {@code REPLCONF vedette-epoch}
 * ({@link io.vedette.protocol.psync.MasterEpoch}). Only Vedette answers that option; other servers
 * reject it harmlessly.
 */
package io.vedette.protocol.psync;
